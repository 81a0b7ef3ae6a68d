// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/grammar/built_ins.hpp>
#include <tfpp/impl/tools/plans/plan_writer.hpp>
#include <tfpp/impl/tools/plans/planned_body.hpp>

#include <cstddef>
#include <set>
#include <string>
#include <vector>

namespace tfpp::detail {

/// Evaluates the provider configurations for guards. Use it after the diagnostics of the plan are
/// finished, because an error in a configuration that nothing uses does not stop Terraform.
class PlanProviders {
 public:
  explicit PlanProviders(PlanContext& plan) : plan_(plan), writer_{plan} {}

  /// Returns the instances of the `provider` blocks in all planned modules, and the empty
  /// configurations that Terraform implies for the objects of `plan`.
  std::vector<ResourceChange> written(const Plan& plan) {
    add_module(plan_.root());
    std::vector<ResourceChange> out = writer_.written().changes;
    out.insert(out.end(), uncounted_.begin(), uncounted_.end());
    std::set<std::string> known{"", std::string(built_in_provider)};
    for (const ResourceChange& one : out) known.insert(one.provider);
    for (const auto* objects : {&plan.changes, &plan.reads}) {
      for (const ResourceChange& object : *objects) {
        const std::string name = object.provider.substr(object.provider.rfind('/') + 1);
        if (name.contains('.') || !known.insert(object.provider).second) continue;
        out.push_back({.address = "provider." + object.provider,
                       .type = name,
                       .action = ChangeAction::create,
                       .after = JsonValue(Object()),
                       .provider = object.provider});
      }
    }
    return out;
  }

 private:
  static bool is_replaced(const ModuleInstance& module, const BlockView& provider) {
    const CheckedModule& own = module.facts.module;
    return module.call != nullptr &&
           !own.passed_provider(module.call->block, own.provider_key(provider_named_by(provider)))
                .empty();
  }

  /// The planner has already been this deep.
  void add_module(ModuleInstance& module) {
    for (const BlockView& block : module.facts.blocks) {
      if (block.row() == grammar::provider_block && !is_replaced(module, block))
        add(plan_.instances(module, block));
      if (block.row() != grammar::module_block) continue;
      BlockInstances& call = plan_.instances(module, block);
      for (ModuleInstance* const child : call.children)
        if (child != nullptr && call.list.is_known) add_module(*child);
    }
  }

  void add(BlockInstances& block) {
    if (!block.list.is_known) {
      uncounted_.push_back({.address = block.site().address(),
                            .type = std::string(block.block.label(0)),
                            .name = std::string(alias_of(block.block)),
                            .action = ChangeAction::other,
                            .reason = block.causes.text(),
                            .provider = provider_used_by(block)});
      return;
    }
    for (std::size_t i = 0; i < block.list.all.size(); ++i) {
      PlanScope scope(plan_, block.site(i));
      const ObjectShape shape(block);
      std::vector<PlannedAttribute>& attributes = plan_.planned(block).objects[i].attributes;
      attributes = PlannedBody(scope, shape).attributes(block.block, block.schema, {});
      // No other part of a plan has ephemeral values, so messages know only the other mark.
      for (PlannedAttribute& one : attributes)
        if (has_mark(deep_marks_of(one.shown), EvaluatedMarks::ephemeral))
          one.shown = with_marks(one.shown, EvaluatedMarks::sensitive);
    }
    writer_.resources.push_back(&block);
  }

  PlanContext& plan_;
  PlanWriter writer_;
  std::vector<ResourceChange> uncounted_{};
};

}  // namespace tfpp::detail
