// SPDX-License-Identifier: BSL-1.0
#include "support/call_cases.hpp"
#include "support/evaluated.hpp"
#include "support/linked_libraries.hpp"
#include <tfpp/impl/evaluate/linked/big_numbers.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace format_functions_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(format_functions)

BOOST_AUTO_TEST_CASE(verbs_take_values_in_order_or_by_position) {
  test_cases({{R"(format("100%% %s%s", "a", 1))", R"("100% a1")"},
              {R"(format("%[2]s%[1]s%s", "a", "b"))", R"("bab")"},
              {R"(format("%[2]s", "unused", "b"))", R"("b")"},
              {R"(format("%s", [var.a]))", "unknown(string)"},
              {R"(format(var.a, 1))", "unknown(string)"}});
}

BOOST_AUTO_TEST_CASE(strings_are_cut_and_padded_by_grapheme_clusters) {
  test_cases({{R"(format("%4.2s|", "q\u0301bc"))", "\"  q\u0301b|\""},
              {R"(format("%-03s|%.0s", "a", "bc"))", R"("a00|bc")"},
              {R"(format("%10.1q", "<a"))", R"("  \"\\u003c\"")"},
              {R"(format("%9t %t", true, "false"))", R"("true false")"}});
}

BOOST_AUTO_TEST_CASE(v_formats_any_value) {
  test_cases({{R"(format("%v %v %v %v", "a", true, null, [1]))", R"("a true null [1]")"},
              {R"(format("%v %v %05v", 100000, 1000000, -1.5))", R"("100000 1e+06 0-1.5")"},
              {R"(format("%#v %#v", "a", 1000000))", R"("\"a\" 1000000")"}});
}

BOOST_AUTO_TEST_CASE(numbers_are_laid_out_as_in_go) {
  test_cases(
      {{R"(format("%05d|%-05d|%+d|% d", -12, 12, 1, 1))", R"("-0012|12   |+1| 1")"},
       {R"(format("%06.3d|%5.0d|", 12, 0))", R"("   012||")"},
       {R"(format("%#b %#o %#06x %X %#d", 5, 8, 255, "255", 1))", R"("0b101 010 0x00ff FF 1")"},
       {R"(format("%f %+.1e %G", 0, 1250.5, 1e-7))", R"("0.000000 +1.3e+03 1E-07")"},
       {R"(format("%07.2f|%-5.1f|%.2g", -1.5, 2, 125.5))", R"("-001.50|2.0  |1.3e+02")"}});
}

BOOST_AUTO_TEST_CASE(infinity_and_negative_zero_keep_their_signs, *needs_linked_libraries()) {
  test_cases(
      {{R"(format("%v|%05f|% f|%+f", 1 / 0, 1 / 0, 1 / 0, -1 / 0))", R"("+Inf| +Inf| Inf|-Inf")"},
       {R"(format("%d|%.1f|%v", -0, -0, -0))", R"("0|-0.0|-0")"}});
  test_details({{R"(format("%d", 1 / 0))", "expected a whole number"},
                {R"(format("%v", [1 / 0]))", "JSON has no infinite numbers"}});
}

BOOST_AUTO_TEST_CASE(numbers_with_many_digits_need_a_library) {
  const Unlinked<detail::BigNumbers> unlinked;
  for (const char* call : {R"(format("%d", "1234567890123456789012345"))", R"(format("%x", 1e30))",
                           R"(format("%.200f", 0.1))", R"(formatlist("%x", [1e30])[0])"}) {
    CallScope scope;
    test_cases(scope, {{call, "unknown(string)"}});
    BOOST_TEST(scope.lacking.starts_with("format"), call);
  }
}

BOOST_AUTO_TEST_CASE(errors_name_the_verb) {
  test_details({{R"(format("50%"))", R"(cannot format "%": expected a verb such as %s)"},
                {R"(format("%5é", 1))", R"(cannot format "%5é")"},
                {R"(format("%[0]s", 1))", R"(cannot format "%[0")"},
                {R"(format("%[1s", 1))", R"(cannot format "%[1s")"},
                {R"(format("%s%s", 1))", "it needs value 2, but the call has 1"},
                {R"(format("%s", tostring(null)))", "the value is null"},
                {R"(format("%d", 1.5))", "expected a whole number"},
                {R"(format("%d", "x"))", "this string is not numeric"},
                {R"(format(sensitive("%secret%z"), 1))", "cannot format (sensitive value)"},
                {R"(format("%s", 1, 2))", "no verb of the format string uses this value"},
                {R"(formatlist("%d", [1, "x"]))", "for element 1, cannot format"},
                {R"(formatlist("%s%s%s", [1], upper(var.a), [1, 2]))", "its length is 2"}});
}

BOOST_AUTO_TEST_CASE(formatlist_repeats_values_that_are_not_sequences) {
  test_cases(
      {{R"(formatlist("%s%s%v", ["a", "b"], 1, toset([4, 3])))", R"(tolist(["a13", "b14"]))"},
       {R"(formatlist("a"))", R"(tolist(["a"]))"},
       {R"(length(formatlist("%z", [])))", "0"},
       {R"(formatlist("%s", ["a", var.a]))", R"(tolist(["a", unknown(string)]))"},
       {R"(formatlist("%s", split(",", var.a)))", "unknown(list of string)"},
       {R"(formatlist("%s", toset(["a", upper(var.a)])))", "unknown(list of string)"},
       {R"(formatlist("%s", var.a))", "unknown(list of string)"}});
}

BOOST_AUTO_TEST_CASE(a_plain_null_depends_on_the_target) {
  CallScope scope;
  test_cases(scope, {{R"(format("%s", null))", "unknown(string)"}});
  scope.wanted_target = {grammar::Product::terraform, {1, 11}};
  test_cases(scope, {{R"(format("%v", null))", "unknown(dynamic)"}});
  scope.wanted_target = {grammar::Product::terraform, {1, 12}};
  BOOST_TEST(yields(R"(format("%s", null))", scope).starts_with("Error in function call"));
}

BOOST_AUTO_TEST_CASE(huge_widths_are_unknown) {
  test_cases({{R"(format("%99999999999s", 1))", "unknown(dynamic)"},
              {R"(format("%999999999d", 1))", "unknown(string)"},
              {R"(format("%.999999999f", 1))", "unknown(string)"},
              {R"(format("%[18446744073709551617]s", 1))", "unknown(string)"},
              {R"(format("%.999999999s", "a"))", R"("a")"}});
  CallScope scope;
  BOOST_TEST(exhausts(scope, R"(formatlist("%9999s", [1, 2, 3, 4]))", 1000));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace format_functions_tests
