// SPDX-License-Identifier: BSL-1.0
#include <tfpp/diagnostic.hpp>

#include <boost/json/parse.hpp>
#include <boost/json/value.hpp>
#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>

namespace diagnostic_tests {

using namespace tfpp;

/// Returns a diagnostic for a range on line 12 of a file.
Diagnostic about(std::string line, std::size_t begin, std::size_t end) {
  Diagnostic one;
  one.summary = "Wrong";
  one.range = {"main.tf.json", {200 + begin, 12, begin + 1}, {200 + end, 12, end + 1}};
  one.snippet = std::move(line);
  one.snippet_offset = 200;
  return one;
}

/// Returns the snippet line and the caret line, without the gutter.
std::string shown(const Diagnostic& one) {
  std::string text = one.text();
  text.erase(0, text.find('\n') + 1);
  std::string out;
  for (const std::string_view margin : {"    12 | ", "       | "}) {
    BOOST_REQUIRE(text.starts_with(margin));
    const std::size_t end = text.find('\n') + 1;
    out += text.substr(margin.size(), end - margin.size());
    text.erase(0, end);
  }
  return out;
}

Diagnostic full() {
  Diagnostic one = about("      \"count\": \"x\",", 15, 18);
  one.rule = "literal-bool";
  one.summary = "Unsuitable value type";
  one.detail = "Expected a number.\nWrite it without quotes.";
  one.address = "aws_instance.web";
  one.related = SourceRange{"main.tf.json", {30, 3, 5}, {40, 3, 15}};
  return one;
}

template <class Stream>
constexpr bool takes_diagnostics =
    requires(Stream& stream, Diagnostics& list) { stream << list << list[0]; };

BOOST_AUTO_TEST_SUITE(diagnostic_text)

BOOST_AUTO_TEST_CASE(prints_all_fields) {
  BOOST_TEST(full().text() ==
             "main.tf.json:12:16: error: Unsuitable value type [literal-bool]\n"
             "  in aws_instance.web\n"
             "    12 |       \"count\": \"x\",\n"
             "       |                ^^^\n"
             "  Expected a number.\n"
             "  Write it without quotes.\n"
             "  main.tf.json:3:5: first declared here\n");
}

BOOST_AUTO_TEST_CASE(numbers_only_a_line_that_is_in_a_file) {
  Diagnostic one = about("abc", 1, 3);
  one.built_at = SourceRange{"main.cpp", {0, 7, 0}, {0, 7, 0}};
  BOOST_TEST(one.text() ==
             "main.cpp:7: error: Wrong\n    12 | abc\n       |  ^^\n"
             "  main.tf.json:12:2: written here\n");
  one.range.file.clear();
  BOOST_TEST(one.text() == "main.cpp:7: error: Wrong\n    | abc\n    |  ^^\n");
}

BOOST_AUTO_TEST_CASE(a_negated_result_says_whether_it_has_errors) {
  const auto result = [](Severity severity) {
    Diagnostics found;
    found.add(Diagnostic{.severity = severity});
    return found;
  };
  BOOST_TEST((!result(Severity::error)) == true);
  BOOST_TEST((!result(Severity::warning)) == false);
  BOOST_TEST((!Diagnostics()) == false);
}

BOOST_AUTO_TEST_CASE(omits_empty_fields) {
  Diagnostic one;
  one.summary = "Nothing to do";
  BOOST_TEST(one.text() == "error: Nothing to do\n");
  one.severity = Severity::warning;
  one.range.end = {3, 1, 4};
  BOOST_TEST(one.text() == "<text>:1:1: warning: Nothing to do\n");
  one.range = {"main.cpp", {0, 7, 0}, {0, 7, 0}};
  one.related = SourceRange{"", {2, 1, 3}, {}};
  one.related_note = "see also";
  BOOST_TEST(one.text() == "main.cpp:7: warning: Nothing to do\n  <text>:1:3: see also\n");
}

BOOST_AUTO_TEST_CASE(underlines_the_range) {
  BOOST_TEST(shown(about("abc", 0, 1)) == "abc\n^\n");
  BOOST_TEST(shown(about("abc", 1, 3)) == "abc\n ^^\n");
  // An empty range, one at the end of the line, one beyond it.
  BOOST_TEST(shown(about("abc", 1, 1)) == "abc\n ^\n");
  BOOST_TEST(shown(about("abc", 3, 3)) == "abc\n   ^\n");
  BOOST_TEST(shown(about("abc", 9, 12)) == "abc\n   ^\n");
  // Only the first of several lines is shown.
  BOOST_TEST(shown(about("ab{", 2, 90)) == "ab{\n  ^\n");
  BOOST_TEST(shown(about("ab{\r\n}", 2, 6)) == "ab{\n  ^\n");
}

BOOST_AUTO_TEST_CASE(handles_wide_and_invisible_characters) {
  BOOST_TEST(shown(about("\t\t\"a\"", 2, 5)) == "    \"a\"\n    ^^^\n");
  BOOST_TEST(shown(about("\"漢字\": e\u0301x", 13, 14)) == "\"漢字\": e\u0301x\n         ^\n");
  BOOST_TEST(shown(about("\"漢字\"", 1, 4)) == "\"漢字\"\n ^^\n");
  BOOST_TEST(shown(about("👩‍💻x", 0, 11)) == "👩‍💻x\n^^\n");
  BOOST_TEST(shown(about("❤️x", 6, 7)) == "❤️x\n  ^\n");
  // Control sequences must not reach the terminal.
  BOOST_TEST(shown(about("\x1b[1m\xffz\u202e", 5, 6)) == "\ufffd[1m\ufffdz\ufffd\n     ^\n");
}

BOOST_AUTO_TEST_CASE(long_lines_are_cut) {
  const std::string before(200, 'a');
  const std::string behind(200, 'b');
  BOOST_TEST(shown(about(before + "^" + behind, 200, 201)) == "..." + std::string(60, 'a') + "^" +
                                                                  std::string(59, 'b') + "...\n" +
                                                                  std::string(63, ' ') + "^\n");
  BOOST_TEST(shown(about(before, 3, 199)) ==
             std::string(120, 'a') + "...\n   " + std::string(117, '^') + "\n");
  BOOST_TEST(shown(about(before, 199, 200)) ==
             "..." + std::string(120, 'a') + "\n" + std::string(122, ' ') + "^\n");
  BOOST_TEST(shown(about(before, 200, 200)) ==
             "..." + std::string(120, 'a') + "\n" + std::string(123, ' ') + "^\n");
  BOOST_TEST(shown(about(std::string(120, 'a'), 0, 1)) == std::string(120, 'a') + "\n^\n");
  // Extremely long lines are trimmed too.
  const std::string huge(10'000'000, 'a');
  BOOST_TEST(shown(about(huge, 5'000'000, 9'000'000)).size() < 300);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(diagnostics)

BOOST_AUTO_TEST_CASE(is_a_list) {
  Diagnostics list;
  BOOST_TEST(list.empty());
  BOOST_TEST(!list.has_errors());
  Diagnostic warning;
  warning.severity = Severity::warning;
  list.add(warning);
  BOOST_TEST(!list.has_errors());
  list.add(full());
  BOOST_TEST(list.has_errors());
  BOOST_TEST(list.error_count() == 1U);
  BOOST_TEST(list.warning_count() == 1U);
  BOOST_TEST(list.size() == 2U);
  BOOST_TEST((list[1] == full()));
  BOOST_TEST((list.begin() + 2 == list.end()));
  Diagnostics more;
  more.add(list);
  more.add(list);
  BOOST_TEST(more.size() == 4U);
  BOOST_TEST((more[3] == full()));
}

BOOST_AUTO_TEST_CASE(sorts_by_file_and_position) {
  Diagnostics list;
  int number = 0;
  for (const auto& [file, offset] :
       {std::pair{"b", 1U}, {"a", 9U}, {"b", 0U}, {"a", 9U}, {"", 4U}}) {
    Diagnostic one;
    one.range.file = file;
    one.range.start.offset = offset;
    one.summary = std::to_string(number++);
    list.add(one);
  }
  list.sort();
  std::string order;
  for (const Diagnostic& one : list) order += one.summary;
  BOOST_TEST(order == "41320");
}

BOOST_AUTO_TEST_CASE(prints_to_streams) {
  Diagnostics list;
  list.add(full());
  list.add(full());
  std::ostringstream out;
  out << list[0] << list;
  BOOST_TEST(list.text().starts_with(full().text() + "  and 1 more: main.tf.json:12:16"));
  BOOST_TEST(out.str() == full().text() + list.text());
  static_assert(takes_diagnostics<std::ostringstream>);
  static_assert(!takes_diagnostics<int>);
}

BOOST_AUTO_TEST_CASE(writes_terraforms_json_format) {
  Diagnostics list;
  list.add(full());
  list.add(Diagnostic{.severity = Severity::warning, .summary = "A\t\"\xff\""});
  BOOST_TEST(list.json() == R"({
  "format_version": "1.0",
  "valid": false,
  "error_count": 1,
  "warning_count": 1,
  "diagnostics": [
    {
      "severity": "error",
      "summary": "Unsuitable value type",
      "detail": "Expected a number.\nWrite it without quotes.",
      "address": "aws_instance.web",
      "rule": "literal-bool",
      "range": {
        "filename": "main.tf.json",
        "start": {
          "line": 12,
          "column": 16,
          "byte": 215
        },
        "end": {
          "line": 12,
          "column": 19,
          "byte": 218
        }
      },
      "snippet": {
        "context": "aws_instance.web",
        "code": "      \"count\": \"x\",",
        "start_line": 12,
        "highlight_start_offset": 15,
        "highlight_end_offset": 18,
        "values": []
      }
    },
    {
      "severity": "warning",
      "summary": "A\t\"�\"",
      "detail": ""
    }
  ]
}
)");
  BOOST_TEST(Diagnostics().json() ==
             "{\n  \"format_version\": \"1.0\",\n  \"valid\": true,\n  \"error_count\": 0,\n"
             "  \"warning_count\": 0,\n  \"diagnostics\": []\n}\n");
}

BOOST_AUTO_TEST_CASE(writes_empty_ranges_and_unusual_text_as_json) {
  Diagnostics list;
  list.add(about("\xff\u06dd\"z", 3, 3));
  const boost::json::value said = boost::json::parse(list.json());
  const auto& one = said.at("diagnostics").at(0);
  BOOST_TEST(one.at("range").at("end").at("byte").as_int64() == 204);
  BOOST_TEST(one.at("range").at("end").at("column").as_int64() == 5);
  BOOST_TEST(one.at("snippet").at("code").as_string() == "\ufffd\u06dd\"z");
  BOOST_TEST(one.at("snippet").at("context").is_null());
  BOOST_TEST(one.at("snippet").at("highlight_start_offset").as_int64() == 5);
  BOOST_TEST(one.at("snippet").at("highlight_end_offset").as_int64() == 6);

  // A range that ends inside a character.
  Diagnostics split;
  split.add(about("{\u00a0}", 1, 2));
  const boost::json::value report = boost::json::parse(split.json());
  const auto& snippet = report.at("diagnostics").at(0).at("snippet");
  BOOST_TEST(snippet.at("highlight_start_offset").as_int64() == 1);
  BOOST_TEST(snippet.at("highlight_end_offset").as_int64() == 3);
}

BOOST_AUTO_TEST_CASE(prints_severities_and_locations) {
  const auto printed = [](const auto& value) {
    std::ostringstream text;
    text << value;
    return text.str();
  };
  const SourceRange range{"a.tf.json", {120, 12, 7}, {122, 12, 9}};
  BOOST_TEST(Severity::error != Severity::warning);
  BOOST_TEST(range == range);
  BOOST_TEST(printed(Severity::error) == "error");
  BOOST_TEST(printed(Severity::warning) == "warning");
  BOOST_TEST(printed(range.start) == "12:7 (byte 120)");
  BOOST_TEST(printed(range) == "a.tf.json:12:7 (byte 120) to 12:9 (byte 122)");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace diagnostic_tests
