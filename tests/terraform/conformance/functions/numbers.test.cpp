// SPDX-License-Identifier: BSL-1.0
#include "support/call_judge.hpp"
#include "support/linked_libraries.hpp"
#include "support/terraform.hpp"

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace conformance_numbers_tests {

using namespace tfpp_test;

std::string whole(Random& random, int low, int high) {
  return std::to_string(random.between(low, high));
}

std::string digits(Random& random, int most) {
  std::string out;
  for (int i = random.between(1, most); i > 0; --i) out += whole(random, 0, 9);
  return out;
}

std::string decimal(Random& random, int most) {
  std::string out = whole(random, 0, most) + ".";
  return out += digits(random, 3);
}

/// Returns a number of any form and precision.
std::string number(Random& random) {
  static constexpr std::string_view edges[] = {
      // zeros and infinities
      "0", "-0", "(1/0)", "(-1/0)", "\"Inf\"", "\"-inf\"", "length([])",
      // 512 bits
      "1", "-1", "0.1", "0.5", "(1/3)", "(0.1 + 0.2)", "0.3", "1e100", "1e-100", "1e400", "1e-320",
      "\"1.5p4\"", "999999999999999999", "9223372036854775807", "9223372036854775808",
      "-9223372036854775808", "9007199254740993",
      // fewer bits
      "pow(0.1, 1)", "pow(2, 53)", "pow(2, 64)", "pow(10, 22)", "pow(2, -30)",
      "(length([1]) / length(range(10)))", "parseint(\"ffffffffffffffff\", 16)"};
  std::string out = random.between(0, 3) == 0 ? "-" : "";
  switch (random.between(0, 10)) {
    case 0:
    case 1:
      return out += whole(random, 0, 40);
    case 2:
      return out += decimal(random, 300);
    case 3:
      return out += digits(random, random.flip() ? 22 : 180);
    case 4:
      out += decimal(random, 9) + "e";
      return out += whole(random, -70, 70);
    case 5:
      return out += "length(range(" + whole(random, 0, 30) + "))";
    case 6:
      return out += "parseint(\"" + digits(random, random.flip() ? 20 : 170) + "\", 10)";
    case 7:
      out += "pow(" + whole(random, 1, 12) + ", ";
      return out += whole(random, -6, 24) + ")";
    case 8:
      out += "(" + whole(random, 0, 1000) + " / ";
      return out += whole(random, 1, 100) + ")";
    default:
      return std::string(random.pick(edges));
  }
}

std::string operation(Random& random, std::string_view symbol) {
  std::string out = number(random);
  out.append(" ").append(symbol).append(" ");
  return out += number(random);
}

std::string formula(Random& random) {
  static constexpr std::string_view symbols[] = {"+", "-", "*", "/", "%"};
  return operation(random, random.pick(symbols));
}

/// Divides by a number of few bits, so that the digits show the precision of `expression`.
std::string with_precision(const std::string& expression) {
  return "[for n in [" + expression + "] : [n, n / pow(3, 1)]]";
}

/// Compares two ways to write about the same number.
std::string comparison(Random& random) {
  static constexpr std::string_view forms[] = {"#", "pow(#, 1)", "(# * 3 / 3)", "(# + 0.1 - 0.1)",
                                               "tonumber(tostring(#))"};
  const std::string shared = random.flip() ? decimal(random, 3) : number(random);
  std::string sides[2];
  for (std::string& side : sides) {
    side = random.pick(forms);
    side.replace(side.find('#'), 1, random.between(0, 5) == 0 ? number(random) : shared);
  }
  return "[for a in [" + sides[0] + "] : [for b in [" + sides[1] +
         "] : [a == b, a != b, a < b, a <= b, a > b, a >= b]]]";
}

std::string one_number(Random& random) {
  return disturbed(random, {random.flip() ? number(random) : formula(random)});
}

std::vector<std::string> numbers(Random& random) {
  std::vector<std::string> out(random.between<std::size_t>(0, 5));
  for (std::string& one : out) one = number(random);
  return out;
}

std::string some_numbers(Random& random) { return disturbed(random, numbers(random)); }

std::string two_doubles(Random& random) {
  const auto one = [&] {
    const int choice = random.between(0, 4);
    if (choice == 0) return number(random);
    return choice < 3 ? decimal(random, 40) : whole(random, -3, 70);
  };
  return disturbed(random, {one(), one()});
}

std::string parseint_arguments(Random& random) {
  constexpr std::string_view symbols =
      "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
  static constexpr std::string_view starts[] = {"", "", "", "", "", "", "-", "+", "0x", " ", "1_"};
  const auto base = random.between<std::size_t>(2, 62);
  std::string text(random.pick(starts));
  for (int i = random.between(0, random.flip() ? 8 : 120); i > 0; --i)
    text += random.pick(symbols.substr(0, base));
  if (random.between(0, 4) == 0) text += random.pick(symbols);
  return disturbed(random, {native_string(text),
                            random.between(0, 9) == 0 ? number(random) : std::to_string(base)});
}

std::string range_arguments(Random& random) {
  std::vector<std::string> out(random.between<std::size_t>(1, 3));
  for (std::string& one : out) {
    const int choice = random.between(0, 5);
    one = choice < 3 ? whole(random, -6, 12) : decimal(random, 2);
    if (choice == 5) one = number(random);
  }
  return disturbed(random, out);
}

std::string sum_argument(Random& random) {
  static constexpr std::string_view kinds[] = {"", "", "tolist", "toset"};
  const std::string kind(random.pick(kinds));
  return disturbed(random, {kind + "([" + some_numbers(random) + "])"});
}

BOOST_AUTO_TEST_SUITE(conformance_numbers, *needs_terraform() * needs_linked_libraries())

BOOST_AUTO_TEST_CASE(functions_on_numbers_agree_with_terraform, *random_test()) {
  test_random_calls({{"abs", one_number},
                     {"ceil", one_number},
                     {"floor", one_number},
                     {"log", two_doubles},
                     {"max", some_numbers},
                     {"min", some_numbers},
                     {"parseint", parseint_arguments},
                     {"pow", two_doubles},
                     {"range", range_arguments},
                     {"signum", one_number},
                     {"sum", sum_argument}});
}

BOOST_AUTO_TEST_CASE(operators_agree_with_terraform, *random_test()) {
  std::vector<CallMaker> makers = {{"", comparison}, {"tostring", formula}};
  for (const std::string_view symbol : {"+", "-", "*", "/", "%"}) {
    makers.push_back(
        {"", [symbol](Random& random) { return with_precision(operation(random, symbol)); }});
  }
  makers.push_back({"", [](Random& random) {
                      const std::string function = random.flip() ? "ceil(" : "floor(";
                      return with_precision(function + formula(random) + ")");
                    }});
  test_random_calls(makers);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace conformance_numbers_tests
