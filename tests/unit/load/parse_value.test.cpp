// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/load/parse_value.hpp>
#include <tfpp/load.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>

namespace load_parse_value_tests {

using tfpp::detail::parse_value;
using tfpp::detail::ParsedValue;
using tfpp::grammar::Reading;

ParsedValue parse_data(const std::string& text) { return parse_value(text, Reading::literal_data); }

/// Returns the position and summary of the error in `text`.
std::string error_in(const std::string& text) {
  const ParsedValue parsed = parse_data(text);
  if (parsed) return "none";
  const tfpp::SourcePosition start = parsed.error.range.start;
  return std::to_string(start.line) + ':' + std::to_string(start.column) + ' ' +
         parsed.error.summary;
}

BOOST_AUTO_TEST_SUITE(load_parse_value)

BOOST_AUTO_TEST_CASE(accepts_a_value_of_any_type) {
  BOOST_TEST(parse_data("null").value().is_null());
  BOOST_TEST(parse_data(" true\n").value().is_true());
  BOOST_TEST(parse_data("1.50").value().text() == "1.50");
  BOOST_TEST(parse_data(R"("a\nb")").value().text() == "a\nb");
  BOOST_TEST(parse_data("[[1], 2]").value().depth() == 2U);
  BOOST_TEST(parse_data(R"({"//": "kept"})").value().member("//").text() == "kept");
}

BOOST_AUTO_TEST_CASE(the_reading_decides_whether_strings_are_templates) {
  BOOST_TEST(parse_data(R"("${a.b}")").value().is_text());
  BOOST_TEST(parse_value(R"("${a.b}")", Reading::expression).value().is_expression());
  BOOST_TEST(error_in(R"("${")") == "none");
  BOOST_TEST(parse_value(R"("${")", Reading::expression).error.rule == "template-syntax");
}

BOOST_AUTO_TEST_CASE(replaces_invalid_unicode_as_terraform_does) {
  BOOST_TEST(parse_data(R"("\ud800")").value().text() == "\xEF\xBF\xBD");
  BOOST_TEST(parse_data("\"\xFF\"").value().text() == "\xEF\xBF\xBD");
}

BOOST_AUTO_TEST_CASE(reports_the_mistake_at_its_own_position) {
  BOOST_TEST(error_in("") == "1:1 Missing value");
  BOOST_TEST(error_in("1 2") == "1:3 Extraneous data after value");
  BOOST_TEST(error_in("[1") == "1:1 Unclosed object");
  BOOST_TEST(error_in("{\n\"a\": ?}") == "2:6 Invalid start of value");
  BOOST_TEST(error_in(R"({"a": [tru)") == "1:8 Invalid JSON keyword");
  BOOST_TEST(error_in(R"({"a":1,"a":2})") == "1:8 Duplicate object attribute");
}

BOOST_AUTO_TEST_CASE(limits_the_depth) {
  const auto nested = [](std::size_t depth) {
    return std::string(depth, '[') + std::string(depth, ']');
  };
  BOOST_TEST(error_in(nested(tfpp::detail::max_depth)) == "none");
  BOOST_TEST(
      parse_data(nested(tfpp::detail::max_depth + 1U)).error.violates(tfpp::rules::too_deep));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace load_parse_value_tests
