// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/convert.hpp>
#include <tfpp/type.hpp>

#include <map>
#include <memory>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// The defaults of optional attributes in a type constraint.
struct TypeDefaults {
  bool is_object = false;
  bool is_tuple = false;
  /// The defaults of an object's attributes.
  std::map<std::string, EvaluatedValue, std::less<>> values{};
  /// The defaults of nested types, by attribute name or index. Collection elements use `""`.
  std::map<std::string, std::shared_ptr<const TypeDefaults>, std::less<>> inner{};

  [[nodiscard]] const TypeDefaults* find(bool is_part, const std::string& name) const;
};

/// A type constraint that values can be converted to, with the defaults of its optional attributes.
class TypeConstraint {
 public:
  /// Creates the constraint `any`.
  TypeConstraint() = default;
  /// Takes linear time, apart from sorting attributes.
  explicit TypeConstraint(const Type& type);

  /// @param type a valid constraint that was parsed from `source`
  TypeConstraint(const SyntaxNode& type, std::string_view source);

  /// Returns the type, with its optional attributes marked.
  [[nodiscard]] const EvaluatedType& type() const noexcept { return type_; }
  /// Returns null if no attribute has a default.
  [[nodiscard]] const TypeDefaults* defaults() const noexcept { return defaults_.get(); }

  /// Applies defaults to missing or null attributes, then converts. Terraform does this with every
  /// variable value.
  [[nodiscard]] Converted convert(const EvaluatedValue& value) const;
  [[nodiscard]] Converted convert(const EvaluatedValue& value, EvaluationBudget& budget) const;

 private:
  /// @param defaults null if there are none
  static EvaluatedValue filled(const EvaluatedValue& value, const TypeDefaults* defaults);

  static EvaluatedValue filled_elements(const EvaluatedValue& value, const TypeDefaults& defaults);

  static EvaluatedValue filled_members(const EvaluatedValue& value, const TypeDefaults& defaults);

  EvaluatedType type_{};
  std::shared_ptr<const TypeDefaults> defaults_{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/functions/evaluator/type_constraint.ipp>
#endif
