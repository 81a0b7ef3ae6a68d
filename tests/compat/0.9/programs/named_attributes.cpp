// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>

#include <iostream>
#include <string>
#include <vector>

namespace named_attributes_program {

using namespace tfpp;

int run() {
  std::vector<types::NamedAttribute> attributes;
  for (const int number : {1, 2})
    attributes.push_back({"port_of_the_listener_" + std::to_string(number), types::number});
  Document().add(Variable("ports").type(types::object_from(attributes))).save("main.tf");

  const auto [name, attribute] = types::NamedAttribute{"host", types::string};
  std::cout << name << ' ' << types::object({{name, attribute}}) << '\n';
  return 0;
}

}  // namespace named_attributes_program
