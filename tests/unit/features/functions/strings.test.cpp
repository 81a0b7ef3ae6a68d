// SPDX-License-Identifier: BSL-1.0
#include "support/call_cases.hpp"
#include "support/evaluated.hpp"
#include "support/linked_libraries.hpp"
#include <tfpp/impl/features/functions/linked/unicode.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace string_functions_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(string_functions)

BOOST_AUTO_TEST_CASE(ascii_changes_case_without_a_library) {
  const Unlinked<detail::UnicodeLibrary> unlinked;
  CallScope scope;
  test_cases(scope, {{R"(upper("aB1[{"))", R"("AB1[{")"},
                     {R"(lower("aB1[{"))", R"("ab1[{")"},
                     {R"(title("it's a_b-c 1x café"))", R"("It'S A_b-C 1x Café")"}});
  BOOST_TEST(scope.lacking.empty());
  test_cases(scope, {{R"(upper("é"))", "unknown(string)"}});
  BOOST_TEST(scope.lacking == "upper");
}

BOOST_AUTO_TEST_CASE(other_letters_follow_the_simple_case_mapping, *needs_linked_libraries()) {
  test_cases({{R"(upper("éßǆ"))", R"("ÉßǄ")"},
              {R"(lower("ÉİΣ"))", R"("éiσ")"},
              {R"(title("ǆ\u3000é—é"))", "\"ǅ\u3000É—é\""},
              // Unicode 16 gave this letter a capital.
              {R"(upper("\u0264"))", "\"\u0264\""}});
}

BOOST_AUTO_TEST_CASE(searches_compare_bytes) {
  test_cases({{R"(startswith("abc", "ab"))", "true"},
              {R"(startswith("abc", "bc"))", "false"},
              {R"(startswith(var.a, ""))", "true"},
              {R"(startswith(var.a, "a"))", "unknown(bool)"},
              {R"(startswith("arn:${var.a}", "arn:"))", "true"},
              {R"(startswith(format("arn:%s", var.a), "id-"))", "false"},
              {R"(startswith("a", var.a))", "unknown(bool)"},
              {R"(endswith("abc", "bc"))", "true"},
              {R"(endswith("c", "bc"))", "false"},
              {R"(strcontains("aabaabaaab", "aabaaab"))", "true"},
              {R"(strcontains("aabaabaab", "aabaaab"))", "false"},
              {R"(strcontains("", ""))", "true"}});
}

BOOST_AUTO_TEST_CASE(trimming_removes_whole_characters) {
  test_cases({{R"(trim("é!aé!èé", "!é"))", R"("aé!è")"},
              {R"(trim("aa", "a"))", R"("")"},
              {R"(trimspace("\u00a0\t a b\u3000\n"))", R"("a b")"},
              {R"(trimprefix("aab", "a"))", R"("ab")"},
              {R"(trimprefix("aab", "b"))", R"("aab")"},
              {R"(trimsuffix("abb", "b"))", R"("ab")"},
              {R"(chomp("\na\r\n\r\n"))", R"("\na")"},
              {R"(chomp("\n"))", R"("")"}});
}

BOOST_AUTO_TEST_CASE(substr_and_strrev_count_grapheme_clusters) {
  test_cases({{R"(substr("aq\u0301bc", 1, 2))", "\"q\u0301b\""},
              {R"(substr("abcd", -3, 2))", R"("bc")"},
              {R"(substr("abcd", -9, 2))", R"("ab")"},
              {R"(substr("abcd", 1, -1))", R"("bcd")"},
              {R"(substr("abcd", 1, 0))", R"("")"},
              {R"(substr("abcd", -2, 0))", R"("cd")"},
              {R"(substr("abcd", 9, 1))", R"("")"},
              {R"(strrev("aq\u0301b"))", "\"bq\u0301a\""}});
}

BOOST_AUTO_TEST_CASE(strings_are_split_joined_and_indented) {
  test_cases({{R"(split(",", "a,,b,"))", R"(tolist(["a", "", "b", ""]))"},
              {R"(split(",", ""))", R"(tolist([""]))"},
              {R"(split("", "aé"))", R"(tolist(["a", "é"]))"},
              {R"(length(split("", "")))", "0"},
              {R"(join("-", ["", 1], [], ["b"]))", R"("-1-b")"},
              {R"(join("-", [null, var.a]))", "unknown(string)"},
              {R"(indent(2, "a\nb\n"))", R"("a\n  b\n  ")"}});
}

BOOST_AUTO_TEST_CASE(errors_say_what_is_wrong) {
  test_details({{R"(substr("a", 0.5, 1))", "a whole number of at most 64 bits for the offset"},
                {R"(substr("a", 0, 1e30))", "for the length"},
                {R"(indent(0.5, "a"))", "for the number of spaces"},
                {R"(indent(-1, "a"))", "must not be negative"},
                {R"(join("-"))", "at least one list"},
                {R"(join("-", [], ["a", null]))", "\"lists\" is invalid: element 1 is null"}});
}

BOOST_AUTO_TEST_CASE(huge_results_are_unknown) {
  CallScope scope;
  scope.text = std::string(1U << 20U, '\n');
  for (const char* call : {R"(indent(1e17, "\n"))", R"(indent(1e9, "\n"))",
                           "indent(1e6, local.text)", R"(split("", local.text))"})
    BOOST_TEST(yields(call, scope).starts_with("unknown("), call);
  BOOST_TEST(exhausts(scope, "join(local.text, [1, 2, 3, 4, 5, 6])", 200'000));
}

BOOST_AUTO_TEST_CASE(work_counts_against_the_budget) {
  CallScope scope;
  scope.text = std::string(1U << 16U, 'a');
  for (const char* function : {"lower", "chomp", "trimspace", "strrev"})
    BOOST_TEST(exhausts(scope, function + std::string("(local.text)"), 4000), function);
  for (const char* function :
       {"startswith", "endswith", "strcontains", "trim", "trimprefix", "trimsuffix", "split"})
    BOOST_TEST(exhausts(scope, function + std::string("(\"a\", local.text)"), 4000), function);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace string_functions_tests
