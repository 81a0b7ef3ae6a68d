// SPDX-License-Identifier: BSL-1.0
// Prints results that must not depend on the compiler's flags; see flags.sh.
#include <tfpp/evaluate.hpp>
#include <tfpp/tfpp.hpp>

#include <cstdlib>
#include <iostream>

int main() {
  using namespace tfpp;
  try {
    for (const char* number : {"0.1", "1e300", "nan", "-nan", "inf", "-inf"}) {
      try {
        std::cout << to_json(Document().add(Output("o").value(std::strtod(number, nullptr))));
      } catch (const Error&) {
        std::cout << number << " is refused\n";
      }
    }
    // With -ffast-math it may be refused, but it must not become 0.
    try {
      const Document tiny = Document().add(Output("o").value(std::strtod("1e-320", nullptr)));
      if (!to_json(tiny).contains("1e-320")) return 1;
    } catch (const Error& error) {
      std::cerr << error.what() << '\n';
    }
    for (const char* source :
         {"log(-1, 2)", "[0][log(8, 2) - 3]", "[0][0.1 + 0.2 - 0.3]", "pow(10, 400) > 1",
          "[1, 2][4294967296]", "slice([1, 2], 0, 4294967297)"}) {
      EvaluationScope nothing;
      const ParsedSyntax parsed = parse_expression(source);
      const bool has_value = evaluate(parsed.tree(), source, nothing).ok();
      std::cout << source << (has_value ? " has a value\n" : " is refused\n");
    }
    // With -ffast-math they may be unknown, but they must not be false.
    for (const char* source : {"pow(10, -310) > 0", "log(1e-310, 10) > -1000"}) {
      EvaluationScope nothing;
      const EvaluatedValue value = evaluate(parse_expression(source).tree(), source, nothing).value;
      if (value.is_known() && !value.as_bool()) return 1;
    }
  } catch (...) {
    return 1;
  }
}
