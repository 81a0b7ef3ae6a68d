// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/diagnostic/finding.hpp>

#include <cstddef>
#include <cstdint>

namespace tfpp::detail {

/// The zero-based index of a JSON token, not counting `:` and `,`. In native syntax, the byte
/// offset of a token.
using TokenIndex = std::uint32_t;
inline constexpr TokenIndex no_token = UINT32_MAX;

/// A part of a block that Terraform validates only when it uses it. See load/lazy_parts.hpp.
enum class LazyPart : std::uint8_t {
  none,
  resource_connection,
  provisioner_connection,
  /// A type-specific argument of a provisioner in a `removed` block.
  provisioner_setting,
};

/// A finding located by token. The loader does not track lines and columns; `FindingLocator`
/// computes them afterward.
struct LoadProblem : Finding {
  static constexpr std::size_t no_offset = static_cast<std::size_t>(-1);

  TokenIndex token = no_token;
  /// The token of an earlier declaration that this one conflicts with.
  TokenIndex earlier = no_token;
  /// The offending bytes of a string's decoded value, or `no_offset` for the whole token.
  std::size_t begin = no_offset;
  std::size_t size = 0;
  /// The tape offset of the enclosing top-level block.
  std::size_t block = no_offset;
  LazyPart part = LazyPart::none;
};

/// Limits the findings per file. A file that is not a configuration can have one on every line.
inline constexpr std::size_t max_load_problems = 1000;

}  // namespace tfpp::detail
