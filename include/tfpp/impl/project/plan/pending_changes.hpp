// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/instances/addresses.hpp>
#include <tfpp/impl/check/module/referenced_block.hpp>
#include <tfpp/impl/check/module/value_references.hpp>
#include <tfpp/impl/project/plan/plan_context.hpp>

#include <cstddef>
#include <optional>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Decides whether a data source depends on a resource that the plan creates. Terraform then reads
/// it only during the apply.
/// @see https://developer.hashicorp.com/terraform/language/data-sources#data-resource-dependencies
class PendingChanges {
 public:
  explicit PendingChanges(PlanContext& plan) : plan_(plan) {}

  /// @param block a data source, or a call around one
  bool precede(BlockInstances& block) {
    std::optional<bool>& known = plan_.planned(block).follows_changes;
    if (known) return *known;
    bool waits = block.module.call != nullptr && precede(*block.module.call);
    for (const ValueReader element : block.block.get("depends_on"))
      if (const auto parsed = parse_bare_reference(element))
        waits = waits || are_named_by(block.module, parsed->tree().root(), /*takes_calls=*/true);
    if (block.is_data() && !waits) {
      // A direct reference to a resource counts as if `depends_on` listed it.
      for_each_value_in(block.block, [&](const ValuePosition& at) {
        if (!holds_text(at.value)) return;
        for_each_reference_in(
            at.value,
            [&](const SyntaxNode& reference, const ValueReader&) {
              waits = waits || are_named_by(block.module, reference, /*takes_calls=*/false);
            },
            at.is_key);
      });
    }
    return known.emplace(waits);
  }

 private:
  bool are_named_by(ModuleInstance& module, const SyntaxNode& reference, bool takes_calls) {
    const ReferenceSteps steps(reference);
    const BlockView block = ReferencedBlock::of(module.facts.module, steps).block;
    // A reference to one output does not wait for the whole module.
    const bool is_whole_call = takes_calls && steps.skip_key(2) == steps.size();
    return block && (is_whole_call || &block.row() == &grammar::resource_block) &&
           are_in(module, block);
  }

  bool are_in(ModuleInstance& module, const BlockView& block) {
    if (&block.row() != &grammar::resource_block && &block.row() != &grammar::module_block)
      return false;
    BlockInstances& all = plan_.instances(module, block);
    std::optional<bool>& known = plan_.planned(all).has_changes;
    if (known) return *known;
    bool has_any = all.is_resource() && all.list.has_any() &&
                   !plan_.imports.contains(block_address_of(all.site().address()));
    for (ModuleInstance* child : all.children) {
      for (std::size_t i = 0; child != nullptr && !has_any && i < child->facts.blocks.size(); ++i)
        has_any = are_in(*child, child->facts.blocks[i]);
    }
    return known.emplace(has_any);
  }

  PlanContext& plan_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
