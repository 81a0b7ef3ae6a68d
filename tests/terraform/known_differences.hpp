// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/types.hpp>

#include <string_view>

/// The known differences between tfpp and Terraform or OpenTofu, each with its reason. The tests
/// and `./dev hunt` do not count these as failures.
namespace tfpp_test {

/// The programs that the tests are run with. A list that names none is about Terraform 1.11.
inline constexpr tfpp::grammar::Target terraform_1_11{tfpp::grammar::Product::terraform, {1, 11}};
inline constexpr tfpp::grammar::Target terraform_1_15{tfpp::grammar::Product::terraform, {1, 15}};
inline constexpr tfpp::grammar::Target opentofu_1_11{tfpp::grammar::Product::opentofu, {1, 11}};

constexpr bool is_same_program(tfpp::grammar::Target a, tfpp::grammar::Target b) {
  return a.product == b.product && a.version == b.version;
}

/// A recorded case (tests/terraform/cases) on which tfpp and Terraform disagree.
struct KnownCase {
  std::string_view number{};
  std::string_view why{};
};

/// Differences in the diagnostics of `load`.
inline constexpr KnownCase known_cases_of_load[] = {
    {"247", "Terraform counts escaped line breaks as lines; tfpp counts only real ones"},
    {"334", "in Terraform, another error hides the error in the condition"},
    {"457", "Terraform uses the provisioner's schema and reports the label instead of `dynamic`"},
    {"526", "Terraform reports no location"},
    {"555", "Terraform points at the backend; tfpp points at the second block"},
};

/// Differences in the diagnostics of `check`.
inline constexpr KnownCase known_cases_of_check[] = {
    {"247", "Terraform counts escaped line breaks as lines; tfpp counts only real ones"},
    {"334", "in Terraform, another error hides the error in the condition"},
    {"457", "Terraform uses the provisioner's schema and reports the label instead of `dynamic`"},
    {"509", "whether a module was installed does not depend on the configuration"},
    {"555", "Terraform points at the backend; tfpp points at the second block"},
    {"607", "`terraform plan` points at the array of moved blocks; tfpp points at the block"},
};

/// Differences in the diagnostics of `check` for Terraform 1.15.
inline constexpr KnownCase known_cases_of_terraform_1_15[] = {
    {"247", "Terraform counts escaped line breaks as lines; tfpp counts only real ones"},
    {"334", "in Terraform, another error hides the error in the condition"},
    {"457", "Terraform uses the provisioner's schema and reports the label instead of `dynamic`"},
    {"506", "Terraform crashes on a module whose source is null; tfpp reports an error"},
    {"509", "whether a module was installed does not depend on the configuration"},
    {"555", "Terraform points at the backend; tfpp points at the second block"},
    {"607", "Terraform's plan points at the array of moved blocks; tfpp points at the block"},
};

/// Differences in the diagnostics of `check` for OpenTofu 1.11.
inline constexpr KnownCase known_cases_of_opentofu_1_11[] = {
    {"129",
     "OpenTofu parses a provider reference as an expression and reports a syntax error; tfpp uses "
     "Terraform's summary"},
    {"247", "OpenTofu counts escaped line breaks as lines; tfpp counts only real ones"},
    {"334", "in OpenTofu, another error hides the error in the condition"},
    {"421",
     "OpenTofu parses a provider reference as an expression and reports a syntax error; tfpp uses "
     "Terraform's summary"},
    {"422", "OpenTofu says \"Expected string expression\"; tfpp uses Terraform's summary"},
    {"457", "OpenTofu uses the provisioner's schema and reports the label instead of `dynamic`"},
    {"481", "OpenTofu points at `lifecycle`; tfpp points at the argument"},
    {"509", "whether a module was installed does not depend on the configuration"},
    {"513", "OpenTofu says that the module is not installed; tfpp says that it does not exist"},
    {"515",
     "OpenTofu parses a provider reference as an expression and reports a syntax error; tfpp uses "
     "Terraform's summary"},
    {"555", "OpenTofu points at the backend; tfpp points at the second block"},
    {"607", "OpenTofu's plan points at the array of moved blocks; tfpp points at the block"},
    {"624",
     "OpenTofu accepts a data source as the target of an import and then misses its provider; tfpp "
     "rejects the address"},
    {"628", "OpenTofu points at the array of import blocks; tfpp points at the second import"},
    {"726", "OpenTofu's plan points at the variable; tfpp points at the value in the .tfvars file"},
};

/// Something that goes differently with one program than tfpp or a test expects. The test that
/// meets it asks `TerraformJudge::differs_in(name)`, and fails once the difference is gone.
struct KnownBehavior {
  tfpp::grammar::Target program{};
  std::string_view name{};
  std::string_view why{};
};
inline constexpr KnownBehavior known_behaviors[] = {
    {terraform_1_15, R"({"run": [{"r": {}}, {"r": {}}]})",
     "both reject the second run, in different columns"},
    {terraform_1_15, "warning c/main.tf.json:2 Backend configuration ignored",
     "`validate` does not warn about the backend of a child module"},
    {opentofu_1_11, R"({"run": {"r": {"override_resource": [{"target": "terraform_data.a"},)",
     "tfpp reports the duplicate with Terraform's summary"},
    {opentofu_1_11, R"({"run": {"r": {"override_module": {"target": "module.a"}}},)",
     "tfpp reports the duplicate with Terraform's summary"},
    {opentofu_1_11, R"({"mock_provider": {"terraform": {"mock_data": {"x": [{}, {}]}}}})",
     "tfpp reports the duplicate with Terraform's summary"},
    {opentofu_1_11,
     R"({"mock_provider": {"terraform": {"mock_resource": {"x": {}}, "override_data": [)",
     "tfpp reports the duplicate with Terraform's summary"},
    {opentofu_1_11, R"({"mock_provider": {"a": [{}, {}]}})",
     "tfpp reports the duplicate with Terraform's summary"},
    {opentofu_1_11, R"({"provider": {"a": [{}, {}]}})",
     "OpenTofu reports the missing provider; tfpp reports the duplicate"},
    {opentofu_1_11, "samples of the grammar",
     "the samples use arguments that only Terraform has, such as `override_during`"},
    {opentofu_1_11, "overrides during a plan",
     "the test uses `state_key` and `override_during`, which OpenTofu does not have"},
    {opentofu_1_11, "files of mock data",
     "the test uses the `source` of a mock provider, which OpenTofu does not have"},
    {opentofu_1_11, "earlier runs in an assertion",
     "the test's assertion refers to `run.NAME`, which OpenTofu reads as a resource"},
    {opentofu_1_11, R"({"run": [{"r": {}}, {"r": {}}]})",
     "OpenTofu's `validate` accepts two runs of one name"},
    {opentofu_1_11,
     R"({"removed": {"from": "data.t.a", "provisioner": {"local-exec": {"command": "x", "when": "destroy"}}}})",
     "OpenTofu crashes"},
    {opentofu_1_11,
     R"({"removed": {"from": "t.a[0]", "provisioner": {"local-exec": {"command": "x", "when": "destroy"}}}})",
     "OpenTofu crashes"},
    {opentofu_1_11, R"({"import": {"to": "data.t.a", "id": "x"})",
     "OpenTofu accepts the address and reports the missing provider; tfpp rejects the address"},
    {opentofu_1_11, R"({"import": {"to": "var.v", "id": "x"})",
     "OpenTofu accepts the address and reports the missing provider; tfpp rejects the address"},
    {opentofu_1_11, R"({"import": {"to": "ephemeral.t.a", "id": "x"})",
     "OpenTofu accepts the address and reports the missing provider; tfpp rejects the address"},
    {opentofu_1_11, R"({"import": {"to": "module.m.t.a", "id": "x"})",
     "OpenTofu reports the missing provider; tfpp reports the missing module"},
    {opentofu_1_11, R"({"import": {"to": "module.m", "id": "x"})",
     "both reject the address, with different summaries"},
    {opentofu_1_11, R"x({"import": {"to": "upper(terraform_data.b)", "id": "x"})x",
     "both reject the address, with different summaries"},
};

/// A verdict on a whole configuration that `terraform validate` does not share.
struct KnownVerdict {
  /// tfpp's rule, if only tfpp rejects the configuration.
  std::string_view rule{};
  /// Part of Terraform's summary, if only Terraform rejects the configuration.
  std::string_view summary{};
  /// The suffix of the file that has or causes the error. Empty matches any file.
  std::string_view file{};
  /// The prefix of the error's path, such as `terraform.backend`. Empty matches any path.
  std::string_view path{};
  /// Text on the line of Terraform's error, if only Terraform rejects the configuration.
  std::string_view subject{};
  /// Whether tfpp's error is in the content of a `dynamic` block that has no elements.
  bool is_in_empty_dynamic = false;
  /// Whether `terraform plan` must confirm tfpp's error. Child modules are checked as if they had
  /// an instance, so a call with `count = 0` is an exception.
  bool fails_every_plan = false;
  std::string_view why{};
};
inline constexpr KnownVerdict known_verdicts[] = {
    {.rule = "self-referential-block",
     .fails_every_plan = true,
     .why = "`terraform validate` does not detect self-references"},
    {.rule = "moved-object-exists",
     .fails_every_plan = true,
     .why = "`terraform validate` does not check moved and removed blocks"},
    {.rule = "redundant-move",
     .fails_every_plan = true,
     .why = "`terraform validate` does not check moved and removed blocks"},
    {.rule = "ambiguous-move",
     .fails_every_plan = true,
     .why = "`terraform validate` does not check moved and removed blocks"},
    {.rule = "move-cycle",
     .fails_every_plan = true,
     .why = "`terraform validate` does not check moved and removed blocks"},
    {.rule = "removed-object-exists",
     .fails_every_plan = true,
     .why = "`terraform validate` does not check moved and removed blocks"},
    {.rule = "unknown-backend",
     .fails_every_plan = true,
     .why = "`terraform validate` does not read the backend before 1.15"},
    {.rule = "plan-type-mismatch",
     .fails_every_plan = true,
     .why = "`terraform validate` does not know the values of variables"},
    {.rule = "planned-value",
     .fails_every_plan = true,
     .why = "`terraform validate` does not know which instances exist"},
    {.rule = "sensitive-output",
     .fails_every_plan = true,
     .why = "`terraform validate` does not follow a sensitive part of a value through a module"},
    {.rule = "import-target",
     .fails_every_plan = true,
     .why = "`terraform validate` does not look up a target that has a computed key"},
    {.rule = "missing-trigger",
     .fails_every_plan = true,
     .why = "`terraform validate` does not resolve replace_triggered_by"},
    {.rule = "each-out-of-place",
     .path = "module.",
     .fails_every_plan = true,
     .why = "`terraform validate` treats every module call as repeated"},
    {.rule = "count-out-of-place",
     .path = "module.",
     .fails_every_plan = true,
     .why = "`terraform validate` treats every module call as repeated"},
    {.summary = "Invalid backend configuration",
     .why = "tfpp does not know the settings of the backend that terraform_remote_state reads"},
    {.summary = "Missing region value",
     .why = "the s3 backend reports this for terraform_remote_state"},
    {.subject = "terraform.workspace",
     .why = "Terraform knows the name of the selected workspace; tfpp allows any name"},
    {.is_in_empty_dynamic = true,
     .why = "Terraform skips the content until for_each has an element; tfpp checks its syntax "
            "anyway"},
    {.path = "terraform.backend",
     .why = "every `terraform init` fails; `terraform validate` does not read the backend"},
    {.path = "terraform.provider_meta",
     .why = "planning a resource of that provider fails; `terraform validate` skips the values"},
    {.path = "terraform.cloud",
     .why = "every `terraform init` fails; `terraform validate` does not read the settings"},
    {.rule = "duplicate-object-attribute",
     .path = "terraform.required_providers",
     .why = "Terraform silently drops the first of two equal keys in an entry"},
    {.file = ".tfvars.json",
     .fails_every_plan = true,
     .why = "`terraform validate` does not read the values of variables"},
    {.file = ".tftest.json",
     .why = "every `terraform test` fails; `terraform validate` does not check assertions"},
    {.file = ".tfvars",
     .fails_every_plan = true,
     .why = "`terraform validate` does not read the values of variables"},
};

/// A syntax error that Terraform reports at a different location.
struct KnownPlace {
  /// The prefix of Terraform's summary.
  std::string_view summary{};
  std::string_view why{};
};
inline constexpr KnownPlace known_places[] = {
    {"Missing close bracket on ",
     "Terraform points at a later bracket; tfpp points where the bracket is missing"},
};

/// A construct in which tfpp and Terraform may report different errors of an expression that has
/// several. Both reject the expression.
struct KnownConstruct {
  std::string_view text{};
  std::string_view why{};
};
inline constexpr std::string_view hidden_branch =
    "a conditional hides errors depending on its condition and result types, and tfpp does not "
    "compute inexact fractions or every function";
inline constexpr KnownConstruct known_constructs[] = {{" ? ", hidden_branch},
                                                      {" if ", hidden_branch}};

}  // namespace tfpp_test
