// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/testing/tested_value.hpp>

#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// A block or local value that a selector found.
struct Candidate {
  std::string address{};
  /// The C++ location, as in `" (network.hpp:12)"`. Empty for a loaded block.
  std::string origin{};
  TestedValue place{};
  /// Why it may not be among the selected objects, or an empty string.
  std::string doubt{};
  /// How many module calls lead to it.
  std::uint64_t calls = 1;
  /// The name of its schema, if it can have one.
  std::string_view type{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
