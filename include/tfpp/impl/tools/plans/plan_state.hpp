// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/plans/mock_table.hpp>
#include <tfpp/impl/tools/plans/plan_report.hpp>

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// An attribute to which the configuration or a mock gives a value.
struct PlannedAttribute {
  std::string_view name{};
  /// The value in the plan. Nested blocks lack the arguments that are not set.
  EvaluatedValue shown{};
  /// The value for references.
  EvaluatedValue referenced{};
  Causes causes{};
  /// Has the shape of `shown`, and is unknown only where `unset_member` is true.
  EvaluatedValue unset = EvaluatedValue::null();
  /// Whether a test has made up the value.
  bool is_made_up = false;
};

/// Where the object of an instance comes from.
enum class PlannedOrigin : std::uint8_t { created, imported, either };

/// The `import` blocks for the instances of one resource.
struct PlannedImports {
  std::vector<BlockView> blocks{};
  OnDemand::State state = OnDemand::State::unseen;
  /// By address.
  std::map<std::string, PlannedOrigin> named{};
  /// The blocks whose target is certain but has not been found, by its address.
  std::map<std::string, BlockView> unmatched{};
  PlannedOrigin others = PlannedOrigin::created;
};

/// One instance of a resource, a data source or a module call.
struct PlannedObject {
  OnDemand::State state = OnDemand::State::unseen;
  PlannedOrigin origin = PlannedOrigin::created;
  /// If it is a data source that is read during apply, the flags of `Causes` for its attributes.
  unsigned waits = 0;
  /// Sorted by name. The schema tells the rest, which keeps 100,000 instances small.
  std::vector<PlannedAttribute> attributes{};
  /// The arguments that nested blocks do not set, and that may get a default.
  std::vector<std::string_view> nested_defaults{};
  /// An object, or unknown if there is no mock.
  EvaluatedValue mock{};
  /// Whether a test makes up the other computed values when it plans.
  bool is_made_up = false;
  bool has_mock_provider = false;
};

/// What a plan adds to the instances of a block.
struct PlannedBlock {
  /// One for each known instance.
  std::vector<PlannedObject> objects{};
  /// The arguments that are the same for all instances.
  std::map<NodeRef, Traced> invariants{};
  /// See `PendingChanges`.
  std::optional<bool> follows_changes{};
  bool follows_import = false;
};

/// The outputs of the roots that a root reads, by the name of the `terraform_remote_state` block.
using RemoteStates = std::map<std::string, Traced, std::less<>>;

/// What the caller has decided for a plan.
struct PlanSettings {
  std::optional<Target> target;
  /// The values of root variables.
  std::map<std::string_view, ValueReader> variables;
  std::string workspace;
  /// Whether the roots are temporary copies, whose place says nothing about `path.cwd`.
  bool is_staged = false;
  const TestSettings* test = nullptr;
  bool allows_deferral = false;
  bool ignores_imports = false;
  bool has_unknown_workspace = false;
  bool allows_missing_files = false;
};

/// What the plans of all roots of a project share.
struct PlanInputs : PlanSettings {
  MockTable mocks;
  CauseNotes notes{};
  /// Whether the latest plan has used `terraform.workspace`.
  bool has_read_workspace = false;
  /// Whether the root reads another with sensitive outputs, which lose their marks on the way.
  bool reads_secrets = false;
  /// The empty collections that a test has made up, and that the latest plan has read.
  std::set<std::string> made_up{};
};

}  // namespace tfpp::detail
