// SPDX-License-Identifier: BSL-1.0
#include <tfpp/rewrite.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace hcl_body_parser_tests {

using namespace tfpp;

/// Returns the syntax errors as `line:column summary`, separated by semicolons.
std::string errors(const std::string& text) {
  std::string out;
  for (const Diagnostic& each : format_hcl(text).diagnostics)
    out += (out.empty() ? "" : "; ") + std::to_string(each.range.start.line) + ':' +
           std::to_string(each.range.start.column) + ' ' + each.summary;
  return out;
}

BOOST_AUTO_TEST_SUITE(hcl_body_parser)

BOOST_AUTO_TEST_CASE(accepts_every_form_of_block_and_line_end) {
  for (const char* text :
       {"", "a {}", "a b \"c\" { d = 1 }\n", "a {\r\n}\r\n", "\xEF\xBB\xBFz = 1", "a = 1 # c",
        "a = <<E\nx\nE\n", "a /* b */ = { c.d = 1 }", "a \"$${b}\" {}"})
    BOOST_TEST(errors(text) == "", text);
}

BOOST_AUTO_TEST_CASE(reports_terraforms_summary_and_place) {
  BOOST_TEST(errors("a\n") == "1:1 Argument or block definition required");
  BOOST_TEST(errors("}") == "1:1 Argument or block definition required");
  BOOST_TEST(errors("\"a\" = 1") == "1:1 Invalid argument name");
  BOOST_TEST(errors("a = 1 b = 2") == "1:7 Missing newline after argument");
  BOOST_TEST(errors("\ta = 1,\n") == "1:7 Unexpected comma after argument");
  BOOST_TEST(errors("a {\n b = 1\n") == "1:3 Unclosed configuration block");
  BOOST_TEST(errors("a \"b\"\n{\n}") == "1:6 Invalid block definition");
  BOOST_TEST(errors("a \"b\" = 1") == "1:7 Invalid block definition");
  BOOST_TEST(errors("a \"x${b}\" {}") == "1:5 Invalid string literal");
  BOOST_TEST(errors("a { b {} }") == "1:5 Argument definition required");
  BOOST_TEST(errors("a { b = 1, c = 2 }") == "1:10 Invalid single-argument block definition");
  BOOST_TEST(errors("a {} b {}") == "1:6 Missing newline after block definition");
}

BOOST_AUTO_TEST_CASE(continues_with_the_next_item_after_an_error) {
  BOOST_TEST(errors("a {\n b = \n c = [1 2]\n}\nd\n") ==
             "2:6 Invalid expression; 3:9 Missing item separator; 5:1 Argument or block definition "
             "required");
}

BOOST_AUTO_TEST_CASE(limits_the_nesting_of_blocks) {
  std::string text;
  for (int i = 0; i < 50'000; ++i) text += "a {\n";
  BOOST_TEST(errors(text) == "257:3 Nested too deep");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace hcl_body_parser_tests
