// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/references.hpp>
#include <tfpp/impl/features/templates/render/reduction.hpp>
#include <tfpp/impl/features/templates/render/term_types.hpp>

#include <cstddef>
#include <optional>

/// Folds a condition that tests whether a block has instances:
///
///     length(aws_eip.own) > 0 ? aws_eip.own[0].id : null
///
/// The condition is also a dependency. So it is removed only if the remaining branch refers to the
/// block.
namespace tfpp::detail {

inline bool refers_to(const Term& term, const Address& address) {
  const std::optional<Reference> named = address_named_by(term);
  if (named && named->address == address) return true;
  if (!term.content) return false;
  for (const TermPart& part : term.parts())
    if (refers_to(part.term, address)) return true;
  return false;
}

/// Returns `a.b` for the term `length(a.b)`.
inline std::optional<Address> address_measured_by(const Term& term) {
  const bool is_length = term.form == TermForm::call && term.content->function == "length";
  if (!is_length || term.parts().size() != 1 || term.node().expands()) return std::nullopt;
  const std::optional<Reference> named = address_named_by(term.part(0));
  if (!named || named->end != term.part(0).node().end_offset()) return std::nullopt;
  return named->address;
}

/// @param operands the condition and the branches of a conditional
inline void fold_instance_count_condition(Reduction& reduction, TermContent& operands) {
  Term& condition = operands.parts[0].term;
  const bool is_own_operation =
      condition.form == TermForm::operation && condition.source.get() == &reduction.source();
  if (!is_own_operation || condition.node().kind() != SyntaxKind::binary) return;
  const std::optional<Address> block = address_measured_by(condition.part(0));
  if (!block || !condition.part(1).has_constant_value()) return;
  const std::optional<std::size_t> instances = reduction.scope().instances_of(block->text());
  if (!instances) return;

  const Term length = constant_term(EvaluatedValue::count(*instances));
  const Term comparison = reduction.evaluated(
      condition.node(), term_of(TermForm::operation, {{{length}, condition.parts()[1]}}));
  const std::optional<bool> truth = truth_of(comparison);
  if (!truth) return;
  const Term& remaining = operands.parts[*truth ? 1 : 2].term;
  if (refers_to(remaining, *block)) condition = mark_dependent_and_fold(comparison);
}

}  // namespace tfpp::detail
