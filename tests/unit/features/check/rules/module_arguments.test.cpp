// SPDX-License-Identifier: BSL-1.0
#include "support/check_folder.hpp"
#include <tfpp/impl/features/check/rules/module_arguments.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace check_module_arguments_tests {

using namespace tfpp;
using tfpp_test::check_folder;
using tfpp_test::Findings;

/// A value on line 2 for a variable of a local module, and the expected error.
struct Case {
  std::string value;
  std::string variable;
  std::string summary;
};

/// A number given to a variable with this condition.
Case with_condition(const std::string& condition, std::string summary) {
  return {"3", R"({"validation": {"condition": ")" + condition + R"(", "error_message": "m"}})",
          std::move(summary)};
}

const std::string rejected = "main.tf.json:2 Invalid value for input variable";
const std::string failed = "main.tf.json:2 Invalid value for variable";
const std::string is_null = "main.tf.json:2 Required variable not set";

const std::vector<Case> cases = {
    {R"~("5")~", R"~({"type": "number"})~", ""},
    {R"~("y")~", R"~({"type": "number"})~", rejected},
    {R"~("${local.text}")~", R"~({"type": "number"})~", rejected},
    {R"~("${sensitive(\"y\")}")~", R"~({"type": "number"})~", rejected},
    {R"~("${var.list}")~", R"~({"type": "string"})~", rejected},
    {R"~("${var.text}")~", R"~({"type": "number"})~", ""},
    {R"~("${var.text}")~", R"~({"type": "list(string)"})~", rejected},
    {R"~("${var.any}")~", R"~({"type": "list(string)"})~", ""},
    {R"~(["a", ["b"]])~", R"~({"type": "list(any)"})~", rejected},
    {R"~(["a", ["b"]])~", "{}", ""},
    {R"~({"a": 1})~", R"~({"type": "object({a = number, b = string})"})~", rejected},
    {R"~({"a": 1})~", R"~({"type": "object({a = number, b = optional(string, \"z\")})"})~", ""},
    {R"~({"a": [1]})~", R"~({"type": "object({a = string, b = optional(string)})"})~", rejected},
    {"null", R"~({"type": "number"})~", ""},
    {"null", R"~({"type": "number", "nullable": false})~", is_null},
    {R"~("${null}")~", R"~({"nullable": false})~", is_null},
    {"null", R"~({"type": "number", "nullable": false, "default": 1})~", ""},
    {R"~("${1 + []}")~", R"~({"type": "string"})~", "main.tf.json:2 Invalid operand"},
    with_condition("${var.x > 2}", ""),
    with_condition("${var.x > 3}", failed),
    with_condition("${alltrue([for v in [var.x] : v > 3])}", failed),
    with_condition("${contains([1, 2], var.x)}", failed),
    with_condition("${var.x > var.other}", ""),
    with_condition("${var.x + local.one > 5}", failed),
    with_condition("${length(var.x) > 3}", "c/main.tf.json:1 Error in function call"),
    with_condition("${var.x}", "c/main.tf.json:1 Invalid variable validation result"),
    {R"~({"a": 1})~",
     R"~({"type": "object({a = number, b = optional(number, 5)})",
         "validation": {"condition": "${var.x.b > 5}", "error_message": "m"}})~",
     failed},
};

Findings found_in(const std::string& arguments, const std::string& variable) {
  const std::string declared = R"~({"variable": {"any": {}, "text": {"type": "string"},
        "list": {"type": "list(string)"}}, "locals": {"text": "y"},)~";
  return check_folder(
      {{"main.tf.json", declared + "\"module\": {\"m\": {\"source\": \"./c\"" + arguments + "}}}"},
       {"c/main.tf.json", R"({"locals": {"one": 1}, "variable": {"other": {"default": 1}, "x": )" +
                              variable + "}}"}});
}

BOOST_AUTO_TEST_SUITE(check_module_arguments)

BOOST_AUTO_TEST_CASE(values_fit_the_variables_of_local_modules) {
  for (const Case& one : cases) {
    Findings expected;
    if (!one.summary.empty()) expected = {one.summary};
    // The call starts on line 2 of the file.
    BOOST_TEST(found_in(", \"x\": " + one.value, one.variable) == expected,
               one.value << " for " << one.variable);
  }
}

BOOST_AUTO_TEST_CASE(checks_arguments_in_the_escape_block) {
  BOOST_TEST(found_in(R"(, "_": {"x": "y"})", R"({"type": "number"})") == Findings{rejected});
}

BOOST_AUTO_TEST_CASE(checks_calls_without_instances) {
  BOOST_TEST(found_in(R"(, "count": 0, "x": "y")", R"({"type": "number"})") == Findings{rejected});
}

BOOST_AUTO_TEST_CASE(validates_the_defaults_of_omitted_arguments) {
  const std::string variable =
      R"({"default": 1, "validation": {"condition": "${var.x > 5}", "error_message": "m"}})";
  BOOST_TEST(found_in("", variable) == Findings{failed});
  BOOST_TEST(found_in(", \"x\": 6", variable) == Findings{});
}

BOOST_AUTO_TEST_CASE(messages_name_the_variable_and_show_the_message_of_the_validation) {
  const auto detail = [](const std::string& value) {
    const Diagnostics found = tfpp_test::check_folder_fully(
        {{"main.tf.json", R"({"module": {"m": {"source": "./c", "x": )" + value + "}}}"},
         {"c/main.tf.json", R"({"variable": {"x": {"validation":
            {"condition": "${var.x > 5}", "error_message": "At least 6."}}}})"}});
    return found.empty() ? std::string() : found[0].detail;
  };
  BOOST_TEST(detail("1") == "The value fails a validation of var.x: At least 6.");
  BOOST_TEST(detail(R"("${sensitive(1)}")") == "The value fails a validation of var.x.");
}

BOOST_AUTO_TEST_CASE(a_whole_module_is_no_string_even_for_a_call_without_instances) {
  const auto fails = [](const std::string& repetition, const std::string& value) {
    return tfpp_test::check_folder_fully(
               {{"main.tf", "module m {\nsource = \"./m\"\n" + repetition +
                                "\n}\nlocals { m = module.m }\n"
                                "module n {\nsource = \"./n\"\ncount = 0\nid = " +
                                value + "\n}"},
                {"m/main.tf", "output o { value = [1] }"},
                {"n/main.tf", "variable id { type = string }"}})
        .has_errors();
  };
  for (const char* wrong : {"module.m", "local.m", "local.m.nope", "upper(module.m)"})
    BOOST_TEST(fails("", wrong), wrong);
  BOOST_TEST(fails("count = 1", "module.m[0]"));
  BOOST_TEST(fails("for_each = {}", "module.m"));
  BOOST_TEST(fails("for_each = {}", "one(values(module.m)[*].nope)"));
  BOOST_TEST(!fails("for_each = {}", "one(values(module.m)[*].o)"));
  for (const char* fine : {"module.m.o", "local.m.o", "jsonencode(module.m)"})
    BOOST_TEST(!fails("", fine), fine);
}

BOOST_AUTO_TEST_CASE(a_value_without_a_type_does_not_fit_beside_a_list) {
  const auto fails = [](const std::string& value, const char* version = "1.15") {
    return tfpp_test::check_folder_fully(
               {{"main.tf",
                 "variable any { default = [\"a\"] }\nresource terraform_data d {}\n"
                 "resource a_b one {}\nresource a_b many { count = 1 }\n"
                 "module m { source = \"./m\" }\noutput o { value = tolist([" +
                     value + ", [\"b\"]]) }"},
                {"m/main.tf", "output o { value = [\"a\"] }"}},
               {.target = target(terraform, version)})
        .has_errors();
  };
  for (const char* wrong : {"var.any", "module.m.o", "a_b.many[0].list", "terraform_data.d.output",
                            "(var.any ? module.m.o : [])"})
    BOOST_TEST(fails(wrong), wrong);
  BOOST_TEST(!fails("a_b.one.list"));
  BOOST_TEST(fails("a_b.one.list", "1.11"));
  BOOST_TEST(!fails("[var.any]"));
  BOOST_TEST(fails("(var.any ? module.m : [])"));
  BOOST_TEST(fails("coalesce(module.m, [])"));
}

BOOST_AUTO_TEST_CASE(an_alias_that_every_call_passes_needs_no_declaration) {
  const auto fails = [](const std::string& second) {
    const std::string passed = "providers = { aws.y = aws.x }";
    return tfpp_test::check_folder_fully(
               {{"main.tf", "provider aws { alias = \"x\" }\nmodule a {\nsource = \"./m\"\n" +
                                passed + "\n}\nmodule b {\nsource = \"./m\"\n" + second + "\n}"},
                {"m/main.tf", "resource aws_vpc v { provider = aws.y }"}})
        .has_errors();
  };
  BOOST_TEST(!fails("providers = { aws.y = aws.x }"));
  BOOST_TEST(fails(""));
  BOOST_TEST(fails("providers = { aws.z = aws.x }"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_module_arguments_tests
