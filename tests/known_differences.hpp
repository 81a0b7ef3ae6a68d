// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <string_view>

/// The deliberate differences between tfpp and Terraform, each with its reason. The tests and
/// `./dev hunt` do not count these as failures.
namespace tfpp_test {

/// A recorded case (tests/cases) on which tfpp and Terraform disagree.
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
    {"427", "every plan fails on two of the elements of replace_triggered_by"},
    {"457", "Terraform uses the provisioner's schema and reports the label instead of `dynamic`"},
    {"509", "whether a module was installed does not depend on the configuration"},
    {"555", "Terraform points at the backend; tfpp points at the second block"},
    {"607", "`terraform plan` points at the array of moved blocks; tfpp points at the block"},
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
    {.rule = "plan-type-mismatch",
     .fails_every_plan = true,
     .why = "`terraform validate` does not know the values of variables"},
    {.rule = "planned-value",
     .fails_every_plan = true,
     .why = "`terraform validate` does not know which instances exist"},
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
    {.subject = "decode(",
     .why = "tfpp checks the signatures of the decoding functions but does not run them"},
    {.subject = "decode_tfvars(", .why = "tfpp does not run the functions of providers"},
    {.summary = "function", .subject = "regex", .why = "tfpp does not parse regular expressions"},
    {.summary = "function", .subject = "cidr", .why = "tfpp does not parse IP addresses"},
    {.summary = "function", .subject = "format(", .why = "tfpp does not parse format strings"},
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
