// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/module/folders.hpp>
#include <tfpp/impl/check/module/scope.hpp>
#include <tfpp/impl/project/plan/causes.hpp>
#include <tfpp/impl/project/plan/instances.hpp>
#include <tfpp/impl/project/plan/mock_table.hpp>
#include <tfpp/impl/project/plan/on_demand.hpp>
#include <tfpp/impl/project/plan/plan_report.hpp>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

struct PlannedModule;

/// A value that is computed once, when it is first needed.
struct PlannedValue {
  OnDemand::State state = OnDemand::State::unseen;
  Traced result{};
};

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
};

/// Where the object of an instance comes from.
enum class PlannedOrigin : std::uint8_t { created, imported, either };

/// The `import` blocks for the instances of one resource.
struct PlannedImports {
  std::vector<BlockView> blocks{};
  OnDemand::State state = OnDemand::State::unseen;
  /// By address.
  std::map<std::string, PlannedOrigin> named{};
  PlannedOrigin others = PlannedOrigin::created;
};

/// One instance of a resource, a data source or a module call.
struct PlannedObject {
  OnDemand::State state = OnDemand::State::unseen;
  PlannedOrigin origin = PlannedOrigin::created;
  /// Sorted by name. The schema tells the rest, which keeps 100,000 instances small.
  std::vector<PlannedAttribute> attributes{};
  /// The arguments that nested blocks do not set, and that may get a default.
  std::vector<std::string_view> nested_defaults{};
  /// An object, or unknown if there is no mock.
  EvaluatedValue mock{};
  /// The module that it calls, unless that is mocked or cannot be read.
  PlannedModule* child = nullptr;
};

/// A resource, a data source or a module call in one instance of a module.
struct PlannedBlock {
  PlannedModule& module;
  BlockView block{};
  SchemaItem schema{};

  OnDemand::State state = OnDemand::State::unseen;
  InstanceList list{};
  /// Why the instances, or their `each.value`, are unknown.
  Causes causes{};
  /// One for each known instance.
  std::vector<PlannedObject> objects{};
  /// The module that it calls, if that can be read.
  const CheckedModule* called = nullptr;

  /// What references to all instances yield; see `PlanReference`.
  std::map<std::string, PlannedValue> collections{};
  /// The arguments that are the same for all instances.
  std::map<NodeRef, Traced> invariants{};

  [[nodiscard]] bool is_call() const noexcept { return &block.row() == &grammar::module_block; }
  [[nodiscard]] bool is_data() const noexcept { return block.type() == grammar::data_block.name; }
};

/// What all instances of a module share.
struct ModuleFacts {
  ModuleFacts(const CheckedModule& checked, const CheckedModule& root)
      : module(checked),
        overrides(checked),
        scope(checked, overrides, ModulePlace::of(checked.folder(), root.folder())),
        blocks(checked.merged().blocks()) {}

  const TypeConstraint& constraint(const BlockView& block) {
    const TypeConstraint*& known = constraints[block.node()];
    if (known == nullptr) known = &module.constraint(block.get("type"));
    return *known;
  }

  const CheckedModule& module;
  Overrides overrides;
  /// Resolves `path`, `terraform`, functions and files.
  ModuleScope scope;
  std::vector<BlockView> blocks;
  std::map<NodeRef, const TypeConstraint*> constraints{};
};

/// One instance of a module.
struct PlannedModule {
  ModuleFacts& facts;
  /// The start of the addresses in it: `module.a[0].`, or nothing in the root module.
  std::string prefix{};
  /// The call, and the place of this instance among those of the call.
  PlannedBlock* call = nullptr;
  std::size_t index = 0;

  /// Variables and outputs by their blocks, and local values by their expressions.
  std::map<NodeRef, PlannedValue> values{};
  std::map<NodeRef, PlannedBlock> blocks{};
  /// The results of references with splats, by their place in the source.
  std::map<const char*, Traced> splats{};

  [[nodiscard]] PlanSite site(const BlockView& block, std::string_view key = {}) const {
    return {&facts.module, prefix, block, key};
  }
};

/// The outputs of the roots that a root reads, by the name of the `terraform_remote_state` block.
using RemoteStates = std::map<std::string, Traced, std::less<>>;

/// What the plans of all roots of a project share.
struct PlanInputs {
  std::optional<Target> target;
  /// The values of root variables.
  std::map<std::string_view, ValueReader> variables;
  std::string workspace;
  MockTable mocks;
  /// Whether the roots are temporary copies, whose place says nothing about `path.cwd`.
  bool is_staged = false;
  CauseNotes notes{};
  /// Whether the latest plan has used `terraform.workspace`.
  bool has_read_workspace = false;
  /// Whether the root reads another with sensitive outputs, which lose their marks on the way.
  bool reads_secrets = false;
};

/// Returns the block of `module` that a plan keeps instances for.
inline PlannedBlock& planned_block(PlannedModule& module, const BlockView& block) {
  const auto known = module.blocks.find(block.node());
  if (known != module.blocks.end()) return known->second;
  const bool is_call = &block.row() == &grammar::module_block;
  const SchemaItem schema = is_call ? SchemaItem() : module.facts.module.schemas().of(block);
  return module.blocks.emplace(block.node(), PlannedBlock{module, block, schema}).first->second;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
