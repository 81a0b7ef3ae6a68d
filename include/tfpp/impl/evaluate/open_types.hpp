// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/budget.hpp>
#include <tfpp/api/evaluate/value.hpp>
#include <tfpp/impl/evaluate/rebuilt.hpp>

#include <cstddef>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Removes from the result of a unification what depends on values of unknown type.
///
/// Terraform may know a type that tfpp does not, as for a resource without a schema. `[1, id]` then
/// becomes a list of strings, not of numbers. The structure and the strings hold in either case, so
/// only the other parts become unknown, and only where they meet a value of unknown type.
class OpenTypes {
 public:
  /// @param result what one or more values were converted to
  OpenTypes(EvaluatedValue result, EvaluationBudget& budget)
      : result_(std::move(result)), certain_(result_.type()), budget_(budget) {}

  /// Adds a value whose type was unified to give the type of the result.
  /// @param wanted the constraint; the parts that it fixes are certain
  OpenTypes& add(const EvaluatedValue& source, const EvaluatedType& wanted = {}) {
    is_open_ = is_open_ || !source.has_known_type();
    certain_ = opened(certain_, source, wanted);
    return *this;
  }

  [[nodiscard]] EvaluatedValue certain_part() const {
    return is_open_ ? blurred(result_, certain_) : result_;
  }

 private:
  /// Returns `type` with `any` wherever `source` has a value of unknown type.
  [[nodiscard]] EvaluatedType opened(const EvaluatedType& type, const EvaluatedValue& source,
                                     const EvaluatedType& wanted) const {
    // Nothing is more general than a string.
    if (source.has_known_type() || !wanted.has_dynamic() || type.is(EvaluatedKind::string))
      return type;
    const bool has_parts = source.is_known() || source.type().is_collection();
    if (!has_parts || type.is_dynamic() || type.is_primitive() || !budget_.spend(type.weight()))
      return {};
    if (!type.is_collection()) return opened_structure(type, source, wanted);
    const EvaluatedType inner = wanted.is_collection() ? wanted.element() : EvaluatedType();
    EvaluatedType element = type.element();
    if (!source.is_known())
      element = opened(element, EvaluatedValue::unknown(source.type().element()), inner);
    for (const EvaluatedValue& part : source.elements()) element = opened(element, part, inner);
    return EvaluatedType::collection(type.kind(), std::move(element));
  }

  [[nodiscard]] EvaluatedType opened_structure(const EvaluatedType& type,
                                               const EvaluatedValue& source,
                                               const EvaluatedType& wanted) const {
    if (!source.is_known()) return {};
    const bool is_fixed = wanted.kind() == type.kind();
    std::vector<EvaluatedType> elements = type.elements();
    for (std::size_t i = 0; i < elements.size() && i < source.size(); ++i) {
      elements[i] = opened(elements[i], source.elements()[i],
                           is_fixed ? wanted.elements()[i] : EvaluatedType());
    }
    if (type.is(EvaluatedKind::tuple)) return EvaluatedType::tuple(std::move(elements));
    std::vector<EvaluatedType::Attribute> attributes = type.attributes();
    for (std::size_t i = 0; i < attributes.size(); ++i) {
      const std::size_t at = source.find(attributes[i].name);
      if (at == source.size()) continue;
      attributes[i].type = opened(attributes[i].type, source.elements()[at],
                                  is_fixed ? wanted.attributes()[i].type : EvaluatedType());
    }
    return EvaluatedType::object(std::move(attributes));
  }

  /// Returns what holds of `value` whichever types replace the `any` in `type`.
  [[nodiscard]] EvaluatedValue blurred(const EvaluatedValue& value,
                                       const EvaluatedType& type) const {
    if (!type.has_dynamic() || value.is_null() || value.kind() == EvaluatedKind::string)
      return value;
    // A tuple may become a set, in which the elements have another order.
    const bool may_move =
        type.is_dynamic() && value.kind() == EvaluatedKind::tuple && value.size() > 1;
    if (!value.is_known() && value.type() == type) return value;
    if (!value.is_known() || value.type().is_primitive() || may_move ||
        !budget_.spend(value.kind() == EvaluatedKind::set ? value.weight() : value.size()))
      return with_marks(EvaluatedValue::unknown(type), marks_of(value));
    std::vector<EvaluatedValue> parts;
    parts.reserve(value.size());
    for (std::size_t i = 0; i < value.size(); ++i)
      parts.push_back(blurred(value.elements()[i], part_type(type, i)));
    if (value.type().is_collection()) {
      const EvaluatedType& own = value.type().element();
      return rebuilt(value, own.is(EvaluatedKind::string) ? own : part_type(type, 0),
                     std::move(parts));
    }
    const EvaluatedValue structure = rebuilt(value, {}, std::move(parts));
    return type.is_dynamic() ? Access::with_open_kind(structure) : structure;
  }

  static EvaluatedType part_type(const EvaluatedType& type, std::size_t index) {
    if (type.is_dynamic()) return {};
    if (type.is_collection()) return type.element();
    return type.is(EvaluatedKind::tuple) ? type.elements()[index] : type.attributes()[index].type;
  }

  EvaluatedValue result_;
  EvaluatedType certain_;
  EvaluationBudget& budget_;
  bool is_open_ = false;
};

}  // namespace tfpp::detail
