// SPDX-License-Identifier: BSL-1.0
#include "support/checked.hpp"
#include <tfpp/impl/features/check/rules/features.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace check_features_tests {

using namespace tfpp;
using namespace tfpp_test;

/// A configuration and the first versions that accept it.
struct Gate {
  const char* text;
  Target before;
  Target since;
};

std::string reported(const std::string& text, Target target) {
  std::string out;
  for (const tfpp::Diagnostic& one :
       tfpp::check(load(text, {.target = target}), {.target = target}))
    out += one.rule + ": " + one.summary + ": " + one.detail + "\n";
  return out;
}
std::string value(const std::string& expression) {
  return R"({"output":{"o":{"value":"${)" + expression + R"(}"}}})";
}

BOOST_AUTO_TEST_SUITE(check_features)

BOOST_AUTO_TEST_CASE(functions_depend_on_the_target_version) {
  const auto is_told = [](const char* call, Target target) {
    const std::string text = reported(value(call), target);
    BOOST_TEST((text.empty() || text.starts_with("newer-feature: Call to unknown function: ")),
               text);
    return !text.empty();
  };
  const Gate gates[] = {
      {"sum([1])", target(terraform, "0.12"), target(terraform, "0.13")},
      {"alltrue([])", target(terraform, "0.13"), target(terraform, "0.14")},
      {"one([])", target(terraform, "0.14"), target(terraform, "0.15")},
      {R"(startswith(\"a\", \"b\"))", target(terraform, "1.2"), target(terraform, "1.3")},
      {R"(strcontains(\"a\", \"b\"))", target(terraform, "1.4"), target(terraform, "1.5")},
      {"issensitive(1)", target(terraform, "1.7"), target(terraform, "1.8")},
      {R"(core::upper(\"a\"))", target(terraform, "1.7"), target(terraform, "1.8")},
      {R"(core::upper(\"a\"))", target(opentofu, "1.6"), target(opentofu, "1.7")},
      {"core::ephemeralasnull(1)", target(terraform, "1.9"), target(terraform, "1.10")},
      {"ephemeralasnull(1)", target(opentofu, "1.10"), target(opentofu, "1.11")},
      {"convert(1, string)", target(terraform, "1.14"), target(terraform, "1.15")},
      {R"(urldecode(\"a\"))", target(opentofu, "1.6"), target(opentofu, "1.7")},
      {R"(urldecode(\"a\"))", target(terraform, "1.15"), target(opentofu, "1.12")},
  };
  for (const Gate& gate : gates) {
    BOOST_TEST_CONTEXT(gate.text) {
      BOOST_TEST(is_told(gate.text, gate.before));
      if (std::string_view(gate.text).starts_with("convert"))
        continue;  // `string` is not a reference
      BOOST_TEST(!is_told(gate.text, gate.since));
    }
  }
  BOOST_TEST(reported(value(R"(upper(\"a\"))"), target(terraform, "0.12")) == "");
}

BOOST_AUTO_TEST_CASE(the_message_names_the_supporting_versions) {
  BOOST_TEST(reported(value(R"(strcontains(\"a\", \"b\"))"), target(terraform, "1.4")) ==
             "newer-feature: Call to unknown function: Terraform 1.4 does not support the function "
             "strcontains. It requires Terraform 1.5 or later, or any version of OpenTofu.\n");
  BOOST_TEST(reported(value(R"(urldecode(\"a\"))"), target(terraform, "1.11")) ==
             "newer-feature: Call to unknown function: Terraform 1.11 does not support the "
             "function urldecode. It requires OpenTofu 1.7 or later.\n");
}

BOOST_AUTO_TEST_CASE(references_types_and_values_depend_on_the_target_version) {
  const Gate gates[] = {
      {R"({"locals":{"o":"${terraform.applying}"}})", target(opentofu, "1.10"),
       target(opentofu, "1.11")},
      {R"j({"variable":{"v":{"type":"map(object({a = optional(string), b = optional(string)}))"}}})j",
       target(terraform, "1.2"), target(terraform, "1.3")},
      {R"({"resource":{"terraform_data":{"a":{}}}})", target(terraform, "1.3"),
       target(terraform, "1.4")},
      {R"({"resource":{"t":{"a":{}}},"variable":{"i":{}},"import":{"to":"t.a","id":"${var.i}"}})",
       target(terraform, "1.5"), target(terraform, "1.6")},
      {R"({"terraform":{"backend":{"local":{"path":"${path.module}/x"}}}})",
       target(terraform, "1.11"), target(opentofu, "1.8")},
  };
  for (const Gate& gate : gates) {
    BOOST_TEST_CONTEXT(gate.text) {
      const std::string before = reported(gate.text, gate.before);
      BOOST_TEST(before.starts_with("newer-feature: "), before);
      BOOST_TEST(before.find('\n') == before.size() - 1, before);
      BOOST_TEST(reported(gate.text, gate.since) == "");
      BOOST_TEST(broken_rules(gate.text) == "", "without a target all is known");
    }
  }
}

BOOST_AUTO_TEST_CASE(warns_about_an_expression_that_the_target_reads_literally) {
  const Target target_version = target(terraform, "1.11");
  const std::string text =
      R"({"terraform":{"backend":{"local":{"path":"${path.module}/x","workspace_dir":"$${x}"}}}})";
  const Diagnostics found = tfpp::check(load(text), {.target = target_version});
  BOOST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found[0].path == R"(backend["local"].path)");
  BOOST_TEST(!found.has_errors());
}

BOOST_AUTO_TEST_CASE(points_at_the_name_of_the_function) {
  const std::string text = "{\"locals\": {\"a\": \"${1 + sum([1])}\"}}";
  const Diagnostics found = tfpp::check(load(text), {.target = target(terraform, "0.12")});
  BOOST_REQUIRE(found.size() == 1U);
  BOOST_TEST(text.substr(found[0].range.start.offset,
                         found[0].range.end.offset - found[0].range.start.offset) == "sum");
}

BOOST_AUTO_TEST_CASE(reports_newer_blocks_and_arguments_with_their_versions) {
  const auto detail = [](const std::string& text, Target target) {
    const Diagnostics found = tfpp::check(load(text, {.target = target}), {.target = target});
    return found.empty() ? std::string() : found[0].rule + ": " + found[0].detail;
  };
  BOOST_TEST(detail(R"({"removed":{"from":"a.b"}})", target(terraform, "1.5")) ==
             "unknown-property: Terraform 1.5 does not support \"removed\" here. It requires "
             "Terraform 1.7 or later, or OpenTofu 1.7 or later.");
  BOOST_TEST(detail(R"({"variable":{"a":{"ephemeral":true}}})", target(opentofu, "1.8")) ==
             "unknown-property: OpenTofu 1.8 does not support \"ephemeral\" here. It requires "
             "Terraform 1.10 or later, or OpenTofu 1.11 or later.");
  BOOST_TEST(detail(R"({"terraform":{"encryption":{}}})", target(terraform, "1.11")) ==
             "unknown-property: Terraform 1.11 does not support \"encryption\" here. It requires "
             "OpenTofu 1.7 or later.");
  BOOST_TEST(detail(R"({"terraform":{"encryption":{}}})", target(opentofu, "1.8")) == "");
  BOOST_TEST(detail(R"({"provider":{"a":{"alias":"b","for_each":{}}}})", target(opentofu, "1.9")) ==
             "");
  BOOST_TEST(detail(R"({"resource":{"t":{"a":{"lifecycle":{"action_trigger":
                        {"events":["before_destroy"],"actions":["action.a.b"]}}}}}})",
                    target(terraform, "1.14")) ==
             "invalid-keyword: Terraform 1.14 does not support \"before_destroy\" here. It "
             "requires Terraform 1.16 or later.");
}

BOOST_AUTO_TEST_CASE(provider_requirements_accept_templates_since_terraform_1_17) {
  const std::string text = R"({"terraform":{"required_providers":{"r":{
    "source":"a.io/${var.o}/r","version":"${local.v}"}}},
    "variable":{"o":{}},"locals":{"v":"1"}})";
  BOOST_TEST(reported(text, target(terraform, "1.17")) == "");
  BOOST_TEST(broken_rules(text) == "");
  BOOST_TEST(broken_rules(text, for_terraform(16)) == "invalid-version-constraint");
  const std::string source = R"({"terraform":{"required_providers":{"r":{"source":"${var.o}/r"}}},
    "variable":{"o":{}}})";
  BOOST_TEST(broken_rules(source, for_terraform(17)) == "");
  BOOST_TEST(broken_rules(source, for_terraform(16)) == "provider-source");
  BOOST_TEST(broken_rules(source, for_opentofu(12)) == "provider-source");
  const std::string gone = R"({"terraform":{"required_providers":{"r":{
    "source":"a.io/${var.gone}/r","version":"${local.gone}"}}}})";
  BOOST_TEST(broken_rules(gone, for_terraform(17)) == "undeclared-variable undeclared-local");
  // A bare version string is literal.
  const std::string alone = R"({"terraform":{"required_providers":{"r":"${local.v}"}},
    "locals":{"v":"1"}})";
  BOOST_TEST(broken_rules(alone, for_terraform(17)) == "invalid-version-constraint");
}

BOOST_AUTO_TEST_CASE(provider_instance_keys_can_be_computed_since_opentofu_1_11) {
  const auto rules = [](const std::string& key, const CheckOptions& options) {
    return broken_rules(R"({"provider":{"t":{"alias":"by","for_each":{}}},
      "resource":{"t_a":{"a":{"for_each":{},"provider":"t.by[)" +
                            key + "]\"}}}}",
                        options);
  };
  BOOST_TEST(rules("each.key", for_opentofu(11)) == "");
  BOOST_TEST(rules("each.key", {}) == "");
  BOOST_TEST(rules("each.key", for_opentofu(10)) == "invalid-provider-reference");
  BOOST_TEST(rules("\\\"eu\\\"", for_opentofu(10)) == "");
  BOOST_TEST(rules("\\\"eu\\\"", for_opentofu(8)).starts_with("unknown-property"));
}

BOOST_AUTO_TEST_CASE(ephemeral_resources_can_be_mocked_since_terraform_1_17) {
  const std::string mock = R"({"mock_provider":{"s":{"mock_ephemeral":{"s_e":{"defaults":{"a":1}}},
    "override_ephemeral":{"target":"ephemeral.s_e.x"}}}})";
  const auto summaries = [&](const std::string& text, const CheckOptions& options) {
    std::string out;
    const Loaded loaded = load(text, {.name = "a.tftest.json", .target = options.target});
    for (const Diagnostic& one : tfpp::check(loaded, options)) out += one.rule + ";";
    return out;
  };
  BOOST_TEST(summaries(mock, for_terraform(17)).find("unknown-property") == std::string::npos);
  BOOST_TEST(summaries(mock, for_terraform(16)) == "unknown-property;unknown-property;");
  BOOST_TEST(summaries(mock, for_opentofu(12)) == "unknown-property;unknown-property;");
}

BOOST_AUTO_TEST_CASE(terraform_data_accepts_a_store_block_in_terraform_1_16) {
  BOOST_TEST(
      tfpp_test::broken_rules(R"({"resource":{"terraform_data":{"a":{"store":{"input":1}}}}})",
                              {.target = tfpp::target(tfpp::terraform, "1.16")}) == "");
}

BOOST_AUTO_TEST_CASE(a_namespace_may_have_underscores_from_terraform_1_16_on) {
  const std::string text =
      R"({"terraform":{"required_providers":{"x":{"source":"example.com/my_org/x"}}}})";
  BOOST_TEST(reported(text, target(terraform, "1.15")).starts_with("provider-source"));
  BOOST_TEST(reported(text, target(terraform, "1.16")) == "");
  BOOST_TEST(tfpp::check(load(text)).empty());
}

BOOST_AUTO_TEST_CASE(winrm_gets_a_warning_from_opentofu_1_13_on) {
  const std::string text = R"({"resource":{"terraform_data":{"a":{"provisioner":{"remote-exec":{
      "inline":["a"],"connection":{"type":"winrm","host":"h"}}}}}}})";
  BOOST_TEST(reported(text, target(opentofu, "1.13")).starts_with("deprecated"));
  BOOST_TEST(reported(text, target(terraform, "1.16")) == "");
}

BOOST_AUTO_TEST_CASE(try_catches_the_call_of_a_function_that_the_target_lacks) {
  const auto fails = [](const char* text) {
    return tfpp::check(load(value(text)), {.target = target(terraform, "1.15")}).has_errors();
  };
  BOOST_TEST(!fails("try(urldecode(1), [1])[0]"));
  BOOST_TEST(!fails("can(urldecode(1)) ? [][0] : 1"));
  BOOST_TEST(fails("try(urldecode(1))"));
  BOOST_TEST(fails("[try(1), urldecode(1)]"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_features_tests
