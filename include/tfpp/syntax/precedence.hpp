// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstdint>

namespace tfpp {
inline namespace v1 {

/// How tightly the outermost operator of an expression binds, loosest first.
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

}  // namespace v1
}  // namespace tfpp
