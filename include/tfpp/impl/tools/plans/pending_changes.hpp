// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/instances/addresses.hpp>
#include <tfpp/impl/features/check/module/referenced_block.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>
#include <tfpp/impl/tools/plans/plan_imports.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <tuple>
#include <vector>

namespace tfpp::detail {

/// Decides whether a data source depends on a resource that the plan creates. Terraform then reads
/// it only during the apply.
/// @see https://developer.hashicorp.com/terraform/language/data-sources#data-resource-dependencies
class PendingChanges {
 public:
  /// @param block a data source, or a call around one
  static bool precede(PlanContext& plan, BlockInstances& block) {
    std::optional<bool>& known = plan.planned(block).follows_changes;
    if (!known)
      known = (block.module.call != nullptr && precede(plan, *block.module.call)) ||
              PendingChanges(plan).search(block);
    return known.value_or(false);
  }

  /// Returns whether it depends on an imported object, which may or may not need a change.
  /// @pre `precede` has returned false.
  static bool may_precede(PlanContext& plan, BlockInstances& block) {
    return plan.planned(block).follows_import ||
           (block.module.call != nullptr && may_precede(plan, *block.module.call));
  }

 private:
  /// Which references count: those to resources, also those to modules, or all.
  enum class Reach : std::uint8_t { resources, listed, all };

  /// A block or a value, everything in which counts.
  struct Part {
    ModuleInstance* module = nullptr;
    BlockView block{};
    ValueReader value{};
  };

  explicit PendingChanges(PlanContext& plan) : plan_(plan) {}

  bool search(BlockInstances& start) {
    follow(start.module, start.block.argument("depends_on"),
           start.is_call() ? Reach::all : Reach::listed);
    // A direct reference counts as if `depends_on` listed it. With a condition, an indirect one
    // does too.
    const bool has_condition =
        !start.block.static_block(grammar::data_lifecycle_block.name).blocks().empty();
    if (start.is_data())
      follow(start.module, start.block, has_condition ? Reach::all : Reach::resources);
    while (!pending_.empty() && !is_found_ && plan_.spend(16, start.site())) {
      const Part next = pending_.back();
      pending_.pop_back();
      add_calls_around(*next.module);
      next.block ? enter(*next.module, next.block) : follow(*next.module, next.value, Reach::all);
    }
    plan_.planned(start).follows_import = has_import_;
    return is_found_;
  }

  void add(const Part& part) {
    if (seen_.emplace(part.module, node_of(part.block), node_of(part.value)).second)
      pending_.push_back(part);
  }

  /// Everything in a module depends on what decides the instances of its calls.
  void add_calls_around(const ModuleInstance& module) {
    for (BlockInstances* call = module.call; call != nullptr; call = call->module.call) {
      for (const std::string_view name : {"count", "for_each", "depends_on"})
        if (const ValueReader value = call->block.argument(name); value.exists())
          add({&call->module, {}, value});
    }
  }

  void note_resource(ModuleInstance& module, const BlockView& block) {
    BlockInstances& all = plan_.instances(module, block);
    if (is_found_ || !all.list.has_any()) return;
    is_found_ = !plan_.imports.contains(block_address_of(all.site().address()));
    for (std::size_t i = 0;
         !is_found_ && all.list.is_known && i < all.list.all.size() && plan_.spend(4, all.site());
         ++i)
      is_found_ = PlanImports::origin_of(plan_, all.site(i)) == PlannedOrigin::created;
    has_import_ = has_import_ || !is_found_;
  }

  void enter(ModuleInstance& module, const BlockView& block) {
    if (block.row() == grammar::resource_block) note_resource(module, block);
    if (!is_found_) follow(module, block, Reach::all);
    if (block.row() != grammar::module_block) return;
    for (ModuleInstance* child : plan_.instances(module, block).children) {
      if (child == nullptr) continue;
      for (const BlockView& inner : child->facts.blocks)
        if (inner.row() == grammar::resource_block || inner.row() == grammar::module_block)
          add({child, inner});
    }
  }

  void follow(ModuleInstance& module, const BlockView& block, Reach reach) {
    for_each_value_in(block, [&](const ValuePosition& at) {
      if (holds_text(at.value)) follow(module, at.value, reach);
    });
  }

  void follow(ModuleInstance& module, const ValueReader& value, Reach reach) {
    if (value.exists())
      for_each_reference_in(value, [&](const SyntaxNode& reference, const ValueReader&) {
        follow(module, reference, reach);
      });
  }

  void follow(ModuleInstance& module, const SyntaxNode& reference, Reach reach) {
    const ReferenceSteps steps(reference);
    const BlockView block = ReferencedBlock::of(module.facts.module, steps).block;
    const bool is_call = block && block.row() == grammar::module_block;
    if (block && block.row() == grammar::resource_block) note_resource(module, block);
    if (reach == Reach::resources || (reach == Reach::listed && block && !is_call)) return;
    if (steps.starts_with(AddressKind::local))
      add({&module, {}, module.facts.scope.local_source(steps[1])});
    if (steps.starts_with(AddressKind::variable) && module.call != nullptr)
      add({&module.call->module, {}, module.call->arguments.get(steps[1])});
    if (!block) return;
    // After a splat or a computed key, Terraform sees only a reference to the whole call.
    const std::size_t output = steps.is_key(2) ? 3 : 2;
    if (!is_call || !steps.is_name(output)) return add({&module, block});
    for (ModuleInstance* child : plan_.instances(module, block).children)
      if (child != nullptr)
        add({child, child->facts.module.find(grammar::output_block.name, {steps[output]})});
  }

  PlanContext& plan_;
  std::vector<Part> pending_{};
  std::set<std::tuple<const ModuleInstance*, NodeRef, NodeRef>> seen_{};
  bool is_found_ = false;
  bool has_import_ = false;
};

}  // namespace tfpp::detail
