// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>
#include <tfpp/terraform.hpp>

#include <iostream>

namespace running_terraform_program {

using namespace tfpp;
using namespace tfpp::testing;

int run() {
  for (const char* argument : {"input", "unheard_of"}) {
    Project project;
    project.add(Root("app").add(Resource("terraform_data", "web").set(argument, 1)));
    std::cout << static_cast<bool>(accepted_by_terraform(project)) << '\n';
  }
  return 0;
}

}  // namespace running_terraform_program
