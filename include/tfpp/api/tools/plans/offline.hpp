// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/plans/mocks.hpp>
#include <tfpp/api/tools/plans/values.hpp>
#include <tfpp/load_directory.hpp>

#include <optional>
#include <string>
#include <vector>

namespace tfpp {

/// Options for `plan_offline`.
struct OfflineOptions {
  /// The providers' schemas. Without its schema, only the arguments that a resource sets are known.
  const Schemas* schemas = nullptr;
  /// Values for input variables. They override those in the module's `.tfvars` files. A required
  /// variable without any value is unknown, with a warning.
  Object variables{};
  std::optional<Target> target{};
  /// Values for data sources, computed attributes, module outputs and provider functions.
  Mocks mocks{};
  /// The value of `terraform.workspace`. A name that Terraform refuses fails the plan.
  std::string workspace = "default";
  /// For a document, the directory in which it is saved: that of its local and installed modules,
  /// of the files that it reads, and of `terraform.tfvars` and `*.auto.tfvars`. Other configuration
  /// files there are not read. For a project or a root, the folder in which the project is saved,
  /// which has the installed modules.
  std::string directory{};
  /// Whether to go on, with a warning, where Terraform stops only because the state is empty: at a
  /// `count`, `for_each` or `import` that needs a value of a new resource. The plan leaves out the
  /// blocks whose instances are unknown. It also takes the root to be deployed: the mock of a data
  /// source applies even if that depends on a new resource, and `try` keeps known parts.
  bool allow_deferral = false;
  /// Whether to plan the targets of `import` blocks as new resources, so that a guard on `creates`
  /// tests their arguments too.
  bool ignore_imports = false;
  /// Whether `terraform.workspace` is unknown instead of `default`, so that no verdict holds for
  /// only that workspace. Any other name in `workspace` wins.
  bool unknown_workspace = false;
  /// Whether reading a file that does not exist gives an unknown value and a warning, instead of
  /// failing the plan. A test often runs before the build that writes such a file.
  bool allow_missing_files = false;
  /// The paths of variable files, as for `-var-file`. Each overrides the module's own files and
  /// those before it, and `variables` overrides them all.
  std::vector<std::string> variable_files{};
};

/// Returns what a plan from an empty state is certain to contain, without Terraform and providers.
///
///     const Plan plan = plan_offline(doc, {.schemas = &schemas, .variables = {{"env", "prod"}}});
///     BOOST_TEST(count_is(plan, creates("aws_subnet.private"), 3));
///
/// `count`, `for_each`, `dynamic` blocks, and local and installed modules are expanded. Computed
/// attributes, also those of data sources, are unknown unless they are mocked. Arguments that are
/// not set are left out, because the provider may have defaults for them. A real provider may also
/// normalize a value, and may list the objects in a set in another order.
///
/// Blocks whose instances are unknown, and modules that cannot be read, are left out with a
/// warning. Errors in the configuration, in the variables and in the mocks make the plan fail. So
/// do failed conditions, and more than 50,000,000 steps of work. Imported resources have the action
/// `other`.
/// @throws Error if `variables` contains an expression.
[[nodiscard]] Plan plan_offline(const LoadedDirectory& root, const OfflineOptions& options = {});
/// Plans a document as a root module. Fails like the overload above, or if it cannot be written.
[[nodiscard]] Plan plan_offline(const Document& document, const OfflineOptions& options = {});

namespace detail {

/// Returns a module that has the document as its only file.
LoadedDirectory as_module(const Document& document, const std::optional<Target>& target,
                          std::string directory = {});

}  // namespace detail
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/tools/plans/offline.ipp>
#endif
