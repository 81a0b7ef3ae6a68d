// SPDX-License-Identifier: BSL-1.0
// The errors of render_template, fill_variables and check show no secret.
#include "support/scratch_directory.hpp"
#include "unit/features/templates/rendering.hpp"
#include <tfpp/check.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace rendered_secrets_tests {

using namespace tfpp;
using namespace tfpp_test;

/// A variable, its value, and an expression that reads a string from it.
struct Input {
  std::string name;
  Value value;
  std::string use;
};

std::vector<Input> secrets() {
  return {
      {"db_password", "hunter2", "var.db_password"},
      {"db_password", "HUNTER2", "lower(var.db_password)"},
      {"v", Object{{"password", "hunter2"}}, "var.v.password"},
      {"v", Object{{"password", "hunter2"}}, "values(var.v)[0]"},
      {"v", "mysql://admin:hunter2@db", "var.v"},
      {"v", "mysql://admin:hunter2@db", "split(\":\", var.v)[2]"},
      {"v", "TOKEN=hunter2", "var.v"},
      {"v", "curl -u deploy:hunter2", "var.v"},
      {"v", "-----BEGIN PRIVATE KEY-----\nhunter2\n-----END PRIVATE KEY-----",
       "substr(var.v, 28, 7)"},
      {"v", List{"--token", "hunter2"}, "var.v[1]"},
      {"v", List{Object{{"name", "API_KEY"}, {"value", "hunter2"}}}, "var.v[0].value"},
      {"credentials", Object{{"a", "hunter2"}}, "var.credentials.a"},
      {"credentials", Object{{"hunter2", "a"}}, "[for k, v in var.credentials : k][0]"},
      {"token", "hunter2", "keys({ for x in [var.token] : x => 1 })[0]"},
      {"v", List{"TOKEN", "hunter2"}, "join(\"=\", var.v)"},
      {"v", "a", "\"${local.db_password}${var.v}\""},
  };
}

std::vector<Input> harmless() {
  const Object db{{"password", "hunter2"}, {"host", "visible"}};
  return {
      {"v", "visible", "var.v"},
      {"v", db, "var.v.host"},
      {"v", List{db}, "[for x in var.v : x.host if x.password != \"\"][0]"},
      {"v", Object{{"visible", db}}, "keys(var.v)[0]"},
  };
}

std::string variable(const Input& input, const std::string& body = "") {
  return "locals { db_password = \"hunter2\" }\nvariable \"" + input.name + "\" {\n" + body +
         "\n}\n";
}

std::string condition(const std::string& type, const Input& input) {
  return type + " {\n condition = var." + input.name + " == null\n error_message = \"Not ${" +
         input.use + "}.\"\n}";
}

std::string filled(const std::string& hcl, const Input& input) {
  Document doc = template_of(hcl);
  try {
    fill_variables(doc, {{input.name, input.value}});
  } catch (const Error& error) {
    return error.what();
  }
  return {};
}

/// Returns the details of the errors in a call of the module.
std::string checked(const std::string& hcl, const Input& input) {
  const ScratchDirectory folder;
  folder.write({{"m/main.tf", hcl},
                {"main.tf", "locals { given = " + to_native(input.value) +
                                " }\nmodule \"m\" {\n source = \"./m\"\n " + input.name +
                                " = local.given\n}"}});
  std::string details;
  for (const Diagnostic& diagnostic : check(load_directory(folder.path().string())))
    details += diagnostic.detail;
  return details;
}

/// Returns the errors of all three calls for templates that quote `input.use`.
std::vector<std::string> errors_for(const Input& input, bool only_results = false) {
  const std::string validated = variable(input, condition("validation", input));
  std::vector<std::string> templates{
      validated, variable(input) + "resource \"terraform_data\" \"a\" {\n lifecycle {\n" +
                     condition("precondition", input) + "\n}\n}"};
  for (const std::string& failure :
       {"{ a = 1 }[" + input.use + "]", "cidrhost(" + input.use + ", 1)",
        "parseint(" + input.use + ", 2)", "timeadd(" + input.use + ", \"1h\")"}) {
    if (only_results) break;
    templates.push_back(variable(input) + "locals { a = " + failure + " }");
    templates.push_back(variable(
        input, "validation {\n condition = " + failure + " == 1\n error_message = \"No.\"\n}"));
  }
  std::vector<std::string> errors{filled(validated, input)};
  for (const std::string& hcl : templates) {
    errors.push_back(rendered_hcl(hcl, {{input.name, input.value}}));
    BOOST_TEST(errors.back().find("cannot ") != std::string::npos, errors.back());
    errors.push_back(checked(hcl, input));
  }
  return errors;
}

bool has(const std::string& text, const std::string& part) { return text.contains(part); }

BOOST_AUTO_TEST_SUITE(rendered_secrets)

BOOST_AUTO_TEST_CASE(no_error_shows_a_secret) {
  for (const Input& input : secrets()) {
    for (const std::string& error : errors_for(input))
      BOOST_TEST((!error.empty() && !has(error, "hunter2")), input.use << ": " << error);
  }
}

BOOST_AUTO_TEST_CASE(no_error_shows_a_password_in_base64) {
  for (const std::string& error : errors_for({"v", "VE9LRU49aHVudGVyMg==", "var.v"}))
    BOOST_TEST(!has(error, "VE9L"), error);
}

BOOST_AUTO_TEST_CASE(an_error_shows_a_harmless_value_next_to_a_secret) {
  for (const Input& input : harmless()) {
    for (const std::string& error : errors_for(input, /*only_results=*/has(input.use, "password")))
      BOOST_TEST(has(error, "visible"), input.use << ": " << error);
  }
  const Input index{"v", "visible", ""};
  const std::string hcl =
      variable(index) + "locals {\n m = { a = { password = \"x\" } }\n a = local.m[var.v]\n}";
  BOOST_TEST(has(rendered_hcl(hcl, {{"v", "visible"}}), "\"visible\""));
  BOOST_TEST(has(checked(hcl, index), "\"visible\""));
}

BOOST_AUTO_TEST_CASE(an_iterator_does_not_show_a_secret) {
  const std::string hcl = R"(variable "v" {}
    resource "a_b" "c" {
      dynamic "d" {
        for_each = var.v
        content { e = cidrhost(d.value.password, 1) }
      }
    })";
  const std::string error = rendered_hcl(hcl, {{"v", List{Object{{"password", "hunter2"}}}}});
  BOOST_TEST((has(error, "(sensitive value)") && !has(error, "hunter2")), error);
}

BOOST_AUTO_TEST_CASE(a_type_error_hides_only_secret_keys) {
  const Object value{{"a_key", Object{{"password", "x"}}}};
  for (const std::string name : {"credentials", "v"}) {
    const Input input{name, value, ""};
    const std::string hcl = variable(input, "type = map(object({ password = number }))");
    const std::string with_default =
        variable(input, "type = map(object({ password = number }))\ndefault = " + to_native(value));
    for (const std::string& error :
         {rendered_hcl(hcl, {{name, value}}), filled(hcl, input), checked(hcl, input),
          rendered_hcl(with_default, Object{}), check(template_of(with_default))[0].detail})
      BOOST_TEST((has(error, "number") && has(error, "a_key") == (name == "v")), error);
  }
}

BOOST_AUTO_TEST_CASE(a_condition_is_not_quoted_if_a_password_is_written_in_it) {
  const std::string hcl = R"(variable "v" {
      validation {
        condition     = var.v == "mysql://admin:hunter2@db"
        error_message = "Invalid password: it must match."
      }
    })";
  BOOST_TEST(rendered_hcl(hcl, {{"v", "a"}}) ==
             "cannot fill var.v: a validation fails: Invalid password: it must match.");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace rendered_secrets_tests
