// SPDX-License-Identifier: BSL-1.0
#pragma once

/// The plan layer: plans and states as values.
///
///     const Plan plan = load_plan("plan.json");
///     BOOST_TEST(creates(plan, "aws_instance.web", with("id", unknown())));
///     BOOST_TEST(none(plan, destroys()));
///
/// In: the output of `terraform show -json`, or a configuration. Out: a `Plan` or a `State`, and
/// verdicts about it. This layer never runs Terraform; `WorkingDirectory::plan` does.
///
/// @see docs/architecture/project.md
/// @see https://developer.hashicorp.com/terraform/internals/json-format

#include <tfpp/compare/change.hpp>
#include <tfpp/expr/compare.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/plan/predicates.hpp>
#include <tfpp/plan/values.hpp>

#include <optional>
#include <string_view>

namespace tfpp {
inline namespace v1 {

/// @name Reading plans and states
/// These functions read the output of `terraform show -json`, in version 0.x or 1.x of its format,
/// from a file or a string. Other input gives a result that converts to `false` and has
/// diagnostics.
///
///     load_plan("plan.json").find("aws_instance.web")->after["ami"].as_string()
///     parse_state(text).outputs.at("ip").value.as_string()
///
/// @{

/// Reads a plan from a JSON file.
[[nodiscard]] Plan load_plan(const PathText& path);
/// Reads a plan from JSON text.
[[nodiscard]] Plan parse_plan(std::string_view text);
/// Reads a state from a JSON file.
[[nodiscard]] State load_state(const PathText& path);
/// Reads a state from JSON text.
[[nodiscard]] State parse_state(std::string_view text);
/// @}

/// Reads the output of `terraform output -json`. The result has only outputs, or diagnostics.
///
///     parse_outputs(text).outputs.at("services").value.as<std::vector<Service>>()
[[nodiscard]] State parse_outputs(std::string_view text);

/// Options for `plan_offline`.
struct OfflineOptions {
  /// The providers' schemas. Without its schema, only the arguments that a resource sets are known.
  const Schemas* schemas = nullptr;
  /// Values for input variables. They override those in the module's `.tfvars` files. A variable
  /// without any value is unknown.
  Object variables{};
  std::optional<Target> target{};
};

/// Returns what a plan from an empty state is certain to contain, without Terraform and providers.
///
///     const Plan plan = plan_offline(doc, {.schemas = &schemas, .variables = {{"env", "prod"}}});
///     BOOST_TEST(count_is(plan, creates("aws_subnet.private"), 3));
///
/// `count`, `for_each`, `dynamic` blocks and local modules are expanded. Computed attributes, data
/// sources, and the results of functions that tfpp does not run are unknown. Arguments that are not
/// set are left out, because the provider may have defaults for them. A real provider may also
/// normalize a value, and may list the objects in a set in another order.
///
/// Blocks whose instances are unknown, and remote modules, are left out with a warning. Errors in
/// the configuration make the plan fail, and so do more than 100,000 instances of resources and
/// modules, or more than 4,000,000 steps of evaluation. Imported resources have the action `other`.
/// @throws Error if `variables` contains an expression.
[[nodiscard]] Plan plan_offline(const LoadedDirectory& root, const OfflineOptions& options = {});
/// Plans a document as a root module. Fails like the overload above, or if it cannot be written.
[[nodiscard]] Plan plan_offline(const Document& document, const OfflineOptions& options = {});

namespace detail {

/// Returns a module that has the document as its only file.
LoadedDirectory as_module(const Document& document, const std::optional<Target>& target);

}  // namespace detail
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/project/plan/plan.ipp>
#endif
