// SPDX-License-Identifier: BSL-1.0
#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/language/diagnostic/printed_text.hpp>

#include <boost/json/parse.hpp>
#include <boost/json/value.hpp>
#include <boost/test/unit_test.hpp>

#include <string>

namespace diagnostic_printed_text_tests {

using tfpp::detail::printable_json;
using tfpp::detail::printable_line;
using tfpp::detail::printable_lines;

BOOST_AUTO_TEST_SUITE(printed_text)

BOOST_AUTO_TEST_CASE(no_line_starts_a_workflow_command) {
  BOOST_TEST(printable_line("::error::x") == "\\u003a:error::x");
  BOOST_TEST(printable_line("  \u00a0\u3000::error::x") == "  \u00a0\u3000\\u003a:error::x");
  BOOST_TEST(printable_line("a\r::error::x") == "a\\r::error::x");
  BOOST_TEST(printable_line("provider::aws::arn_parse") == "provider::aws::arn_parse");
  BOOST_TEST(printable_line("  ") == "  ");
}

BOOST_AUTO_TEST_CASE(lines_keep_their_breaks_and_indentation) {
  BOOST_TEST(printable_lines("a\n\n\t- b\tc\n\t::d\n", "> ") ==
             "> a\n> \n>   - b\\tc\n>   \\u003a:d\n");
  BOOST_TEST(printable_lines("") == "");
}

BOOST_AUTO_TEST_CASE(json_keeps_its_value) {
  const std::string json = "[\n\"\x7f\xc2\x9b\xe2\x80\xa8\u00e9\"]";
  BOOST_TEST(printable_json(json) == "[\n\"\\u007f\\u009b\\u2028\u00e9\"]");
  BOOST_TEST(boost::json::parse(printable_json(json)) == boost::json::parse(json));
  BOOST_TEST(printable_json("\"\xff\"") == "\"\\ufffd\"");
}

BOOST_AUTO_TEST_CASE(every_part_of_a_diagnostic_is_escaped) {
  const std::string odd = "::\x1b\n\xff";
  tfpp::Diagnostic diagnostic;
  diagnostic.rule = diagnostic.summary = diagnostic.address = diagnostic.path = odd;
  diagnostic.range.file = diagnostic.related_note = diagnostic.detail = odd;
  diagnostic.related = diagnostic.built_at = diagnostic.range;
  BOOST_TEST(diagnostic.text() == R"(\u003a:\u001b\n\xff:1:1: error: ::\u001b\n\xff [::\u001b\n\xff]
  in ::\u001b\n\xff, ::\u001b\n\xff
  \u003a:\u001b
  \xff
  \u003a:\u001b\n\xff:1:1: ::\u001b\n\xff
  \u003a:\u001b\n\xff: written here
)");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace diagnostic_printed_text_tests
