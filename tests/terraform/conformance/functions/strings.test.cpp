// SPDX-License-Identifier: BSL-1.0
// Compares the functions on strings with Terraform.
#include "support/call_judge.hpp"
#include "support/linked_libraries.hpp"
#include "support/terraform.hpp"
#include <tfpp/impl/base/text/code_point.hpp>

#include <boost/test/unit_test.hpp>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace terraform_strings_tests {

using namespace tfpp_test;

constexpr std::string_view pieces[] = {
    // clang-format off
    "a", "a", "ab", "aab", "B", "word", "Two Words", "_", "-", ",", ".", "'", "1", "$", "%", "\"",
    " ", " ", "\t", "\n", "\n", "\r", "\r\n", "\v", "\x1f", "\u0085", "\u00a0", "\u2003", "\u200b",
    "\u3000", "\ufeff", "\ufffd",
    // letters with unusual cases
    "é", "É", "ß", "\u1e9e", "\u0130", "\u0131", "\u01c5", "\u01c6", "\u017f", "ς", "Σ", "\u1f80",
    "\u10d0", "\ufb01", "\u0264", "\ua7cb", "\u24d0", "\U00010428",
    // parts of clusters
    "\u0301", "\u0323", "e", "\u200d", "👩", "💻", "\U0001F3FD", "\U0001F1E9", "\U0001F1EA", "각",
    "\u1100", "\u1161", "\u11a8", "\u0915\u094d\u0937", "\u093f", "\u0600",
    // clang-format on
};

std::string some_text(Random& random, int most) {
  std::string text;
  for (int count = random.between(0, most); count > 0; --count) text += random.pick(pieces);
  return text;
}

std::string some_string(Random& random, int most) { return native_string(some_text(random, most)); }

std::string some_count(Random& random) {
  constexpr std::string_view odd[] = {"0",   "0",    "-1",   "1.5",  "\"2\"",
                                      "100", "-100", "1e30", "-1e19"};
  return random.between(0, 3) == 0 ? std::string(random.pick(odd))
                                   : std::to_string(random.between(-4, 8));
}

std::string one_string(Random& random) { return disturbed(random, {some_string(random, 8)}); }

/// Returns a string and another one that often occurs in it, at either end or repeatedly.
std::vector<std::string> whole_and_part(Random& random) {
  const std::string part = some_text(random, 2);
  std::string whole;
  for (int count = random.between(0, 5); count > 0; --count)
    whole += random.flip() ? part : some_text(random, 2);
  return {native_string(whole), native_string(part)};
}

std::string two_strings(Random& random) { return disturbed(random, whole_and_part(random)); }

std::string split_arguments(Random& random) {
  const std::vector<std::string> both = whole_and_part(random);
  return disturbed(random, {both[1], both[0]});
}

std::string join_arguments(Random& random) {
  constexpr std::string_view odd[] = {"null", "var.text", "1.5", "true", "sensitive(\"s\")", "[]"};
  std::vector<std::string> arguments{some_string(random, 2)};
  for (int lists = random.between(1, 2); lists > 0; --lists) {
    std::string list = "[";
    for (int count = random.between(0, 4); count > 0; --count) {
      list += random.between(0, 11) == 0 ? std::string(random.pick(odd)) : some_string(random, 2);
      list += ", ";
    }
    arguments.push_back(list + "]");
  }
  if (random.between(0, 7) == 0) arguments.emplace_back(R"(toset(["b", "a", "b"]))");
  return disturbed(random, arguments);
}

std::string indent_arguments(Random& random) {
  const std::string lines = some_text(random, 3) + "\n" + some_text(random, 6);
  return disturbed(random, {some_count(random), native_string(lines)});
}

std::string substr_arguments(Random& random) {
  return disturbed(random, {some_string(random, 10), some_count(random), some_count(random)});
}

BOOST_AUTO_TEST_SUITE(terraform_strings, *needs_terraform() * needs_linked_libraries())

BOOST_AUTO_TEST_CASE(random_calls_agree, *random_test()) {
  test_random_calls({{"lower", one_string},
                     {"upper", one_string},
                     {"title", one_string},
                     {"chomp", one_string},
                     {"strrev", one_string},
                     {"trimspace", one_string},
                     {"startswith", two_strings},
                     {"endswith", two_strings},
                     {"strcontains", two_strings},
                     {"trim", two_strings},
                     {"trimprefix", two_strings},
                     {"trimsuffix", two_strings},
                     {"split", split_arguments},
                     {"join", join_arguments},
                     {"indent", indent_arguments},
                     {"substr", substr_arguments}});
}

BOOST_AUTO_TEST_CASE(the_known_start_of_an_unknown_string_counts) {
  std::vector<std::string> calls;
  for (const std::string_view whole :
       {R"("ab:${var.text}")", R"("abc${var.text}")", R"(format("ab:%s", var.text))",
        R"(format("abc%%%s", var.text))", R"(format("ab:", var.text))"}) {
    for (const std::string_view prefix : {"", "ab", "x", "ab:", "abc", "ab:c", "xyzw"})
      calls.push_back(std::string("startswith(").append(whole).append(", \"").append(prefix) +
                      "\")");
  }
  for (const JudgedCall& call : judge_calls(calls))
    BOOST_TEST((call.agreement == Agreement::same), call.report);
}

BOOST_AUTO_TEST_CASE(every_script_with_cases_has_those_of_terraform) {
  constexpr std::uint32_t ranges[][2] = {
      {0xA0, 0x58F},      {0x10A0, 0x13FF},   {0x1C80, 0x1CBF},   {0x1D00, 0x218F},
      {0x24B0, 0x24EF},   {0x2C00, 0x2D2F},   {0xA640, 0xA7FF},   {0xAB30, 0xABBF},
      {0xFB00, 0xFB1F},   {0xFF20, 0xFF5F},   {0x10400, 0x105BF}, {0x10C80, 0x10D8F},
      {0x118A0, 0x118DF}, {0x16E40, 0x16EDF}, {0x1E900, 0x1E94F}};
  std::vector<std::string> calls;
  for (const auto& range : ranges) {
    std::string text;
    for (std::uint32_t code = range[0]; code <= range[1]; ++code) {
      text += ' ';
      tfpp::detail::text::encode_utf8(code, [&](char c) { text += c; });
    }
    for (const char* function : {"lower(", "upper(", "title("})
      calls.push_back(function + native_string(text) + ")");
  }
  for (const JudgedCall& call : judge_calls(calls))
    BOOST_TEST((call.agreement == Agreement::same), call.report);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_strings_tests
