// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/types.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>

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
  if (reading == grammar::Reading::expression) return LoadedForm::template_text;
  if (is_gated(reading)) return LoadedForm::undecided;
  return is_native(reading) ? LoadedForm::native : LoadedForm::literal;
}

}  // namespace tfpp::detail
