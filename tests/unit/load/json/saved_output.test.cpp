// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/load/json/saved_output.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/schema.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace json_saved_output_tests {

using namespace tfpp;

constexpr const char* plan_json =
    R"({"format_version":"1.2","planned_values":{},"resource_changes":[{"address":"a.b",)"
    R"("mode":"managed","type":"a","name":"b","change":{"actions":["delete"]}}]})";
constexpr const char* state_json =
    R"({"format_version":"1.0","values":{"outputs":{"o":{"value":"x","sensitive":false}}}})";
constexpr const char* schemas_json =
    R"({"format_version":"1.0","provider_schemas":{"registry.terraform.io/x/a":{}}})";

std::string utf16(std::string_view ascii, bool is_big_endian) {
  std::string out = is_big_endian ? "\xFE\xFF" : "\xFF\xFE";
  for (const char c : ascii) out += is_big_endian ? std::string{'\0', c} : std::string{c, '\0'};
  return out;
}

std::vector<std::string> saved_forms(const std::string& json) {
  const std::string wrapped = "[command]/bin/terraform show -json\r\nWarning: {x}\r\n" + json;
  return {"\xEF\xBB\xBF" + json, utf16(json + "\r\n", false), utf16(json, true), wrapped,
          utf16(wrapped, false)};
}

void check_every_reader_says(const std::string& text, std::string_view cause) {
  for (const Diagnostics& found : {parse_plan(text).diagnostics, parse_state(text).diagnostics,
                                   parse_schemas(text).diagnostics()}) {
    BOOST_TEST_REQUIRE(found.size() == 1U);
    BOOST_TEST(found[0].detail.find(cause) != std::string::npos, found[0].detail);
  }
}

BOOST_AUTO_TEST_SUITE(json_saved_output)

BOOST_AUTO_TEST_CASE(encodings_and_leading_lines_give_the_clean_result) {
  for (const std::string& text : saved_forms(plan_json))
    BOOST_TEST(parse_plan(text).changes.size() == 1U);
  for (const std::string& text : saved_forms(state_json))
    BOOST_TEST(parse_state(text).outputs.size() == 1U);
  for (const std::string& text : saved_forms(schemas_json))
    BOOST_TEST(parse_schemas(text)->providers().size() == 1U);
}

BOOST_AUTO_TEST_CASE(names_what_is_wrong_around_the_object) {
  check_every_reader_says("", "is empty");
  check_every_reader_says("\xFF\xFE", "is empty");
  check_every_reader_says("PK\3\4...", "terraform show -json");
  for (const bool is_big_endian : {false, true})
    check_every_reader_says(utf16(plan_json, is_big_endian).substr(2), "without a byte order mark");
  check_every_reader_says("No changes.\n", "-json");
  check_every_reader_says("x\n{\"a\":\"}\\\"\"}\n::debug::done\n", "follows it on line 3");
  check_every_reader_says("{}\n{}\n", "follows it on line 2");
}

BOOST_AUTO_TEST_CASE(counts_the_skipped_lines_in_positions) {
  const std::string text = "one\ntwo\n{\n\"a\": ?}";
  BOOST_TEST(parse_plan(text).diagnostics[0].range.start.line == 4U);
  BOOST_TEST(parse_schemas(text).diagnostics()[0].range.start.line == 4U);
}

BOOST_AUTO_TEST_CASE(a_configuration_in_utf16_is_rejected_by_name) {
  for (const char* name : {"main.tf", "a.tfvars", "main.tf.json"}) {
    const Loaded loaded = load(utf16("a = 1\n", false), {.name = name});
    BOOST_TEST(!loaded);
    BOOST_TEST(loaded.diagnostics().size() <= 2U);
    BOOST_TEST(loaded.diagnostics().text().find("UTF-16") != std::string::npos, name);
    for (const bool is_big_endian : {false, true}) {
      const Loaded unmarked = load(utf16("{}\n", is_big_endian).substr(2), {.name = name});
      BOOST_TEST(!unmarked);
      BOOST_TEST(unmarked.diagnostics().text().find("UTF-16") != std::string::npos, name);
    }
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace json_saved_output_tests
