// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstdint>

namespace tfpp {

/// The precedence of an expression's outermost operator, from lowest to highest.
/// @see https://developer.hashicorp.com/terraform/language/expressions/operators
enum class Precedence : std::uint8_t {
  conditional,
  logical_or,
  logical_and,
  equality,
  comparison,
  additive,
  multiplicative,
  unary,
  primary,
};

}  // namespace tfpp
