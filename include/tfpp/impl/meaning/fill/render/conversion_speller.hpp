// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/meaning/fill/render/code.hpp>
#include <tfpp/impl/meaning/fill/render/needs.hpp>

#include <string>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Spells a term of the form `conversion` with no more calls than its place needs.
class ConversionSpeller {
 public:
  ConversionSpeller(const Term& term, const Need& need)
      : wanted_(*term.content->conversion), given_(term.part(0)), need_(need) {}

  /// Returns what the conversion needs of the term that it converts.
  [[nodiscard]] Need inner_need() const {
    if (wanted_.type().is_primitive()) return {};
    return need_to_unify({}, need_);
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
      const bool needs_list = need_.sets && may_be_set && type.is(EvaluatedKind::list);
      if (is_set || needs_list || need_.exact || type.has_dynamic())
        return call_code(wanted_.function(), given);
      return {given.text, given.precedence};
    }
    if (!need_.elements_only && !is_never_null(given_)) return in_full(given);
    if (is_set || need_.exact) return call_code(wanted_.function(), each_element(given));
    return each_element(given);
  }

 private:
  /// Returns whether the place can tell if a value was converted to a primitive `type`.
  [[nodiscard]] bool is_visible(const EvaluatedType& type) const {
    return !type.is_dynamic() && (need_.strings || type.is(EvaluatedKind::number));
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
    const ValueReader reader(value.node(), {});
    if (wanted_.type().depth() > 2) return code_of(wanted_.with_typed_nulls().of(reader, true));
    return code_of(wanted_.of(reader, true));
  }

  const TypedSpelling& wanted_;
  const Term& given_;
  Need need_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
