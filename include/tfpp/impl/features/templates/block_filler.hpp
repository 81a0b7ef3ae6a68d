// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/unlisted_blocks.hpp>
#include <tfpp/impl/document/view/block_walk.hpp>
#include <tfpp/impl/evaluate/linked/linked.hpp>
#include <tfpp/impl/features/templates/filled_expression.hpp>
#include <tfpp/impl/features/templates/filled_providers.hpp>
#include <tfpp/impl/features/templates/indirect_references.hpp>
#include <tfpp/impl/features/templates/instance_guard.hpp>
#include <tfpp/impl/features/templates/removed_variables.hpp>
#include <tfpp/impl/features/templates/replaced_values.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Fills the variables of one top-level block.
class BlockFiller {
 public:
  BlockFiller(FilledVariables& variables, AddedLocals& added, BlockRef block)
      : variables_(variables),
        added_(added),
        block_(block),
        guard_(variables, block,
               instances_for(evaluate_value(repetition_of(block), variables).value)) {}

  void append_to(Tape& tape) {
    walk_block(block_, [this](const ValuePosition& at) { visit(at); });
    values_.copy(tape, block_);
  }

 private:
  static TypeNeed need_at(const ValuePosition& at) {
    const ValuePlace& place = place_of(at.value);
    if (at.is_key) return TypeNeed::converted;
    if (place.block.row() == grammar::locals_block) return TypeNeed::exact;
    if (at.path == "for_each" || at.path.ends_with(".for_each")) return TypeNeed::elements;
    if (!allows_unlisted_blocks(place.block.row()) || place.name == "for_each")
      return TypeNeed::exact;
    return need_of_provider(place);
  }

  void visit(const ValuePosition& at) {
    const ValuePlace& place = place_of(at.value);
    const TextRole role = role_in_template(node_of(at.value), place.reading, at.is_key);
    if (role == TextRole::data) return;
    if (place.reading == grammar::Reading::traversal_list)
      return visit_dependency(node_of(at.value));
    if (is_json_comment(at)) return;
    const TypeNeed need = need_at(at);
    std::optional<Value> value = FilledExpression(variables_, added_, at, role, need).result();
    if (guard_.is_needed(at.value, need != TypeNeed::data))
      value = guard_.around(value.value_or(at.value.to_value()));
    if (value) values_.replace(node_of(at.value), {fitted(*value, at, need)});
  }

  /// An element of `depends_on` gives way to what the variable's value refers to.
  void visit_dependency(ValueRef element) {
    for (const Reference& reference : references_in(element.text(), TextRole::native, {})) {
      const FilledVariable* const variable = variables_.find(reference.address);
      if (variable == nullptr) continue;
      std::vector<Value> elements;
      for (const std::string& address : variable->dependencies())
        elements.emplace_back(expr(address));
      values_.replace(element, std::move(elements));
    }
  }

  /// Returns `value` in a form that its position accepts.
  static Value fitted(const Value& value, const ValuePosition& at, TypeNeed need) {
    const ValuePlace& place = place_of(at.value);
    if (place.role() == grammar::Role::condition) return with_reference(value);
    if (at.is_key) {
      if (node_of(value).is_text()) return value;
      return to_expr(value);
    }
    if (is_gated(place.reading) && node_of(value).is_expression()) return computed(value);
    if (need == TypeNeed::converted && likeness_of(node_of(value)) == BlockLikeness::likely)
      return to_expr(value);
    return value;
  }

  /// Computes a constant for a position at which Terraform's JSON takes no expression.
  static Value computed(const Value& value) {
    const HiddenLibraries hidden;
    EvaluationHooks nothing;
    const EvaluatedArgument result = evaluate_value({node_of(value), {}}, nothing);
    const bool is_public = deep_marks_of(result.value) == EvaluatedMarks::none;
    if (!result.ok() || !result.value.is_wholly_known() || !is_public) return value;
    return TypedSpelling::untyped(result.value);
  }

  FilledVariables& variables_;
  AddedLocals& added_;
  BlockRef block_;
  InstanceGuard guard_;
  ReplacedValues values_{};
};

/// Appends a top-level block with its variables filled.
inline void append_filled(Tape& tape, BlockRef model, FilledVariables& variables,
                          const RemovedVariables& removed, AddedLocals& added) {
  Tape with_providers;
  BlockRef block = model;
  if (FilledProviders(variables).append(with_providers, model))
    block = with_providers.cursor<BlockRef>();
  const std::size_t start = tape.size();
  BlockFiller(variables, added, block).append_to(tape);
  IndirectReferences::apply(added, model, tape, start);
  removed.reject_in(tape.cursor<BlockRef>(start));
}

}  // namespace tfpp::detail
