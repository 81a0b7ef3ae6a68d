// SPDX-License-Identifier: BSL-1.0
#include "support/checked.hpp"
#include <tfpp/check/rules/providers.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_providers_tests {

using namespace tfpp_test;

std::string required(const std::string& entry) {
  return R"({"terraform": {"required_providers": {"x": {)" + entry + "}}}}";
}
/// A resource with that provider, and what else the file holds.
std::string with_provider(const std::string& provider, const std::string& more = "") {
  return R"({"resource": {"terraform_data": {"a": {"provider": ")" + provider + R"("}}})" + more +
         "}";
}

BOOST_AUTO_TEST_SUITE(providers)

BOOST_AUTO_TEST_CASE(come_from_somewhere) {
  BOOST_TEST(broken_rules(required(R"("source": "hashicorp/aws")")) == "");
  BOOST_TEST(broken_rules(required(R"("source": "terraform.io/builtin/terraform")")) == "");
  BOOST_TEST(broken_rules(required(R"("source": "terraform.io/builtin/aws")")) ==
             "built-in-provider");
  BOOST_TEST(checked({{"main.tf.json", required(R"("source": "a/b/c/d")")}}) ==
             "main.tf.json:1:55 provider-source: Invalid provider source string\n");
}

BOOST_AUTO_TEST_CASE(are_passed_under_their_own_name) {
  BOOST_TEST(broken_rules(required(R"("configuration_aliases": ["x.a", "x", "x.b"])")) == "");
  BOOST_TEST(broken_rules(required(R"("configuration_aliases": ["x[0]"])")) ==
             "invalid-configuration-alias");
  BOOST_TEST(
      checked({{"main.tf.json", required(R"("configuration_aliases": ["x.a", "y.b"])")}}) ==
      "main.tf.json:1:70 invalid-configuration-alias: Invalid configuration_aliases value\n");
}

BOOST_AUTO_TEST_CASE(are_configured_under_the_alias_that_is_used) {
  const std::string west = R"(, "provider": {"terraform": {"alias": "west"}})";
  BOOST_TEST(broken_rules(with_provider("terraform.west", west)) == "");
  BOOST_TEST(broken_rules(with_provider("terraform", west)) == "");
  BOOST_TEST(broken_rules(with_provider("other", west)) == "");
  const std::string text = with_provider("terraform.wets", west);
  BOOST_TEST(broken_rules(text) == "undeclared-provider-configuration");
  BOOST_TEST(details(text).find("Did you mean \"terraform.west\"?") != std::string::npos);
  BOOST_TEST(checked({{"main.tf.json", text}}) ==
             "main.tf.json:1:52 undeclared-provider-configuration: "
             "Provider configuration not present\n");
}

BOOST_AUTO_TEST_CASE(are_the_same_under_each_local_name) {
  BOOST_TEST(
      broken_rules(with_provider("tf.west", R"(, "provider": {"terraform": {"alias": "west"}},
    "terraform": {"required_providers": {"tf": {"source": "terraform.io/builtin/terraform"}}})")) ==
      "");
}

/// The severities of what is wrong with a configuration of a provider, with more in the module.
std::string severities(const std::string& provider, const std::string& more = "",
                       const Files& others = {}) {
  Files files = others;
  files["main.tf.json"] = R"({"provider": {"terraform": )" + provider + "}" + more + "}";
  const tfpp_test::TemporaryDirectory folder;
  folder.write(files);
  std::string out;
  for (const tfpp::Diagnostic& one : tfpp::check(tfpp::load_directory(folder.path().string())))
    out += one.severity == tfpp::Severity::error ? "error " : "warning ";
  return out;
}

BOOST_AUTO_TEST_CASE(are_evaluated_only_if_something_uses_them) {
  const std::string faulty = R"({"a": "${var.nope}"})";
  const std::string faulty_west = R"({"alias": "west", "a": "${var.nope}"})";
  const std::string used = R"(, "resource": {"terraform_data": {"a": {}}})";
  const std::string west =
      R"(, "resource": {"terraform_data": {"a": {"provider": "terraform.west"}}})";
  for (const std::string_view value : {"${nofunc(1)}", "${1 + []}", "${each.key}",
                                       "${terraform_data.nope.id}", "${self.x}", "${nope}"}) {
    BOOST_TEST_CONTEXT(value) {
      BOOST_TEST(severities(R"({"a": ")" + std::string(value) + R"("})") == "warning ");
    }
  }
  BOOST_TEST(severities(faulty) == "warning ");
  BOOST_TEST(severities(faulty_west) == "warning ");
  BOOST_TEST(severities(faulty, used) == "error ");
  BOOST_TEST(severities(faulty_west, used) == "warning ");
  BOOST_TEST(severities(faulty_west, west) == "error ");
  BOOST_TEST(
      severities(faulty, R"(, "data": {"terraform_remote_state": {"a": {"backend": "local"}}})") ==
      "error ");
  BOOST_TEST(
      severities(faulty, R"(, "check": {"c": {"assert": {"condition": "${path.module == \"\"}",
      "error_message": "x"}, "data": {"terraform_remote_state": {"a": {"backend": "local"}}}}})") ==
      "error ");
  // What is not evaluated is held to other rules.
  BOOST_TEST(severities(R"({"depends_on": []})") == "error ");
  // Files that are not read may use it.
  BOOST_TEST(severities(R"({"a": "${nofunc(1)}"})", "", {{"a.tf", ""}}) == "warning error ");
}

BOOST_AUTO_TEST_CASE(may_be_used_by_modules_that_are_called) {
  const std::string faulty = R"({"a": "${var.nope}"})";
  const std::string faulty_west = R"({"alias": "west", "a": "${var.nope}"})";
  const Files user = {{"c/main.tf.json", R"({"resource": {"terraform_data": {"a": {}}}})"}};
  const Files idle = {{"c/main.tf.json", R"({"output": {"o": {"value": 1}}})"}};
  const std::string call = R"(, "module": {"m": {"source": "./c"}})";
  const std::string far = R"(, "module": {"m": {"source": "a/b/c"}})";
  const std::string passing =
      R"(, "module": {"m": {"source": "./c", "providers": {"terraform": "terraform.west"}}})";
  BOOST_TEST(severities(faulty, call, user) == "error ");
  BOOST_TEST(severities(faulty, call, idle) == "warning ");
  BOOST_TEST(severities(faulty_west, call, user) == "warning ");
  BOOST_TEST(severities(faulty, far) == "error ");
  // Terraform warns of what is passed without a requirement.
  BOOST_TEST(severities(faulty_west, passing, user) == "error warning ");
  BOOST_TEST(severities(faulty_west, passing, idle) == "warning warning ");
}

BOOST_AUTO_TEST_CASE(with_two_names_are_warned_of) {
  const auto of = [](const std::string& entries, const std::string& more = "") {
    return broken_rules(R"({"terraform": {"required_providers": {)" + entries + "}}" + more + "}");
  };
  const std::string twice = "duplicate-required-provider";
  BOOST_TEST(of(R"("a": {"source": "hashicorp/aws"}, "b": {"source": "hashicorp/aws"})") == twice);
  BOOST_TEST(
      of(R"("a": {"source": "aws"}, "b": {"source": "registry.terraform.io/Hashicorp/AWS"})") ==
      twice);
  BOOST_TEST(of(R"("a": {"source": "aws"}, "aws": {})") == twice);
  BOOST_TEST(of(R"("a": {"source": "aws"}, "aws": ">= 1")") == twice);
  BOOST_TEST(of(R"("a": {"source": "aws"}, "b": {"source": "aws"}, "c": {"source": "aws"})") ==
             twice + " " + twice);
  BOOST_TEST(of(R"("a": {"source": "aws"}, "b": {"source": "acme/aws"})") == "");
  // Resources use a name, too.
  const std::string tf = R"("tf": {"source": "terraform.io/builtin/terraform"})";
  BOOST_TEST(of(tf, R"(, "resource": {"terraform_data": {"a": {}, "b": {}}})") == twice);
  BOOST_TEST(of(tf, R"(, "resource": {"terraform_data": {"a": {"provider": "tf"}}})") == "");
  BOOST_TEST(severities("{}", R"(, "terraform": {"required_providers": {"a": {"source": "aws"},
                                                                         "aws": {}}})") ==
             "warning ");
}

BOOST_AUTO_TEST_CASE(may_be_passed_by_the_calling_module) {
  BOOST_TEST(broken_rules(with_provider("x.a", R"(, "terraform": {"required_providers":
    {"x": {"source": "a/b", "configuration_aliases": ["x.a"]}}})")) == "");
}

BOOST_AUTO_TEST_CASE(of_overridden_resources_are_those_of_the_override) {
  BOOST_TEST(checked({{"main.tf.json", with_provider("terraform.x")},
                      {"override.tf.json", with_provider("terraform")}}) == "");
}

BOOST_AUTO_TEST_CASE(of_files_that_are_not_read_may_be_configured) {
  BOOST_TEST(checked({{"main.tf.json", with_provider("terraform.x")}, {"a.tf", ""}})
                 .find("undeclared-provider-configuration") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(of_data_sources_imports_and_checks_are_configured_too) {
  BOOST_TEST(broken_rules(R"({"data": {"terraform_remote_state": {"r":
    {"backend": "local", "provider": "terraform.x"}}}})") == "undeclared-provider-configuration");
  BOOST_TEST(broken_rules(R"({"import": {"to": "t.a", "id": "x", "provider": "t.x"}})") ==
             "undeclared-provider-configuration");
  BOOST_TEST(broken_rules(R"({"check": {"c": {
    "data": {"terraform_remote_state": {"r": {"backend": "local", "provider": "terraform.x"}}},
    "assert": {"condition": "${data.terraform_remote_state.r.backend != \"\"}",
               "error_message": "m"}}}})") == "undeclared-provider-configuration");
}

BOOST_AUTO_TEST_CASE(have_names_that_types_can_begin_with) {
  const auto rules = [](const std::string& type, const std::string& items = "") {
    return broken_rules(R"({"resource": {")" + type + R"(": {"a": {)" + items + "}}}}");
  };
  for (const std::string type : {"a_b", "A_b", "é_b", "a"}) BOOST_TEST(rules(type) == "", type);
  for (const std::string type : {"_x", "x-_y", "a--b_c"})
    BOOST_TEST(rules(type) == "implied-provider", type);
  BOOST_TEST(rules("_x", R"("provider": "terraform")") == "");
  BOOST_TEST(checked({{"main.tf.json", "{\"data\": {\"_x\":\n{\"a\":\n{}}}}"}}) ==
             "main.tf.json:3:1 implied-provider: Invalid provider local name\n");
}

BOOST_AUTO_TEST_CASE(are_found_among_many_in_linear_time) {
  std::string text = R"({"provider": {"terraform": [)";
  for (int i = 0; i < 5000; ++i)
    text += (i == 0 ? "" : ",") + std::string(R"({"alias": "a)") + std::to_string(i) + R"("})";
  text += R"(]}, "resource": {"terraform_data": {)";
  for (int i = 0; i < 5000; ++i)
    text += (i == 0 ? "" : ",") + std::string("\"r") + std::to_string(i) +
            R"(": {"provider": "terraform.a)" + std::to_string(i) + "\"}";
  BOOST_TEST(broken_rules(text + "}}}") == "");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_providers_tests
