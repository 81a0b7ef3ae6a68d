// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/budget.hpp>
#include <tfpp/api/evaluate/value.hpp>
#include <tfpp/error.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Why a value does not convert.
struct ConversionProblem {
  /// The mismatch: `expected a number, but found a tuple`.
  std::string message{};
  /// The path within the value, such as `.name[0]["key"]`; empty for the value itself.
  std::string path{};

  /// Returns the path and the message: `.name: expected a number, but found a tuple`.
  [[nodiscard]] std::string text() const;
  /// Returns a sentence about the value: `The default is invalid: expected a number, ...`.
  [[nodiscard]] std::string about(std::string_view value) const;
};

/// The result of a conversion.
struct Converted {
  /// Unknown if the conversion failed.
  EvaluatedValue value{};
  std::optional<ConversionProblem> problem{};
  /// Whether a numeric string gave an unknown number, because it is too long or out of range.
  bool has_unread_number = false;

  [[nodiscard]] bool ok() const noexcept { return !problem; }
};

/// The origin of an unknown value whose type Terraform knows no better than tfpp.
inline constexpr std::uint32_t origin_without_type = 0xFFFFFFFFU;

/// Returns whether Terraform lacks each type in a value that tfpp lacks. Linear.
bool lacks_types_for_terraform(const EvaluatedValue& value);

/// Returns whether Terraform certainly finds no common type, although some parts have no type.
/// @param types those of `values`, or of their parts
bool never_unify(const std::vector<EvaluatedValue>& values, std::vector<EvaluatedType> types,
                 EvaluationBudget& budget);

/// Converts a value to a type, as Terraform does for function arguments and variable defaults:
/// between numbers and strings, from tuples to lists, and from objects to maps. An unknown value
/// stays unknown, and fails only if no value of its type could convert.
///
///     convert(EvaluatedValue::string("12"), EvaluatedType::number())       12
///     convert(EvaluatedValue::string("x"), EvaluatedType::number())
///         expected a number, but this string is not numeric
///
/// @param type may contain `any` and optional attributes; missing attributes become null
/// @see https://developer.hashicorp.com/terraform/language/expressions/types#type-conversion
Converted convert(const EvaluatedValue& value, const EvaluatedType& type, EvaluationBudget& budget);
/// Returns a budget that is in proportion to the value to convert.
inline EvaluationBudget conversion_budget(const EvaluatedValue& value) noexcept {
  return EvaluationBudget(EvaluationBudget::default_steps + 64 * value.weight());
}
/// Converts within the `conversion_budget`.
Converted convert(const EvaluatedValue& value, const EvaluatedType& type);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/evaluate/convert.ipp>
#endif
