// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/templates/render/term_conversion.hpp>
#include <tfpp/impl/features/templates/render/term_types.hpp>

#include <memory>
#include <optional>
#include <string>
#include <utility>

/// `? :` and `coalesce` give all their operands one type. An operand that is removed therefore
/// still converts one whose type only Terraform knows.
namespace tfpp::detail {

inline Term unified_with(const Term& kept, const EvaluatedType& removed);

/// Returns the type that a part of a list or an object meets in `removed`, or a dynamic one.
inline EvaluatedType type_for_part(const TermPart& part, const EvaluatedType& removed) {
  if (removed.is_collection()) return removed.element();
  if (!part.key) {
    if (removed.elements().empty()) return {};
    for (const EvaluatedType& element : removed.elements())
      if (element != removed.elements().front()) return {};
    return removed.elements().front();
  }
  const std::optional<std::string> name = string_of(*part.key);
  if (!name || removed.find(*name) == removed.attributes().size()) return {};
  return removed.attributes()[removed.find(*name)].type;
}

/// Unifies each part by itself, so that a loop over the result can still be written out.
inline Term with_unified_parts(const Term& compound, const EvaluatedType& removed) {
  TermContent content = *compound.content;
  for (TermPart& part : content.parts)
    part.term = unified_with(part.term, type_for_part(part, removed));
  Term out = compound;
  out.content = std::make_shared<const TermContent>(std::move(content));
  out.stored = {};
  return out;
}

/// Returns `kept` as Terraform would convert it next to a value of the type `removed`.
inline Term unified_with(const Term& kept, const EvaluatedType& removed) {
  if (kept.failure || kept.value.has_known_type()) return kept;
  const bool has_strings = contains_kind(removed, EvaluatedKind::string);
  if (!has_strings && !contains_kind(removed, EvaluatedKind::list) &&
      !contains_kind(removed, EvaluatedKind::set))
    return kept;
  if (removed.is_primitive()) {
    if (!kept.value.type().is_dynamic() || has_only_strings(kept)) return kept;
    return converted_term(kept, removed);
  }
  if (has_part_for_each_element(kept)) return with_unified_parts(kept, removed);
  Term out =
      term_of(TermForm::unification, {.parts = {{kept}}, .conversion = TypedSpelling(removed)});
  out.value = kept.value;
  out.cannot_fail = kept.cannot_fail;
  if (kept.value.kind() == EvaluatedKind::set && removed.is(EvaluatedKind::list)) {
    out.value = with_marks(EvaluatedValue(), marks_of(kept.value));
  } else if (kept.equivalent && kept.equivalent->is_compound()) {
    set_equivalent(out, unified_with(*kept.equivalent, removed));
  }
  return out;
}

}  // namespace tfpp::detail
