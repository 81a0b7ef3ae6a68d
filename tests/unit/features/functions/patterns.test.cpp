// SPDX-License-Identifier: BSL-1.0
#include "support/call_cases.hpp"
#include "support/evaluated.hpp"
#include "support/linked_libraries.hpp"
#include <tfpp/impl/features/functions/linked/patterns.hpp>
#include <tfpp/impl/features/functions/linked/unicode.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace pattern_functions_tests {

using namespace tfpp;
using namespace tfpp_test;

/// Returns the work of compiling a pattern.
std::size_t work_for(std::string_view pattern) {
  std::size_t work = 0;
  detail::linked<detail::PatternLibrary>->compile(pattern, detail::ClassNames::loose, work);
  return work;
}

BOOST_AUTO_TEST_SUITE(patterns_without_a_library)

BOOST_AUTO_TEST_CASE(only_plain_substrings_are_replaced) {
  const Unlinked<detail::PatternLibrary> unlinked;
  CallScope scope;
  test_cases(scope, {{R"(replace("aaa.b", "aa", "$0"))", R"("$0a.b")"},
                     {R"(replace("aé", "", "-"))", R"("-a-é-")"},
                     {R"(replace("a/b", "/", ""))", R"("ab")"},
                     {R"(regex("a", var.a))", "unknown(dynamic)"}});
  BOOST_TEST(scope.lacking.empty());
  test_cases(scope, {{R"(replace("a", "/a/", ""))", "unknown(string)"}});
  BOOST_TEST(scope.lacking == "replace");
  test_cases(scope, {{R"(regex("a", "a"))", "unknown(dynamic)"}});
  BOOST_TEST(scope.lacking == "regex");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(pattern_functions, *needs_linked_libraries())

BOOST_AUTO_TEST_CASE(groups_determine_the_type_of_the_result) {
  test_cases({{R"~(regex("(?:b)+", "abb"))~", R"("bb")"},
              {R"~(regex("(a)|(b)", "b"))~", R"([tostring(null), "b"])"},
              {R"~(regex("(?P<y>a)(?<x>b)(?<x>c)", "abc"))~", R"({"x" = "c", "y" = "a"})"},
              {R"~(regexall("(\\d)", "1a2"))~", R"(tolist([["1"], ["2"]]))"},
              {R"~(regex("a", var.a))~", "unknown(string)"},
              {R"~(regex("(a)", var.a))~", "unknown(tuple)"},
              {R"~(regexall("(?<a>a)", var.a))~", "unknown(list of object)"},
              {R"~(regex(var.a, "a"))~", "unknown(dynamic)"},
              {R"~(regexall(var.a, "a"))~", "unknown(list of dynamic)"}});
}

BOOST_AUTO_TEST_CASE(an_empty_match_never_follows_a_match_or_splits_a_character) {
  test_cases({{R"(regexall("a*", "baé"))", R"(tolist(["", "a", ""]))"},
              {R"(replace("baé", "/a*/", "-"))", R"("-b-é-")"},
              {R"(replace("aéb", "/\\B/", "-"))", R"("aéb")"},
              {R"(replace("aa", "/^a/", "-"))", R"("-a")"}});
}

BOOST_AUTO_TEST_CASE(replacements_refer_to_groups) {
  test_cases({{R"~(replace("ab", "/(a)(b)/", "$2$${1}x$0$3"))~", R"("baxab")"},
              {R"~(replace("a", "/(a)/", "$1x|$1é|$01|$1€"))~", R"("|||a€")"},
              {R"~(replace("a", "/(a)/", "$$1|$|$${1|$${}"))~", R"("$1|$|${1|${}")"},
              {R"~(replace("ab", "/(?<n>a)|(?<n>b)/", "<$n>"))~", R"("<a><b>")"}});
  const Unlinked<detail::UnicodeLibrary> unlinked;
  test_cases({{R"(replace("a", "/a/", "$1é"))", "unknown(string)"}});
}

BOOST_AUTO_TEST_CASE(the_syntax_is_that_of_go) {
  test_cases(
      {{R"(regex("a|[aA]", "A"))", R"("A")"},
       {R"~(regex("\\Q(é\\C|\\E[](|[:digit:]\\x41-\\x{5b}\\d-]+", "(é\\C|]([1-"))~",
        R"("(é\\C|]([1-")"},
       {R"(regex("a{01}{,2}\\141{1,}", "a{01}{,2}aa"))", R"("a{01}{,2}aa")"},
       {R"(regex("\\p{uppercase letter}\\pl[\\P{ASCII}]\\p{LC}\\P{^Greek}", "Aaéaλ"))",
        R"("Aaéaλ")"},
       {R"(regex("\\p{Assigned}\\P{Cn}\\P{Kawi}\\P{LC}\\p{ascii}", "abc1d"))", R"("abc1d")"}});
}

BOOST_AUTO_TEST_CASE(errors_describe_the_mistake) {
  test_details({{R"(regex("a", "b"))", R"(the regular expression "a" does not match)"},
                {R"(regex(sensitive("a"), "b"))", "expression (sensitive value) does not match"},
                {R"~(regex("(a)(?<n>b)", var.a))~", "both named and unnamed groups"},
                {R"(regex("\\C", var.a))", R"(an invalid escape sequence: "\\C")"},
                {R"(regex("\\x{", ""))", "an invalid escape sequence"},
                {R"(regex("[z-a]", ""))", R"(an invalid character class or range: "z-a")"},
                {R"(regex("\\p{Nope}", ""))", "an invalid character class"},
                {R"(regex("\\p{L", ""))", "an invalid Unicode class"},
                {R"(regex("\\p^", ""))", "an invalid character class"},
                {R"(regex("\\p{^^L}", ""))", "an invalid Unicode class"},
                {R"(regex("[a", ""))", "a [ without a ]"},
                {R"~(regexall("a|b)", ""))~", "unbalanced parentheses."},
                {R"(regex("*", ""))", "a repetition of nothing"},
                {R"~(regex("(?<n>?:a)", ""))~", "a repetition of nothing"},
                {R"(regex("a**", ""))", "two repetition operators"},
                {R"(regex("a{2,1}", ""))", "out of order"},
                {R"(regex("a{99999999999}", ""))", "a repetition count above 1000"},
                {R"~(regex("(?x)", ""))~", "an invalid flag"},
                {R"~(regex("(?<é>a)", ""))~", "an invalid group name"},
                {R"~(regex("(?!a)", ""))~", "a lookahead"},
                {R"~(replace("", "/(?<=a)/", ""))~", "The arguments are invalid: the regular"}});
}

BOOST_AUTO_TEST_CASE(the_names_of_classes_depend_on_the_target) {
  constexpr std::string_view old_name = R"(can(regex("\\P{Old_Italic}", "a")))";
  constexpr std::string_view new_name = R"(can(regex("\\p{Letter}", "a")))";
  CallScope scope;
  test_cases(scope, {{old_name, "unknown(bool)"}, {new_name, "true"}});
  scope.wanted_target = {grammar::Product::terraform, {1, 11}};
  test_cases(scope, {{old_name, "true"}, {new_name, "false"}});
  scope.wanted_target = {grammar::Product::terraform, {1, 15}};
  test_cases(scope, {{old_name, "false"}, {new_name, "true"}});
}

BOOST_AUTO_TEST_CASE(what_depends_on_the_version_of_unicode_is_unknown) {
  test_cases({{R"(regex("\\pL", "\U00011F04"))", "unknown(string)"},
              {R"(regexall("(?i)a", "\u0264"))", "unknown(list of string)"},
              {R"(replace("\u0264", "/\\pL/", ""))", "unknown(string)"},
              {R"(replace("a", "/a/", "$0\U00011F04"))", "unknown(string)"},
              {R"(regex("\\p{Garay}", "a"))", "unknown(dynamic)"},
              {R"(regex(".", "\U00011F04"))", "\"\U00011F04\""}});
}

BOOST_AUTO_TEST_CASE(a_loop_that_prefers_nothing_matches_nothing) {
  test_cases({{R"(regex("(?:|a+)*", "aa"))", R"("")"},
              {R"~(regex("(b)(?i:|a|a){0,}(.)", "baac"))~", R"(["b", "a"])"},
              {R"(regex("(?U)(?:a*)+", "aa"))", R"("")"},
              {R"(regex("(?:a+|)*", "aa"))", R"("aa")"},
              {R"(regex("(?:(?:|b)a)*", "aba"))", R"("aba")"},
              {R"~(can(regex("(?:|a+)*(?:*)", "")))~", "false"},
              {R"(regex("(?:|a+)*b{2}(?i){2}", "bbbb"))", "unknown(dynamic)"}});
}

BOOST_AUTO_TEST_CASE(a_pattern_beyond_the_limits_is_unknown_and_no_error) {
  CallScope scope;
  for (const std::string& pattern :
       {repeated("a", 70000), repeated("(", 300) + repeated(")", 300), repeated("\\pN", 300),
        repeated("a{1000}", 2000), std::string("(?:(?:a{100}){0}){100}")}) {
    scope.text = pattern;
    test_cases(scope, {{R"(regex(local.text, "a"))", "unknown(dynamic)"}});
  }
}

BOOST_AUTO_TEST_CASE(searches_and_results_count_against_the_budget) {
  CallScope scope;
  scope.text = repeated("a", 16000);
  BOOST_TEST(exhausts(scope, R"(regexall("a*b|a", local.text))", 10000));
  BOOST_TEST(exhausts(scope, R"~(regex("((((a*))))", local.text))~", 4000));
  BOOST_TEST(exhausts(scope, R"~(regexall("((((a*))))", local.text))~", 4000));
  BOOST_TEST(exhausts(scope, R"(replace(local.text, "/a+/", "$0$0$0$0"))", 4000));
  BOOST_TEST(exhausts(scope, R"(replace(local.text, "a", local.text))", 10000));
}

BOOST_AUTO_TEST_CASE(recent_patterns_are_not_compiled_again) {
  BOOST_TEST(work_for("only here") > 0U);
  BOOST_TEST(work_for("only here") == 0U);
  for (int i = 0; i < 256; ++i) work_for(std::to_string(i) + " only here");
  BOOST_TEST(work_for("only here") > 0U);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace pattern_functions_tests
