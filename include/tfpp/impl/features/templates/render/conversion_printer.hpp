// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/templates/render/code.hpp>
#include <tfpp/impl/features/templates/render/type_requirements.hpp>

#include <string>

namespace tfpp::detail {

/// Prints a term of the form `conversion` with only the calls that its requirements demand.
class ConversionPrinter {
 public:
  ConversionPrinter(const Term& term, const TypeRequirements& requirements)
      : wanted_(*term.content->conversion), given_(term.part(0)), requirements_(requirements) {}

  /// Returns the requirements for the term that is converted.
  [[nodiscard]] TypeRequirements inner_requirements() const {
    if (wanted_.type().is_primitive()) return {};
    return requirements_to_unify({}, requirements_);
  }

  [[nodiscard]] Code around(const Code& given) const {
    const EvaluatedType& type = wanted_.type();
    if (wanted_.fallback() != nullptr && !is_never_null(given_)) return in_full(given);
    if (type.is_primitive()) {
      if (!is_visible(type)) return {given.text, given.precedence};
      return call_code(wanted_.function(), given);
    }
    if (!type.is_collection() || type.depth() > 2) return in_full(given);
    const bool is_set = type.is(EvaluatedKind::set);
    if (!is_visible(type.element()) || has_element_type()) {
      const bool may_be_set = !is_never_null(given_) || given_.value.kind() == EvaluatedKind::set;
      const bool needs_list =
          requirements_.set_conversion && may_be_set && type.is(EvaluatedKind::list);
      if (is_set || needs_list || requirements_.exact_type || type.has_dynamic())
        return call_code(wanted_.function(), given);
      return {given.text, given.precedence};
    }
    if (!requirements_.elements_only && !is_never_null(given_)) return in_full(given);
    if (is_set || requirements_.exact_type)
      return call_code(wanted_.function(), each_element(given));
    return each_element(given);
  }

 private:
  /// Returns whether converting to a primitive `type` affects the surrounding expression.
  [[nodiscard]] bool is_visible(const EvaluatedType& type) const {
    return !type.is_dynamic() &&
           (requirements_.string_conversion || type.is(EvaluatedKind::number));
  }

  [[nodiscard]] bool has_element_type() const {
    const EvaluatedType& type = given_.value.type();
    return type.is_collection() && type.element() == wanted_.type().element();
  }

  [[nodiscard]] Code each_element(const Code& given) const {
    const std::string function = wanted_.part(0).function();
    if (wanted_.type().is_sequence())
      return {joined({"[for v in ", given.as_operand(), " : ", function, "(v)]"})};
    return {joined({"{ for k, v in ", given.as_operand(), " : k => ", function, "(v) }"})};
  }

  [[nodiscard]] Code in_full(const Code& given) const {
    const Value value = expr(given.as_operand());
    const ValueReader reader(node_of(value), {});
    if (wanted_.type().depth() > 2) return code_of(wanted_.with_typed_nulls().of(reader, true));
    return code_of(wanted_.of(reader, true));
  }

  const TypedSpelling& wanted_;
  const Term& given_;
  TypeRequirements requirements_;
};

}  // namespace tfpp::detail
