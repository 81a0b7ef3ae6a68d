// SPDX-License-Identifier: BSL-1.0
#include "support/check_folder.hpp"
#include "support/written.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_ignored_inputs_tests {

using tfpp_test::says;

const std::string variable = R"(variable "b" {
  type = map(object({ name = string, rules = optional(list(object({ days = optional(number) }))) }))
})";

std::string findings(const tfpp_test::Files& files, bool lint = true) {
  std::string out;
  for (const tfpp::Diagnostic& one : tfpp_test::check_folder_fully(files, {.lint = lint}))
    if (one.rule == "ignored-attribute" && one.severity == tfpp::Severity::warning)
      out += one.text();
  return out;
}

std::string in_call(const std::string& value, const std::string& more = "", bool lint = true) {
  return findings({{"m/main.tf", variable},
                   {"main.tf", "module m {\nsource = \"./m\"\nb = " + value + "\n}\n" + more}},
                  lint);
}

BOOST_AUTO_TEST_SUITE(check_ignored_inputs)

BOOST_AUTO_TEST_CASE(a_written_attribute_that_the_type_lacks_is_reported_by_lint) {
  const std::string slip = "{ a = { name = terraform.workspace, rules = [{\ndyas = 1 }] } }";
  BOOST_TEST(says(in_call(slip), {"main.tf:4", "no attribute \"dyas\"", "mean \"days\"?"}));
  BOOST_TEST(in_call(slip, "", false) == "");
  BOOST_TEST(says(in_call("{ a = { name = 1, other = 1 } }"), {"no attribute \"other\""}));
  BOOST_TEST(in_call("{ any = { name = 1, rules = [{ days = 1 }, {}] } }") == "");
}

BOOST_AUTO_TEST_CASE(json_and_variable_files_are_covered) {
  const std::string value = R"("b": {"a": {"name": "n", "rule": []}})";
  BOOST_TEST(
      says(findings({{"m/main.tf", variable},
                     {"main.tf.json", R"({"module": {"m": {"source": "./m", )" + value + "}}}"}}),
           {"mean \"rules\"?"}));
  BOOST_TEST(says(findings({{"main.tf", variable}, {"terraform.tfvars.json", '{' + value + '}'}}),
                  {"terraform.tfvars.json:1", "mean \"rules\"?"}));
  BOOST_TEST(
      says(findings({{"main.tf", variable}, {"a.auto.tfvars", "b = { a = { name = 1, x = 1 } }"}}),
           {"a.auto.tfvars:1", "\"x\""}));
}

BOOST_AUTO_TEST_CASE(a_larger_object_from_elsewhere_is_reported_only_for_a_slip) {
  BOOST_TEST(in_call("{ a = local.o }", "locals { o = { name = 1, size = 2 } }") == "");
  BOOST_TEST(says(in_call("local.o", "locals { o = { a = { name = 1, ruels = [] } } }"),
                  {"main.tf:3", "mean \"rules\"?"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_ignored_inputs_tests
