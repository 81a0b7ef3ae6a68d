// SPDX-License-Identifier: BSL-1.0
// No diagnostic shows a sensitive value.
#include "support/scratch_directory.hpp"
#include <tfpp/check.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_secrets_tests {

using tfpp_test::Files;

tfpp::Diagnostics found(const Files& files) {
  const tfpp_test::ScratchDirectory folder;
  folder.write(files);
  return tfpp::check(tfpp::load_directory(folder.path().string()));
}

void expect_discreet_error(const Files& files) {
  const tfpp::Diagnostics diagnostics = found(files);
  BOOST_TEST(diagnostics.has_errors(), files.begin()->second);
  const std::string shown = diagnostics.text() + diagnostics.json();
  BOOST_TEST(shown.find("hunter2") == std::string::npos, shown);
}

std::string variable(const std::string& body, const std::string& flag = "sensitive") {
  return "variable \"v\" {\n" + flag + " = true\n" + body + "\n}\n";
}
std::string validation(const std::string& condition, const std::string& message = "Wrong.") {
  return "validation {\n condition = " + condition + "\n error_message = \"" + message + "\"\n}";
}

BOOST_AUTO_TEST_SUITE(check_secrets)

BOOST_AUTO_TEST_CASE(a_validation_does_not_show_the_value_that_it_rejects) {
  for (const std::string& body :
       {validation("length(var.v) > 9", "Not ${var.v}."), validation("{ a = true }[var.v]"),
        validation("{ for x in [1, 2] : var.v => x } != {}"),
        validation("tomap({ (var.v) = [], b = 1 }) != null"), std::string("type = number")}) {
    for (const std::string flag : {"sensitive", "ephemeral"}) {
      expect_discreet_error(
          {{"main.tf", variable(body, flag)}, {"terraform.tfvars", "v = \"hunter2\""}});
      expect_discreet_error(
          {{"m/main.tf", variable(body, flag)},
           {"main.tf", "module \"m\" {\n source = \"./m\"\n v = \"hunter2\"\n}"}});
    }
  }
}

BOOST_AUTO_TEST_CASE(a_type_error_does_not_show_the_keys_of_a_secret) {
  for (const std::string value : {"{ hunter2 = \"x\" }", "{ hunter2 = [] }"}) {
    expect_discreet_error({{"main.tf", variable("type = map(number)\ndefault = " + value)}});
    expect_discreet_error(
        {{"main.tf", variable("type = map(number)")}, {"a.auto.tfvars", "v = " + value}});
  }
}

BOOST_AUTO_TEST_CASE(no_line_of_a_variables_file_is_shown_next_to_a_secret) {
  expect_discreet_error({{"main.tf", variable("") + "variable \"n\" { type = number }"},
                         {"terraform.tfvars.json", R"({"v": "hunter2", "n": "x", "w": 1})"}});
  expect_discreet_error({{"main.tf", variable("")}, {"terraform.tfvars", "v = \"hunter2"}});
}

BOOST_AUTO_TEST_CASE(an_expression_does_not_show_the_parts_of_a_sensitive_value) {
  for (const std::string use : {"{ a = 1 }[local.s[0]]", "[for k in local.s : { a = 1 }[k]]",
                                "{ for k in local.s : k => 1 }", "[for k in local.s : file(k)]",
                                "true ? { (local.s[0]) = [] } : { b = 1, c = {} }"}) {
    expect_discreet_error(
        {{"main.tf", "locals {\n s = sensitive([\"hunter2\", \"hunter2\"])\n a = " + use + "\n}"}});
  }
}

BOOST_AUTO_TEST_CASE(a_message_without_the_secret_is_still_shown) {
  const tfpp::Diagnostics diagnostics =
      found({{"main.tf", variable(validation("length(var.v) > 9", "Too short."))},
             {"terraform.tfvars", "v = \"hunter2\""}});
  BOOST_REQUIRE(diagnostics.size() == 1U);
  BOOST_TEST(diagnostics[0].detail.ends_with("Too short."));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_secrets_tests
