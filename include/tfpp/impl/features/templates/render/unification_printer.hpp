// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/templates/render/code.hpp>
#include <tfpp/impl/features/templates/render/type_requirements.hpp>

#include <string>

namespace tfpp::detail {

/// Prints a term of the form `unification` as its part alone, with a call such as `tolist`, or as
/// a conditional whose other branch has the removed type.
class UnificationPrinter {
 public:
  UnificationPrinter(const Term& term, const TypeRequirements& requirements)
      : removed_(*term.content->conversion),
        kept_(term.part(0)),
        requirements_(requirements),
        is_visible_(unifying_is_visible(kept_, removed_.type(), requirements)) {}

  /// Returns the requirements for the term that is converted.
  [[nodiscard]] TypeRequirements inner_requirements() const {
    return is_visible_ ? requirements_to_unify({}, requirements_) : requirements_;
  }

  [[nodiscard]] Code around(const Code& kept) const {
    if (!is_visible_) return kept;
    if (has_equal_call()) return call_code(removed_.function(), kept);
    return {joined({"true ? ", kept.as_operand(Precedence::logical_or), " : ", sample()}),
            Precedence::conditional};
  }

 private:
  [[nodiscard]] bool has_equal_call() const {
    const EvaluatedType& type = removed_.type();
    if (!type.is_collection() || type.depth() > 2) return false;
    if (!type.is(EvaluatedKind::set)) return !may_gain_strings(kept_, type, requirements_);
    // A list stays a list next to a set. The type of a set's elements decides their order.
    return kind_of(kept_) == EvaluatedKind::tuple &&
           (type.element().is_dynamic() || has_only_strings(kept_));
  }

  [[nodiscard]] std::string sample() const {
    const EvaluatedType& type = removed_.type();
    if (type.is_collection() && type.is_sequence() && type.element().is_dynamic())
      return removed_.function() + "([])";
    return to_native(removed_.sample());
  }

  const TypedSpelling& removed_;
  const Term& kept_;
  TypeRequirements requirements_;
  bool is_visible_;
};

}  // namespace tfpp::detail
