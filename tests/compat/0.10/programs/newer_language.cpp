// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>

#include <iostream>

namespace newer_language_program {

using namespace tfpp;

int run() {
  Document converted;
  converted.add(Variable("ports"), Variable("loop"));
  converted.add(Output("ports").value(fn::convert(var("ports"), types::set(types::number))));
  converted.add(Output("loop").value(
      fn::convert(var("loop"), types::object({{"after", types::number}, {"for", types::string}}))));
  converted.save("converted.tf");
  converted.save("converted.tf.json");

  Document enabled;
  enabled.add(Variable("on").type(types::bool_));
  enabled.add(Module("dns").source("./dns").lifecycle(Lifecycle().enabled(var("on"))));
  enabled.save("enabled.tf");
  enabled.save("enabled.tf.json");

  std::cout << check(converted, {.target = target(terraform, "1.14")}).has_errors() << '\n'
            << check(converted, {.target = target(terraform, "1.15")}).has_errors() << '\n'
            << check(enabled, {.target = target(opentofu, "1.10")}).has_errors() << '\n'
            << check(enabled, {.target = target(opentofu, "1.11")}).has_errors() << '\n';
  return 0;
}

}  // namespace newer_language_program
