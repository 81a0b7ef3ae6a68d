// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/plans/plan_objects.hpp>
#include <tfpp/impl/tools/plans/plan_origin.hpp>
#include <tfpp/impl/tools/plans/plan_writer.hpp>

#include <cstddef>

namespace tfpp::detail {

/// Works out what a block that the plan leaves out may stand for, so that it stops only the guards
/// that it could concern. Use it after the diagnostics of the plan are finished, because an error
/// in an instance that may not exist does not stop Terraform.
class GapPlanner {
 public:
  static PlanOrigin::Gap gap_of(PlanContext& plan, BlockInstances& block) {
    plan.plans_gaps = true;
    GapPlanner planner(plan);
    planner.add(block);
    if (!planner.is_whole_ || plan.findings.refusal()) return {.is_whole = false};
    return {planner.writer_.written().changes};
  }

 private:
  explicit GapPlanner(PlanContext& plan) : plan_(plan), writer_{plan} {}

  void add(BlockInstances& block) {
    if (!block.is_call()) writer_.resources.push_back(&block);
    for (std::size_t i = 0; i < plan_.planned(block).objects.size() && is_whole_; ++i) {
      is_whole_ = plan_.findings.has_stack(block.module.depth, block.site()) &&
                  (block.is_call()
                       ? block.called != nullptr && !plan_.planned(block).objects[i].mock.is_known()
                       : PlanObject(plan_, block, i).ensure());
      if (!is_whole_ || !block.is_call()) continue;
      if (block.children[i] == nullptr) plan_.enter(block, i);
      ModuleInstance& module = *block.children[i];
      for (const BlockView& top : module.facts.blocks)
        for (const BlockView& one : repeatable_in(top)) add(plan_.instances(module, one));
    }
  }

  PlanContext& plan_;
  PlanWriter writer_;
  bool is_whole_ = true;
};

}  // namespace tfpp::detail
