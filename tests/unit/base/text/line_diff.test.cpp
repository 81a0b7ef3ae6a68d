// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/base/text/line_diff.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace text_line_diff_tests {

using namespace tfpp::detail::text;

/// Returns the numbers from `first` to `last`, each on a line that `after` follows.
std::string numbered(int first, int last, const std::string& after = {}) {
  std::string out;
  for (int number = first; number <= last; ++number)
    (out += std::to_string(number) + '\n') += after;
  return out;
}

BOOST_AUTO_TEST_SUITE(text_line_diff)

BOOST_AUTO_TEST_CASE(splits_after_each_newline) {
  BOOST_TEST(lines_of("").empty());
  BOOST_TEST((lines_of("a\r\n\nb") == Lines{"a\r\n", "\n", "b"}));
  BOOST_TEST(without_newline("a\r\n") == "a\r");
  BOOST_TEST(without_newline("b") == "b");
}

BOOST_AUTO_TEST_CASE(equal_texts_have_no_changes) {
  BOOST_TEST(LineDiff("", "").changes().empty());
  BOOST_TEST(LineDiff("a\nb", "a\nb").unified().empty());
}

BOOST_AUTO_TEST_CASE(joins_changes_whose_contexts_overlap) {
  BOOST_TEST(LineDiff(numbered(1, 7), "a\n" + numbered(2, 6) + "b\n").unified() ==
             "@@ -1,7 +1,7 @@\n-1\n+a\n 2\n 3\n 4\n 5\n 6\n-7\n+b\n");
  BOOST_TEST(LineDiff(numbered(1, 8), numbered(2, 7) + "b\n").unified() ==
             "@@ -1,4 +1,3 @@\n-1\n 2\n 3\n 4\n@@ -5,4 +4,4 @@\n 5\n 6\n 7\n-8\n+b\n");
}

BOOST_AUTO_TEST_CASE(marks_an_empty_text_and_a_missing_newline) {
  BOOST_TEST(LineDiff("", "a\n").unified() == "@@ -0,0 +1,1 @@\n+a\n");
  BOOST_TEST(LineDiff("a", "a\n").unified() ==
             "@@ -1,1 +1,1 @@\n-a\n\\ No newline at end of file\n+a\n");
}

BOOST_AUTO_TEST_CASE(keeps_the_lines_between_distant_changes_of_a_long_text) {
  const std::string middle = numbered(1, 5000, "}\n");
  const std::string before = "a\n" + middle + "b\nc\n";
  const std::string after = middle + "c\nd\n";
  const LineDiff diff(before, after);
  BOOST_REQUIRE(diff.changes().size() == 3U);
  BOOST_TEST(diff.changes()[0].removed.end == 1U);
  BOOST_TEST(diff.changes()[1].removed.begin == 10001U);
  BOOST_TEST(diff.changes()[2].added.begin == 10001U);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace text_line_diff_tests
