// SPDX-License-Identifier: BSL-1.0
#include "support/checked.hpp"
#include <tfpp/impl/features/check/rules/providers.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_providers_tests {

using namespace tfpp_test;

std::string required(const std::string& entry) {
  return R"({"terraform": {"required_providers": {"x": {)" + entry + "}}}}";
}
/// Returns a file with a resource that uses `provider`, followed by `more`.
std::string with_provider(const std::string& provider, const std::string& more = "") {
  return R"({"resource": {"terraform_data": {"a": {"provider": ")" + provider + R"("}}})" + more +
         "}";
}

BOOST_AUTO_TEST_SUITE(providers)

BOOST_AUTO_TEST_CASE(a_source_must_be_valid) {
  BOOST_TEST(broken_rules(required(R"("source": "hashicorp/aws")")) == "");
  BOOST_TEST(broken_rules(required(R"("source": "terraform.io/builtin/terraform")")) == "");
  BOOST_TEST(broken_rules(required(R"("source": "terraform.io/builtin/aws")")) ==
             "built-in-provider");
  BOOST_TEST(checked({{"main.tf.json", required(R"("source": "a/b/c/d")")}}) ==
             "main.tf.json:1:55 provider-source: Invalid provider source string\n");
}

BOOST_AUTO_TEST_CASE(a_configuration_alias_must_use_the_local_name_of_its_provider) {
  BOOST_TEST(broken_rules(required(R"("configuration_aliases": ["x.a", "x", "x.b"])")) == "");
  BOOST_TEST(broken_rules(required(R"("configuration_aliases": ["x[0]"])")) ==
             "invalid-configuration-alias");
  BOOST_TEST(
      checked({{"main.tf.json", required(R"("configuration_aliases": ["x.a", "y.b"])")}}) ==
      "main.tf.json:1:70 invalid-configuration-alias: Invalid configuration_aliases value\n");
}

BOOST_AUTO_TEST_CASE(a_referenced_alias_must_be_configured) {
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

BOOST_AUTO_TEST_CASE(a_repeated_call_is_reported_if_only_the_second_passes_providers) {
  BOOST_TEST(
      checked({{"main.tf.json", R"({"module": {"m": {}}, "module": {"m": {"providers": []}}})"}})
          .contains("duplicate-declaration"));
}

BOOST_AUTO_TEST_CASE(local_names_of_one_provider_share_its_configurations) {
  BOOST_TEST(
      broken_rules(with_provider("tf.west", R"(, "provider": {"terraform": {"alias": "west"}},
    "terraform": {"required_providers": {"tf": {"source": "terraform.io/builtin/terraform"}}})")) ==
      "");
}

/// Returns the severities of the findings for a provider configuration followed by `more`.
std::string severities(const std::string& provider, const std::string& more = "",
                       const Files& others = {}) {
  Files files = others;
  files["main.tf.json"] = R"({"provider": {"p": )" + provider + "}" + more + "}";
  const tfpp_test::ScratchDirectory folder;
  folder.write(files);
  std::string out;
  for (const tfpp::Diagnostic& one : tfpp::check(tfpp::load_directory(folder.path().string())))
    out += one.severity == tfpp::Severity::error ? "error " : "warning ";
  return out;
}

BOOST_AUTO_TEST_CASE(only_used_configurations_are_evaluated) {
  const std::string invalid = R"({"a": "${var.nope}"})";
  const std::string invalid_west = R"({"alias": "west", "a": "${var.nope}"})";
  const std::string used = R"(, "resource": {"p_r": {"a": {}}})";
  const std::string west = R"(, "resource": {"p_r": {"a": {"provider": "p.west"}}})";
  for (const std::string_view value :
       {"${nofunc(1)}", "${1 + []}", "${each.key}", "${p_r.nope.id}", "${self.x}", "${nope}"}) {
    BOOST_TEST_CONTEXT(value) {
      BOOST_TEST(severities(R"({"a": ")" + std::string(value) + R"("})") == "warning ");
    }
  }
  BOOST_TEST(severities(invalid) == "warning ");
  BOOST_TEST(severities(invalid_west) == "warning ");
  BOOST_TEST(severities(invalid, used) == "error ");
  BOOST_TEST(severities(invalid_west, used) == "warning ");
  BOOST_TEST(severities(invalid_west, west) == "error ");
  BOOST_TEST(severities(invalid, R"(, "data": {"p_d": {"a": {"backend": "local"}}})") == "error ");
  BOOST_TEST(
      severities(invalid, R"(, "check": {"c": {"assert": {"condition": "${path.module == \"\"}",
      "error_message": "x"}, "data": {"p_d": {"a": {"backend": "local"}}}}})") == "error ");
  // Meta-arguments are checked even in an unused configuration.
  BOOST_TEST(severities(R"({"depends_on": []})") == "error ");
  // A file in native syntax may use the configuration.
  BOOST_TEST(severities(R"({"a": "${nofunc(1)}"})", "", {{"a.tf", "resource p_r a {}"}}) ==
             "error ");
}

BOOST_AUTO_TEST_CASE(a_child_module_may_use_a_configuration) {
  const std::string invalid = R"({"a": "${var.nope}"})";
  const std::string invalid_west = R"({"alias": "west", "a": "${var.nope}"})";
  const Files user = {{"c/main.tf.json", R"({"resource": {"p_r": {"a": {}}}})"}};
  const Files idle = {{"c/main.tf.json", R"({"output": {"o": {"value": 1}}})"}};
  const std::string call = R"(, "module": {"m": {"source": "./c"}})";
  const std::string far = R"(, "module": {"m": {"source": "a/b/c"}})";
  const std::string passing =
      R"(, "module": {"m": {"source": "./c", "providers": {"p": "p.west"}}})";
  BOOST_TEST(severities(invalid, call, user) == "error ");
  BOOST_TEST(severities(invalid, call, idle) == "warning ");
  BOOST_TEST(severities(invalid_west, call, user) == "warning ");
  BOOST_TEST(severities(invalid, far) == "error ");
  // Terraform warns if the child does not declare the provider that it is passed.
  BOOST_TEST(severities(invalid_west, passing, user) == "error warning ");
  BOOST_TEST(severities(invalid_west, passing, idle) == "warning warning ");
}

BOOST_AUTO_TEST_CASE(warns_about_two_names_for_one_provider) {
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
  // A resource type also implies a local name.
  const std::string tf = R"("tf": {"source": "terraform.io/builtin/terraform"})";
  BOOST_TEST(of(tf, R"(, "resource": {"terraform_data": {"a": {}, "b": {}}})") == twice);
  BOOST_TEST(of(tf, R"(, "resource": {"terraform_data": {"a": {"provider": "tf"}}})") == "");
  BOOST_TEST(severities("{}", R"(, "terraform": {"required_providers": {"a": {"source": "aws"},
                                                                         "aws": {}}})") ==
             "warning ");
}

BOOST_AUTO_TEST_CASE(the_calling_module_may_pass_a_configuration) {
  BOOST_TEST(broken_rules(with_provider("x.a", R"(, "terraform": {"required_providers":
    {"x": {"source": "a/b", "configuration_aliases": ["x.a"]}}})")) == "");
}

BOOST_AUTO_TEST_CASE(an_override_replaces_the_provider_of_a_resource) {
  BOOST_TEST(checked({{"main.tf.json", with_provider("terraform.x")},
                      {"override.tf.json", with_provider("terraform")}}) == "");
}

BOOST_AUTO_TEST_CASE(a_native_file_may_declare_a_configuration) {
  BOOST_TEST(checked({{"main.tf.json", with_provider("terraform.x")},
                      {"a.tf", "provider terraform { alias = \"x\" }"}})
                 .find("undeclared-provider-configuration") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(checks_the_providers_of_data_sources_imports_and_checks) {
  BOOST_TEST(broken_rules(R"({"data": {"terraform_remote_state": {"r":
    {"backend": "local", "provider": "terraform.x"}}}})") == "undeclared-provider-configuration");
  BOOST_TEST(broken_rules(R"({"import": {"to": "t.a", "id": "x", "provider": "t.x"}})") ==
             "undeclared-provider-configuration");
  BOOST_TEST(broken_rules(R"({"check": {"c": {
    "data": {"terraform_remote_state": {"r": {"backend": "local", "provider": "terraform.x"}}},
    "assert": {"condition": "${data.terraform_remote_state.r.backend != \"\"}",
               "error_message": "m"}}}})") == "undeclared-provider-configuration");
}

BOOST_AUTO_TEST_CASE(a_type_prefix_must_be_a_valid_provider_name) {
  const auto rules = [](const std::string& type, const std::string& items = "") {
    return broken_rules(R"({"resource": {")" + type + R"(": {"a": {)" + items + "}}}}");
  };
  for (const std::string type : {"a_b", "A_b", "é_b", "a"}) BOOST_TEST(rules(type) == "", type);
  for (const std::string type : {"_x", "x-_y", "a--b_c"})
    BOOST_TEST(rules(type) == "implied-provider", type);
  BOOST_TEST(rules("_x", R"("provider": "p")") == "");
  BOOST_TEST(checked({{"main.tf.json", "{\"data\": {\"_x\":\n{\"a\":\n{}}}}"}}) ==
             "main.tf.json:3:1 implied-provider: Invalid provider local name\n");
}

BOOST_AUTO_TEST_CASE(provider_constraints_have_a_stricter_syntax) {
  const auto required = [](const std::string& constraint) {
    return R"({"terraform":{"required_providers":{"a":{"version":")" + constraint + "\"}}}}";
  };
  for (const char* invalid : {"1a", "v1.0", "1, 1.2.3.4", "1.0.0beta", ">=  1", "1.0.0-a~b",
                              ">=\\t1", "99999999999999999999"})
    BOOST_TEST(broken_rules(required(invalid)) == "invalid-version-constraint", invalid);
  for (const char* valid : {"1.0-beta", "1+b", ">=1", " 1 , ~> 2", "01.2", "1.0.0-a.b.c"})
    BOOST_TEST(broken_rules(required(valid)) == "", valid);
  BOOST_TEST(
      broken_rules(R"({"provider":{"a":{"version":"1a"}}})").find("invalid-version-constraint") !=
      std::string::npos);
  BOOST_TEST(broken_rules(R"({"terraform":{"required_version":-1}})") ==
             "invalid-version-constraint");
  BOOST_TEST(checked({{"main.tf.json", required("v1")}, {"override.tf.json", required("1")}}) ==
             "");
}

BOOST_AUTO_TEST_CASE(resolves_each_of_many_provider_aliases) {
  std::string text = R"({"provider": {"terraform": [)";
  for (int i = 0; i < 100; ++i)
    text += (i == 0 ? "" : ",") + std::string(R"({"alias": "a)") + std::to_string(i) + R"("})";
  text += R"(]}, "resource": {"terraform_data": {)";
  for (int i = 0; i < 100; ++i)
    text += (i == 0 ? "" : ",") + std::string("\"r") + std::to_string(i) +
            R"(": {"provider": "terraform.a)" + std::to_string(i) + "\"}";
  BOOST_TEST(broken_rules(text + "}}}") == "");
}

BOOST_AUTO_TEST_CASE(an_overridden_built_in_provider_need_not_exist) {
  const auto built_in = [](const std::string& type) {
    return R"({"terraform":{"required_providers":{"t":{"source":"terraform.io/builtin/)" + type +
           "\"}}}}";
  };
  BOOST_TEST(checked({{"main.tf.json", built_in("x")},
                      {"override.tf.json", built_in("terraform")}}) == "");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_providers_tests
