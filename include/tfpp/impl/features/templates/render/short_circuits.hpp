// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/templates/render/removed_types.hpp>

#include <cstddef>
#include <optional>

/// Removes the operands of `? :`, `%{ if }`, `&&` and `||` that no longer matter.
namespace tfpp::detail {

/// Gives a branch the type that it has in common with the other. Returns nothing if that type is
/// unknown.
inline std::optional<Term> with_common_type(const Term& chosen, const Term& other,
                                            const Term& conditional) {
  const EvaluatedValue& result = conditional.value;
  const bool is_directive = conditional.node().kind() == SyntaxKind::template_if;
  const bool are_types_known = chosen.value.has_known_type() && other.value.has_known_type();
  if (result.has_known_type() && (are_types_known || result.is_wholly_known()))
    return converted_term(chosen, result.type());
  const EvaluatedType& type = chosen.value.type();
  if (is_empty_collection(other.value) && other.value.type().depth() == 1 &&
      chosen.value.size() != 0) {
    if (type.is(EvaluatedKind::tuple)) return converted_term(chosen, EvaluatedType::list({}));
    if (type.is(EvaluatedKind::object)) return converted_term(chosen, EvaluatedType::map({}));
  }
  if (chosen.value.is_null() || is_empty_collection(chosen.value)) {
    if (other.value.kind() != EvaluatedKind::set) return chosen;
    return converted_term(chosen, other.value.type());
  }
  const bool is_set_next_to_empty = type.is(EvaluatedKind::set) && is_empty_collection(other.value);
  if (is_set_next_to_empty || !unifying_changes_values({type, other.value.type()}))
    return is_directive ? chosen : unified_with(chosen, other.value.type());
  if (result.has_known_type()) return converted_term(chosen, result.type());
  return std::nullopt;
}

inline Term reduced_conditional(const Term& whole) {
  std::optional<bool> truth = truth_of(whole.part(0));
  const Term& yes = whole.part(1);
  const Term& no = whole.part(2);
  const bool are_both_constant = whole.depends_on_values && !whole.failure &&
                                 yes.has_constant_value() && no.has_constant_value();
  if (!truth && are_both_constant && equal(yes.value, no.value) == true) truth = true;
  if (!truth) return constant_folded(whole);
  const Term& chosen = *truth ? yes : no;
  const Term& other = *truth ? no : yes;
  if (chosen.failure || (whole.failure && other.failure)) return mark_dependent_and_fold(chosen);
  if (whole.failure) return whole;
  const std::optional<Term> branch = with_common_type(chosen, other, whole);
  if (!branch) return whole;
  return with_marks(mark_dependent_and_fold(*branch), marks_of(whole.value));
}

/// `true && a` and `false || a` become `a`. The evaluator decides the other cases.
inline Term reduced_operator(const Term& whole) {
  const SyntaxOperator op = whole.node().op();
  const bool is_logical = op == SyntaxOperator::logical_and || op == SyntaxOperator::logical_or;
  if (!is_logical || whole.failure || whole.has_constant_value() || !whole.depends_on_values)
    return constant_folded(whole);
  for (std::size_t i = 0; i < 2; ++i) {
    if (truth_of(whole.part(i)) != (op == SyntaxOperator::logical_and)) continue;
    const Term& rest = whole.part(1 - i);
    // These operators take null for false, but a condition does not.
    const bool is_null_for_some_elements = rest.iterator_owner != nullptr &&
                                           rest.value.kind() == EvaluatedKind::boolean &&
                                           !is_never_null(rest);
    if (is_null_for_some_elements) break;
    return with_marks(mark_dependent_and_fold(converted_term(rest, EvaluatedType::boolean())),
                      marks_of(whole.value));
  }
  return whole;
}

}  // namespace tfpp::detail
