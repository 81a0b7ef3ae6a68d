// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/templates/render/common_types.hpp>
#include <tfpp/impl/features/templates/render/compound_terms.hpp>

#include <cstddef>
#include <optional>
#include <utility>

namespace tfpp::detail {

/// Converts a term to a type, as Terraform converts a variable's value. Lists and objects keep
/// their order and comments. What only Terraform can convert becomes a term of the form
/// `conversion`.
class TermConversion {
 public:
  explicit TermConversion(TypedSpelling wanted) : wanted_(std::move(wanted)) {}

  /// @pre The value of `term` converts.
  [[nodiscard]] Term of(const Term& term) const {
    Term out = converted(term);
    out.depends_on_values |= term.depends_on_values;
    return out;
  }

 private:
  [[nodiscard]] const EvaluatedType& type() const noexcept { return wanted_.type(); }

  [[nodiscard]] Term converted(const Term& term) const {
    if (term.value.is_null()) return with_marks(of_null(), marks_of(term.value));
    const bool may_take_default = wanted_.fallback() != nullptr && !is_never_null(term);
    const bool fits =
        type().is_dynamic() || (term.value.type() == type() && wanted_.defaults() == nullptr);
    if (fits && !may_take_default) return term;
    if (type().is_primitive()) {
      const EvaluatedValue value = value_as(term, type());
      if (value.is_known()) return constant_term(value);
    } else if (const std::optional<Term> compound = as_list_or_object(term)) {
      if (compound->value.type().is_sequence() == type().is_sequence())
        return of_compound(*compound);
    }
    return left_to_terraform(term);
  }

  [[nodiscard]] Term of_null() const {
    const EvaluatedValue* const fallback = wanted_.fallback();
    if (fallback == nullptr) return constant_term(EvaluatedValue::null(type().without_optional()));
    if (!fallback->is_wholly_known())
      fail({"cannot compute a default in a variable's declaration"});
    return TermConversion(TypedSpelling(type(), wanted_.defaults())).of(constant_term(*fallback));
  }

  [[nodiscard]] Term left_to_terraform(const Term& term) const {
    Term out = term_of(TermForm::conversion, {.parts = {{term}}, .conversion = wanted_});
    out.value =
        with_marks(EvaluatedValue::unknown(type().without_optional()), marks_of(term.value));
    const bool has_default = wanted_.fallback() != nullptr && !wanted_.fallback()->is_null();
    if (has_default || is_never_null(term)) out.value = out.value.never_null();
    out.failure = term.failure;
    out.cannot_fail = term.cannot_fail;
    return out;
  }

  [[nodiscard]] Term of_compound(const Term& compound) const {
    if (type().is(EvaluatedKind::object)) return of_attributes(compound);
    if (type().is(EvaluatedKind::tuple) && type().elements().size() != compound.parts().size())
      return left_to_terraform(compound);
    TermContent content = *compound.content;
    for (std::size_t i = 0; i < content.parts.size(); ++i)
      content.parts[i].term = TermConversion(wanted_.part(i)).of(content.parts[i].term);
    if (type().is(EvaluatedKind::tuple)) return list_term(std::move(content));
    if (type().is(EvaluatedKind::map)) return as_collection(object_term(std::move(content)));
    return as_collection(list_term(std::move(content)));
  }

  [[nodiscard]] Term of_attributes(const Term& object) const {
    const auto& attributes = type().attributes();
    TermContent content{.comments = object.content->comments};
    for (TermPart member : object.parts()) {
      const std::size_t i = type().find(*string_of(*member.key));
      if (i == attributes.size()) continue;
      member.term = TermConversion(wanted_.part(i)).of(member.term);
      content.parts.push_back(std::move(member));
    }
    for (std::size_t i = 0; i < attributes.size(); ++i) {
      if (object.value.find(attributes[i].name) != object.value.size()) continue;
      content.parts.push_back(
          {TermConversion(wanted_.part(i)).of_null(), key_term(attributes[i].name)});
      content.parts.back().is_default = true;
    }
    return object_term(std::move(content));
  }

  /// Gives a tuple or an object whose parts are converted the type of the collection.
  [[nodiscard]] Term as_collection(Term compound) const {
    const EvaluatedType wanted = type().without_optional();
    const EvaluatedValue value = convert(compound.value, wanted).value;
    const bool keeps_parts = !unifying_changes_values(types_of_parts(compound));
    if (value.is_known() && value.has_known_type()) {
      // The elements have shown what `any` stands for.
      if (value.type() != wanted) return TermConversion(TypedSpelling(value.type())).of(compound);
      if (keeps_parts) {
        compound.value = value;
        return compound;
      }
    }
    if (keeps_parts && !wanted.is(EvaluatedKind::set) && !has_number_next_to_unknown(compound))
      return compound;
    const TypedSpelling any(EvaluatedType::collection(wanted.kind(), {}));
    return TermConversion(any).left_to_terraform(compound);
  }

  /// A number or a bool becomes a string if an element of unknown type is one.
  static bool has_number_next_to_unknown(const Term& compound) {
    for (const EvaluatedValue& element : compound.value.elements())
      if (element.type().is_primitive() && element.kind() != EvaluatedKind::string) return true;
    return false;
  }

  TypedSpelling wanted_;
};

inline Term converted_term(const Term& term, const EvaluatedType& type) {
  return TermConversion(TypedSpelling(type)).of(term);
}

}  // namespace tfpp::detail
