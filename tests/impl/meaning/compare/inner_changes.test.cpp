// SPDX-License-Identifier: BSL-1.0
#include <tfpp/diff.hpp>
#include <tfpp/load.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace inner_changes_tests {

using namespace tfpp;
Difference between(const std::string& before, const std::string& after) {
  const auto version = [](const std::string& value) {
    return load("resource t r {\nv = " + value + "\n}", {.name = "a.tf"});
  };
  return diff(*version(before), *version(after));
}

BOOST_AUTO_TEST_SUITE(inner_changes)

BOOST_AUTO_TEST_CASE(a_script_shows_its_changed_lines_and_the_change_keeps_its_values) {
  const Difference found = between("<<E\na\nb\nc\nE", "<<E\na\nc\nd ${var.x}\nE");
  BOOST_TEST(found.text() ==
             "~ t.r\n    ~ v:\n        - line 2: b\n        + line 3: d ${var.x}\n");
  BOOST_TEST(found[0].before == R"("a\nb\nc\n")");
}

BOOST_AUTO_TEST_CASE(an_encoded_value_shows_its_changed_members) {
  BOOST_TEST(
      between(
          R"(jsonencode({ Id = 1, Statement = [{ Action = ["get", "list"], Resource = "*" }] }))",
          "jsonencode({\nStatement = [{\nAction = [\"get\", \"put\", \"list\"]\nResource = "
          "var.r\n}]\n})")
          .text() == R"(~ t.r
    ~ v:
        - Id: 1
        + Statement[0].Action[1]: "put"
        ~ Statement[0].Resource: "*" -> var.r
)");
}

BOOST_AUTO_TEST_CASE(one_line_is_shown_whole) {
  BOOST_TEST(between(R"("a")", R"("b")").text() == "~ t.r\n    ~ v: \"a\" -> \"b\"\n");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace inner_changes_tests
