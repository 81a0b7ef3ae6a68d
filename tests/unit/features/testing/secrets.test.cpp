// SPDX-License-Identifier: BSL-1.0
#include "support/policies.hpp"
#include "support/written.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/testing.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace secrets_in_verdicts_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::plan_of;
using tfpp_test::says;

/// Returns what a document and its plan say about a wrong value at `path`.
std::vector<std::string> messages(const std::string& text, const char* path,
                                  const Matcher& wrong = "other") {
  return {all(load(text, {.name = "main.tf"}), resources(), with(path, wrong)).message(),
          all(plan_of(text), creates(), with(path, wrong)).message()};
}

BOOST_AUTO_TEST_SUITE(secrets_in_verdicts)

BOOST_AUTO_TEST_CASE(a_failed_guard_hides_what_a_diff_hides) {
  const char* const rows[][2] = {
      {R"(resource x_y r { password = "quince" })", "password"},
      {R"(resource azurerm_key_vault_secret r { value = "quince" })", "value"},
      {"resource x_y r {\ntype = \"SecureString\"\nvalue = \"${\"q\"}uince\"\n}", "value"},
      {R"(resource x_y r { v = { a = { DB_PASS = "quince" } } })", "v.a"},
      {R"(resource x_y r { v = jsonencode([{ value = "quince", name = "DB_PASSWORD" }]) })", "v"},
      {R"(resource x_y r { secret_string = jsonencode({ pin = "quince" }) })", "secret_string"},
      {R"(resource x_y r { business_units = [{ admin_password = "quince" }] })", "business_units"},
      {R"(resource x_y r { v = ["--client-secret", "quince"] })", "v[1]"},
      {"resource x_y r {\nb { token = \"quince\" }\n}", "b"},
      {"variable api_key { default = \"quince\" }\nresource x_y r { v = \"a${var.api_key}\" }",
       "v"},
      {"locals { pin = \"quince\" }\nresource x_y r {\npassword = \"a${local.pin}\"\nv = "
       "local.pin\n}",
       "v"}};
  for (const auto& [text, path] : rows) {
    for (const Matcher& wrong : {Matcher("other"), not_("quince"), json_text(List{})}) {
      for (const char* at : {path, ""})
        for (const std::string& message : messages(text, at, wrong))
          BOOST_TEST(message.find("quince") == std::string::npos, text << '\n' << message);
    }
  }
}

BOOST_AUTO_TEST_CASE(what_a_test_expects_of_a_secret_is_hidden) {
  for (const char* text : {R"(resource x_y r { password = "a" })", "resource x_y r {}"})
    for (const std::string& message : messages(text, "password", "quince"))
      BOOST_TEST(says(message, {"expected (sensitive)"}));
}

BOOST_AUTO_TEST_CASE(a_value_in_the_options_is_secret_if_its_variable_is) {
  const Plan plan = plan_of("variable db_password {}\nresource x_y r { v = var.db_password }",
                            {.variables = {{"db_password", "quince"}}});
  BOOST_TEST(says(creates(plan, "x_y", with("v", "other")).message(), {"found (sensitive)"}));
}

BOOST_AUTO_TEST_CASE(a_plan_of_terraform_hides_credentials_by_name) {
  const Plan plan =
      parse_plan(R"({"resource_changes": [{"address": "x_y.r", "type": "x_y", "change":
    {"actions": ["create"], "after": {"v": [{"name": "TOKEN", "value": "quince"}, {"pwd": 1234}]}}}]})");
  BOOST_TEST(says(creates(plan, "x_y", with("v", "other")).message(),
                  {R"([{"name":"TOKEN","value":(sensitive)},{"pwd":(sensitive)}])"}));
}

BOOST_AUTO_TEST_CASE(what_is_beside_a_secret_stays_visible) {
  for (const std::string& message : messages(
           R"(resource x_y r { v = { user = "admin", password = "quince", has_token = true } })",
           "v", nullptr))
    BOOST_TEST((says(message, {"\"admin\""}) && says(message, {"true"})), message);
  for (const std::string& message :
       messages(R"(resource x_y r { v = "tag: 2\npassword: quince\n" })", "v"))
    BOOST_TEST(says(message, {R"x("tag: 2\n(sensitive value)\n")x"}));
}

BOOST_AUTO_TEST_CASE(json_text_hides_only_the_secret_members) {
  const auto with_image = [](const char* image) {
    return with("v", json_text(elements(superset({{"image", image}}))));
  };
  for (const std::string secret :
       {R"("password": "quince")", R"("env": [{"name": "API_TOKEN", "value": "quince"}])",
        R"("repositoryCredentials": {"quince": "arn:quince"})", R"("url": "pg://app:quince@db")",
        R"("command": ["--token", "quince"])"}) {
    const std::string json = R"([{"image": "web:a", )" + secret + "}]";
    for (const std::string& value :
         {"jsonencode(" + json + ")", "<<E\n" + json + "\nE",
          R"(jsonencode([{image = "web:a", id = x_y.other.id, )" + secret + "}])"}) {
      const std::string text = "resource x_y other {}\nresource x_y r {\nv = " + value + "\n}";
      const Loaded doc = load(text, {.name = "main.tf"});
      const Plan plan = plan_of(text);
      for (const Verdict& verdict : {all(doc, resources("x_y.r"), with_image("web:b")),
                                     all(plan, creates("x_y.r"), with_image("web:b")),
                                     none(plan, creates("x_y.r"), with_image("web:a"))})
        BOOST_TEST(says(verdict.message(), {"v[0].image", "web:a"}), text << '\n' << verdict);
      for (const Matcher& wrong : {json_text("other"), json_text(elements(Object{}))}) {
        for (const Verdict& verdict : {all(doc, resources("x_y.r"), with("v", wrong)),
                                       all(plan, creates("x_y.r"), with("v", wrong))})
          BOOST_TEST(verdict.message().find("quince") == std::string::npos, verdict);
      }
    }
  }
}

BOOST_AUTO_TEST_CASE(json_text_hides_a_secret_member_that_the_matcher_repeats) {
  for (const std::string& message :
       messages(R"(resource x_y r { v = "{\"password\": \"quince\", \"a\": 1}" })", "v",
                json_text(superset({{"password", not_("quince")}}))))
    BOOST_TEST(message.find("quince") == std::string::npos, message);
}

BOOST_AUTO_TEST_CASE(json_text_shows_no_member_of_a_value_that_is_secret_as_a_whole) {
  for (const std::string value : {R"(jsonencode({ pin = "quince", password = "x" }))",
                                  R"("{\"pin\": \"quince\", \"password\": \"x\"}")"}) {
    const Matcher wrong = json_text(superset({{"pin", "other"}}));
    std::vector<std::string> found =
        messages("resource x_y r { secret_string = " + value + " }", "secret_string", wrong);
    const std::string copied =
        "locals { a = " + value + " }\nresource x_y r {\nsecret_string = local.a\nv = local.a\n}";
    found.push_back(all(plan_of(copied), creates(), with("v", wrong)).message());
    found.push_back(all(load(copied, {.name = "main.tf"}), locals(), with("", wrong)).message());
    for (const std::string& message : found) {
      BOOST_TEST(says(message, {"(sensitive)"}));
      BOOST_TEST(message.find("quince") == std::string::npos, message);
    }
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace secrets_in_verdicts_tests
