// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/null_search.hpp>
#include <tfpp/impl/tools/plans/plan_context.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Finds the unknown arguments that may turn out to be null. It asks the search that guards on
/// documents use, so that a plan gives the same answer unless it knows more.
class NullableArguments {
 public:
  using Names = std::vector<std::string_view>;

  explicit NullableArguments(PlanContext& plan) : plan_(plan) {}

  /// Returns their names, at any depth. Call it for the instances of one block after another.
  /// @param shown the value of `object` in the plan
  Names of(BlockInstances& block, const PlannedObject& object, const EvaluatedValue& shown) {
    if (std::ranges::none_of(object.attributes, has_unknown_part)) return {};
    if (std::exchange(block_, &block) != &block) {
      nullable_ = search(block, all_nulls_);
      unset_ = nullable_.empty() ? Names() : search(block, implied_nulls_);
    }
    if (nullable_.empty()) return {};
    // If `var.on ? a.arn : null` has given the attribute, its null no longer counts.
    std::map<std::string_view, bool> is_attribute;
    note_attributes(shown, is_attribute);
    for (const std::string_view name : unset_) is_attribute[name] = false;
    Names out = nullable_;
    std::erase_if(out, [&](std::string_view name) { return is_attribute[name]; });
    return out;
  }

 private:
  static bool has_unknown_part(const PlannedAttribute& given) {
    return !given.shown.is_wholly_known();
  }

  /// Notes for each name whether all unknown members of that name are attributes of other objects.
  static void note_attributes(const EvaluatedValue& value, std::map<std::string_view, bool>& out) {
    for (std::size_t i = 0; i < value.size() && !value.is_wholly_known(); ++i) {
      const EvaluatedValue& part = value.elements()[i];
      note_attributes(part, out);
      if (part.is_known() || value.type().is_sequence()) continue;
      bool& are_all = out.try_emplace(value.key(i), true).first->second;
      are_all = are_all && Access::is_left_to_provider(part);
    }
  }

  std::vector<std::string_view> search(BlockInstances& block, NullSearch& nulls) {
    const std::size_t first = tested_.size();
    for (std::size_t i = first; i < plan_.modules().size(); ++i) {
      const ModuleInstance& module = plan_.modules()[i];
      TestedModule& own = tested_[&module] = {&module.facts.module.merged()};
      if (module.call != nullptr) tested_[&module.call->module].add_call(module.call->block, own);
    }
    for (std::size_t i = first; i < plan_.modules().size(); ++i)
      add_unplanned_calls(plan_.modules()[i].facts.module, tested_[&plan_.modules()[i]]);
    const std::vector<PlannedObject>& objects = plan_.planned(block).objects;
    std::set<std::string_view> known;
    for (const PlannedAttribute& one : objects.front().attributes) known.insert(one.name);
    for (const PlannedObject& object : objects)
      for (const PlannedAttribute& one : object.attributes)
        if (has_unknown_part(one)) known.erase(one.name);
    std::vector<std::string_view> names =
        nulls.nullable_names(block.block, tested_[&block.module], known);
    if (block.block.label(0) == data_resource_type &&
        std::ranges::count(names, data_resource_input) != 0)
      names.push_back(data_resource_output);
    return names;
  }

  void add_unplanned_calls(const CheckedModule& start, TestedModule& planned) {
    std::vector<std::pair<const CheckedModule*, TestedModule*>> pending{{&start, &planned}};
    while (!pending.empty()) {
      const auto [module, caller] = pending.back();
      pending.pop_back();
      for (const BlockView& call : module->merged().modules()) {
        const CheckedModule* const called = caller->called.contains(call.label(0))
                                                ? nullptr
                                                : plan_.folders().child_of(*module, call);
        if (called == nullptr) continue;
        const auto [entry, is_new] = unplanned_.emplace(called, TestedModule{&called->merged()});
        caller->add_call(call, entry->second);
        if (is_new) pending.emplace_back(called, &entry->second);
      }
    }
  }

  PlanContext& plan_;
  std::map<const ModuleInstance*, TestedModule> tested_{};
  /// The modules that are mocked or left out.
  std::map<const CheckedModule*, TestedModule> unplanned_{};
  NullSearch all_nulls_{};
  NullSearch implied_nulls_ = NullSearch::without_literals();
  // The latest block, and what each search found in it.
  const BlockInstances* block_ = nullptr;
  Names nullable_{};
  Names unset_{};
};

}  // namespace tfpp::detail
