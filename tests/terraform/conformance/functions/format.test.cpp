// SPDX-License-Identifier: BSL-1.0
// Compares format and formatlist with Terraform.
#include "support/call_judge.hpp"
#include "support/linked_libraries.hpp"
#include "support/terraform.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace terraform_format_tests {

using namespace tfpp_test;

std::string some_verb(Random& random, char letter) {
  constexpr std::string_view precisions[] = {".", ".0", ".1", ".2", ".3", ".02", ".9", ".20"};
  constexpr std::string_view positions[] = {"[1]", "[1]", "[2]", "[3]", "[0]", "[01]", "[]", "[1"};
  std::string verb = "%";
  while (random.flip()) verb += random.pick(std::string_view("00--#+ "));
  if (random.flip()) verb += std::to_string(random.between(1, 14));
  if (random.between(0, 2) == 0) verb += random.pick(precisions);
  if (random.between(0, 19) == 0) verb += random.pick(positions);
  return verb + letter;
}

/// Returns a value that usually suits the verb.
std::string some_value(Random& random, char letter) {
  constexpr std::string_view wholes[] = {
      "0",      "1",         "-1",      "7",      "255",
      "-4096",  "100",       "1000000", "\"42\"", "1e15",
      "123456", "123456789", "-0",      "1e30",   "-18446744073709551617"};
  constexpr std::string_view fractions[] = {
      "0.5",     "-2.5",   "0.125",  "1234.5678", "0.0001",     "1e21",
      "0.00001", "99.999", "-0.004", "\"1.75\"",  "1 / 3",      "0.1 + 0.2",
      "2.675",   "1e-80",  "1 / 0",  "-1 / 0",    "pow(2, 0.5)"};
  constexpr std::string_view flags[] = {"true", "false", "\"true\"", "\"0\""};
  constexpr std::string_view others[] = {
      "null",           "tostring(null)",    "[]",      "[1, \"<a>\"]", "{ b = [null], a = 1.5 }",
      "toset([2, 10])", "[sensitive(true)]", "var.text"};
  const bool is_free = letter == 'v' || random.between(0, 24) == 0;
  if (is_free) letter = random.pick(std::string_view("dfts?"));
  if (letter == '?') return std::string(random.pick(others));
  if (letter == 't') return std::string(random.pick(flags));
  if (letter == 's' || letter == 'q') return native_string(hostile_text(random, 4));
  const bool is_whole = std::string_view("bdoxX").contains(letter);
  return std::string(is_whole || random.flip() ? random.pick(wholes) : random.pick(fractions));
}

std::string some_list(Random& random, char letter, int size) {
  if (random.between(0, 19) == 0) ++size;
  std::string list = "[";
  for (; size > 0; --size) list += some_value(random, letter) + ", ";
  return list + "]";
}

std::string some_arguments(Random& random, bool has_lists) {
  constexpr std::string_view literals[] = {"", "", "a", "-", " ", "%%", "é", "\u0301", "[1]"};
  constexpr std::string_view mistakes[] = {"%", "%5", "%z", "%5%", "%é", "%*d", "%[1]5d", "%s"};
  const int size = random.between(0, 3);
  std::string format(random.pick(literals));
  std::vector<std::string> arguments(1);
  for (int count = random.between(0, 3); count > 0; --count) {
    const char letter = random.pick(std::string_view("vvvtbddoxXeEffgGsssq"));
    format.append(some_verb(random, letter)).append(random.pick(literals));
    arguments.push_back(has_lists && random.between(0, 2) != 0 ? some_list(random, letter, size)
                                                               : some_value(random, letter));
  }
  if (random.between(0, 19) == 0) format += random.pick(mistakes);
  arguments.front() = native_string(format);
  return disturbed(random, arguments);
}

BOOST_AUTO_TEST_SUITE(terraform_format, *needs_terraform() * needs_linked_libraries())

BOOST_AUTO_TEST_CASE(random_calls_agree, *random_test()) {
  test_random_calls({{"format", [](Random& random) { return some_arguments(random, false); }},
                     {"formatlist", [](Random& random) { return some_arguments(random, true); }}});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_format_tests
