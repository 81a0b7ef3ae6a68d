// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/types.hpp>

#include <cstdint>

namespace tfpp::detail {

/// How a loaded string is stored. The reading of its position decides.
enum class LoadedForm : std::uint8_t {
  /// A template, stored as plain text, as an expression, or as a mix of both.
  template_text,
  /// Literal text.
  literal,
  /// Literal for some targets and a template for others. Stored verbatim if it has markers.
  undecided,
  /// An expression without `${ }`.
  native,
  /// Stored verbatim.
  raw,
};

constexpr LoadedForm loaded_form(grammar::Reading reading) noexcept {
  using grammar::Reading;
  switch (reading) {
    case Reading::expression:
      return LoadedForm::template_text;
    case Reading::module_address:
    case Reading::module_version:
    case Reading::backend_argument:
    case Reading::lifecycle_bool:
    case Reading::mock_data:
      return LoadedForm::undecided;
    case Reading::traversal:
    case Reading::traversal_list:
    case Reading::native_expression:
    case Reading::native_expression_list:
      return LoadedForm::native;
    default:
      return LoadedForm::literal;
  }
}

}  // namespace tfpp::detail
