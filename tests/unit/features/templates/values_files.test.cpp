// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include "unit/features/templates/rendering.hpp"
#include <tfpp/structs.hpp>

#include <boost/test/unit_test.hpp>

#include <optional>
#include <string>
#include <vector>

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

BOOST_AUTO_TEST_CASE(a_cell_takes_the_type_of_its_variable_or_default) {
  const auto cell = [](const std::string& declaration, const std::string& text) {
    const auto rows = load_value_text("sep=;\nv\n" + text, "a.csv").as<std::vector<Object>>();
    return value_of(declaration, rows.at(0));
  };
  for (const char* declaration : {"type = number", "default = 1"}) {
    BOOST_TEST(cell(declaration, "0") == "0");
    BOOST_TEST(cell(declaration, " 007 ") == "7");
    BOOST_TEST(cell(declaration, "many").contains("expected a number"));
    BOOST_TEST(cell(declaration, "1,5").contains("decimal comma"));
    BOOST_TEST(cell(declaration, "1.234").contains("thousands"));
  }
  for (const char* declaration : {"type = bool", "default = true"}) {
    BOOST_TEST(cell(declaration, "FALSE") == "false");
    BOOST_TEST(cell(declaration, "yes") == "true");
  }
  for (const char* declaration : {"type = string", "default = \"a\"", "default = null", ""})
    BOOST_TEST(cell(declaration, "01.30") == R"("01.30")");
  BOOST_TEST(cell("type = string", "#N/A").contains("an error of the spreadsheet"));
  const auto table = load_value_text("n,s\n1,2\n", "a.csv").as<Value>();
  BOOST_TEST(value_of("default = [{ n = 0 }]", {{"v", table}}) == R"([{"n":1,"s":"2"}])");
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
  BOOST_TEST(from_yaml("default = \"1.29\"", "v: 1.31") == R"("1.31")");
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
}

BOOST_AUTO_TEST_CASE(a_key_that_only_holds_an_anchor_is_skipped) {
  for (const std::string key : {"x-base", "x-v", ".base", "_v", "defaults", "default"})
    BOOST_TEST(from_yaml("type = string", key + ": &b 1.30\nv: *b") == R"("1.30")");
  BOOST_TEST(from_yaml("type = string", "x-unused: &b [a]\nv: a") == R"("a")");
  BOOST_TEST(values_in("a.yaml", "x-base: &b a\nv: *b").size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_yaml_number_takes_the_type_of_the_default) {
  BOOST_TEST(from_yaml("default = { ratio = 0.5 }", "v: {ratio: 1.0}") == R"({"ratio":1.0})");
  BOOST_TEST(from_yaml("default = [{ a = 0.5 }]", "v: [{a: 1}, {a: 2_0}]") ==
             R"([{"a":1},{"a":20}])");
  BOOST_TEST(from_yaml("default = [{ v = \"1\" }]", "v: [{v: 1.30}]") == R"([{"v":"1.30"}])");
  BOOST_TEST(from_yaml("default = { on = true }", "v: {on: no}") == R"({"on":false})");
  BOOST_TEST(from_yaml("type = any\ndefault = { a = [0.5] }", "v: {a: [1, 2.0]}") ==
             R"({"a":[1,2.0]})");
  BOOST_TEST(from_yaml("type = object({ a = optional(any, 0.5) })", "v: {a: 2.0}") ==
             R"({"a":2.0})");
  BOOST_TEST(from_yaml(R"(default = [80, "http"])", "v: [443, 8080]") == "[443,8080]");
  BOOST_TEST(from_yaml("default = 0", "v: 1_000") == "1000");
  BOOST_TEST(from_yaml("default = 0", "v: 10.0.0.1") == R"("10.0.0.1")");
  BOOST_TEST(from_yaml("default = 0", "v: 0755").contains("may be octal"));
  BOOST_TEST(from_yaml("type = number", "v: 08") == "8");
  BOOST_TEST(from_yaml("default = { ratio = 0.5 }", "v: {version: 1.30}").contains("in quotes"));
  BOOST_TEST(from_yaml("default = 0", "v: {version: 1.30}").contains("in quotes"));
}

BOOST_AUTO_TEST_CASE(a_holder_that_names_a_variable_or_an_attribute_sets_it) {
  for (const std::string name : {"_x", "x-y", "defaults"}) {
    const Document model = Document().add(Variable(name).default_(0), Variable("x-z").default_(7),
                                          Output("o").value(List{var(name), var("x-z")}));
    const Object values = values_in("a.yaml", "x-base: &b 1\nlabel: a\n" + name + ": &a 5");
    const Document result = render_template(model, Object(values).set("label", std::nullopt));
    BOOST_TEST(to_native(result.at("output.o").at("value")) == "[5, 7]");
  }
  BOOST_TEST(from_yaml("type = object({ _a = number })", "v: {_a: &a 1, x-b: &b 2}") ==
             R"({"_a":1})");
  BOOST_TEST(from_yaml("type = map(number)", "v: {default: &a 1}") == R"({"default":1})");
  for (const char* declaration : {"type = map(number)", ""})
    BOOST_TEST(from_yaml(declaration, "v: {x-a: &a 1, b: *a}").contains("x-a has an anchor"));
}

BOOST_AUTO_TEST_CASE(a_key_without_a_value_takes_only_an_empty_default) {
  BOOST_TEST(from_yaml("default = {}", "v:") == "{}");
  BOOST_TEST(from_yaml("default = []", "v:") == "[]");
  BOOST_TEST(from_yaml("default = \"\"", "v:") == R"("")");
  for (const char* declaration : {"default = [1]", "default = 0", "default = false"})
    BOOST_TEST(from_yaml(declaration, "v:").contains("the key has no value"));
  const std::string open = R"(object({ allow = optional(list(string), ["all"]) }))";
  BOOST_TEST(from_yaml("type = " + open + "\ndefault = {}", "v:").contains("the key has no value"));
  BOOST_TEST(from_yaml("type = object({ n = optional(" + open + ", {}) })", "v:\n  n:")
                 .contains("the key has no value"));
  BOOST_TEST(from_yaml("type = map(" + open + ")\ndefault = {}", "v:") == "{}");
  const auto with_default = [](const std::string& fallback, const std::string& text) {
    return from_yaml("type = list(object({ allow = optional(list(string)" + fallback + ") }))",
                     "v:\n- allow:" + text);
  };
  BOOST_TEST(with_default(", [\"all\"]", "").contains("[0].allow: the key has no value"));
  BOOST_TEST(with_default(", [\"all\"]", " null") == R"([{"allow":["all"]}])");
  BOOST_TEST(with_default(", []", "") == R"([{"allow":[]}])");
  BOOST_TEST(with_default("", "") == R"([{"allow":null}])");
  BOOST_TEST(from_yaml("default = { a = 1 }", "v:\n  a:") == R"({"a":null})");
}

BOOST_AUTO_TEST_CASE(any_other_unknown_key_is_an_error) {
  BOOST_TEST(from_yaml("", "base: &b a\nv: *b") ==
             "cannot fill var.base: the document does not declare it");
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
