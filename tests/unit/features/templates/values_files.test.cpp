// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include "unit/features/templates/rendering.hpp"
#include <tfpp/structs.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace values_files_tests {

using namespace tfpp;
using namespace tfpp_test;

Object values_in(const std::string& name, const std::string& text) {
  const ScratchDirectory folder;
  folder.write({{name, text}});
  return load_value(folder.path() / name).as<Object>();
}

/// Returns the value of `var.v` as both calls write it into an argument, or the error.
std::string value_of(const std::string& declaration, const Object& values) {
  Document doc = template_of("variable \"v\" {\n" + declaration + "\n}\n" +
                             R"(resource "a_b" "c" { d = var.v })");
  try {
    std::string text = render_template(doc, values).find("a_b.c").get("d").json(Layout::compact);
    fill_variables(doc, values);
    // `fill_variables` applies no default, and may write an object as an expression.
    if (!doc.find("var.v") && !doc.find("a_b.c").get("d").is_expr())
      BOOST_TEST(doc.find("a_b.c").get("d").json(Layout::compact) == text);
    return text;
  } catch (const Error& error) {
    return error.what();
  }
}

BOOST_AUTO_TEST_SUITE(values_files)

BOOST_AUTO_TEST_CASE(numbers_of_json_and_tfvars_convert_as_in_terraform) {
  BOOST_TEST(value_of("type = string", values_in("a.json", R"({"v": 1.30})")) == R"("1.3")");
  BOOST_TEST(value_of("type = string", values_in("a.tfvars", "v = 1.30")) == R"("1.3")");
  BOOST_TEST(value_of("type = string", {{"v", number("1.30")}}) == R"("1.3")");
}

BOOST_AUTO_TEST_CASE(a_comment_key_is_skipped) {
  const Object values = values_in("a.json", R"({"//": "Prod.", "v": {"//": "Why.", "a": 1}})");
  BOOST_TEST(values.size() == 2U);
  BOOST_TEST(value_of("type = object({ a = number })", values) == R"({"a":1})");
}

#if TFPP_TEST_HAS_FUNCTIONS
std::string from_yaml(const std::string& declaration, const std::string& text) {
  return value_of(declaration, values_in("values.yaml", text));
}

BOOST_AUTO_TEST_CASE(yes_and_no_in_yaml_are_bools_where_a_variable_takes_one) {
  const auto from = [](const std::string& yaml) { return values_in("a.yaml", "v: " + yaml); };
  for (const char* declaration : {"type = bool", "default = true"}) {
    BOOST_TEST(value_of(declaration, from("no")) == "false");
    BOOST_TEST(value_of(declaration, from("On")) == "true");
  }
  BOOST_TEST(value_of("type = object({ a = list(bool), b = string })", from("{a: [off], b: no}")) ==
             R"({"a":[false],"b":"no"})");
  BOOST_TEST(value_of("default = true", from("'no'")) == R"("no")");
  BOOST_TEST(value_of("", from("no")) == R"("no")");
}

BOOST_AUTO_TEST_CASE(a_string_variable_gets_the_text_of_a_yaml_scalar) {
  for (const std::string word : {"1.30", "8.0", "1234e56", "1e999999999999", "-0"})
    BOOST_TEST(from_yaml("type = string", "v: " + word) == '"' + word + '"');
  // A template compares such a variable with "true".
  BOOST_TEST(from_yaml("type = string", "v: True") == R"("true")");
  BOOST_TEST(from_yaml("type = string", R"({"v": 1.30})") == R"("1.30")");
  BOOST_TEST(from_yaml("default = \"1.29\"", "v: 1.30") == R"("1.30")");
  BOOST_TEST(value_of("type = string",
                      values_in("a.yml", "v: 1.30\nw: 1").set("w", std::nullopt)) == R"("1.30")");
}

BOOST_AUTO_TEST_CASE(strings_inside_a_yaml_value_keep_their_text) {
  BOOST_TEST(from_yaml("type = list(string)", "v: [1.30, 1.3]") == R"(["1.30","1.3"])");
  BOOST_TEST(from_yaml("type = map(string)", "v: {a: 8.0}") == R"({"a":"8.0"})");
  BOOST_TEST(from_yaml("type = map(any)", "v: {a: 8.0, b: x}") == R"({"a":"8.0","b":"x"})");
  BOOST_TEST(from_yaml("type = tuple([string, bool])", "v: [8.0, True]") == R"(["8.0",true])");
  BOOST_TEST(from_yaml("type = list(object({ a = optional(string), n = number }))",
                       "v: [{a: 1.10, n: 2}]") == R"([{"a":"1.10","n":2}])");
}

BOOST_AUTO_TEST_CASE(a_number_variable_gets_the_number_of_a_yaml_scalar) {
  BOOST_TEST(from_yaml("type = number", "v: 1.5") == "1.5");
  BOOST_TEST(from_yaml("", "v: 1.5") == "1.5");
  BOOST_TEST(from_yaml("default = \"1\"", "v: 2") == "2");
}

BOOST_AUTO_TEST_CASE(a_key_that_only_holds_an_anchor_is_skipped) {
  for (const std::string key : {"x-base", "x-v", ".base", "_v", "defaults", "base"})
    BOOST_TEST(from_yaml("type = string", key + ": &b 1.30\nv: *b") == R"("1.30")");
  BOOST_TEST(from_yaml("type = string", "x-unused: &b [a]\nv: a") == R"("a")");
  BOOST_TEST(values_in("a.yaml", "x-base: &b a\nv: *b").size() == 1U);
}

BOOST_AUTO_TEST_CASE(any_other_unknown_key_is_an_error) {
  BOOST_TEST(from_yaml("", "x-base: a\nv: a") ==
             "cannot fill var.x-base: the document does not declare it");
  BOOST_TEST(from_yaml("default = 1", "vv: &a a\nw: *a") ==
             "cannot fill var.vv: the document does not declare it; did you mean \"v\"?\n"
             "cannot fill var.w: the document does not declare it");
}

BOOST_AUTO_TEST_CASE(a_file_of_comments_leaves_the_defaults) {
  BOOST_TEST(from_yaml("default = 1", "# v: 2\n") == "1");
  BOOST_TEST(value_of("default = 1", values_in("a.tfvars", "# v = 2\n")) == "1");
}
#endif

BOOST_AUTO_TEST_SUITE_END()

}  // namespace values_files_tests
