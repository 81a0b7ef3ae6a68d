// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/module/root_values.hpp>
#include <tfpp/impl/project/plan/plan_expression.hpp>
#include <tfpp/impl/project/plan/plan_state.hpp>

#include <cstddef>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

class PlanScope;

/// What a reference yields.
struct Resolved {
  Traced found{};
  /// The number of steps after the first name that have been applied.
  std::size_t steps = 0;
};

/// The state of the offline plan of one root module, which all parts of the planner share.
class PlanContext {
 public:
  using Resolver = Resolved (*)(PlanScope& scope, const SyntaxNode& reference);

  /// @param directory Loaded with its schemas, and without errors. All arguments must outlive this.
  PlanContext(const LoadedDirectory& directory, LoadedFolders called, PlanInputs& shared,
              const RemoteStates& states, Resolver resolver)
      : inputs(shared),
        remote_states(states),
        resolve(resolver),
        root_module(checked_module(directory, shared.target)),
        folders(root_module, std::move(called)),
        files(root_module) {
    for (const BlockView& block : root_module.merged().blocks(grammar::import_block.name)) {
      if (const auto to = InstanceAddress::parse(text_in(block.get("to"))))
        imports[to->without_keys().text()].blocks.push_back(block);
    }
    modules.push_back({facts_of(root_module)});
  }
  PlanContext(const PlanContext&) = delete;
  PlanContext& operator=(const PlanContext&) = delete;
  ~PlanContext() = default;

  ModuleFacts& facts_of(const CheckedModule& module) {
    return facts_.try_emplace(&module, module, root_module).first->second;
  }

  const PlanExpression& expression(const ValueReader& value, TextRole role) {
    return expressions_.try_emplace(value.node(), value.node().text(), role).first->second;
  }

  /// Runs `compute` once; see `OnDemand`. Returns false after reporting a cycle.
  template <class Compute>
  bool ensure(OnDemand::State& state, const PlanSite& site, const Compute& compute) {
    if (work_.ensure(state, compute)) return true;
    const std::string address = site.address();
    report.add({rules::cycle, "Cycle: " + address,
                address + " depends on itself. Remove one of the references."},
               site, part_of(site.block));
    return false;
  }

  /// Returns the result of `compute`, which runs once.
  template <class Compute>
  Traced once(PlannedValue& slot, const PlanSite& site, const Compute& compute) {
    constexpr std::size_t steps_per_value = 8;
    const auto store = [this, &slot, site, compute] {
      slot.result = report.spend(steps_per_value, site) ? compute() : Traced::failed();
    };
    return ensure(slot.state, site, store) ? slot.result : Traced::failed();
  }

  PlanInputs& inputs;
  const RemoteStates& remote_states;
  Resolver resolve;
  CheckedModule root_module;
  ModuleFolders folders;
  /// The values in the `.tfvars` files.
  RootValues files;
  /// By the address of the resource, without keys.
  std::map<std::string, PlannedImports> imports{};
  /// The arguments that are unknown in a whole object only because the provider may have a default.
  std::set<std::string_view> unset_names{};
  PlanReport report{};
  /// The root module comes first.
  std::deque<PlannedModule> modules{};

 private:
  OnDemand work_{};
  std::map<const CheckedModule*, ModuleFacts> facts_{};
  std::unordered_map<NodeRef, PlanExpression, NodeHash> expressions_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
