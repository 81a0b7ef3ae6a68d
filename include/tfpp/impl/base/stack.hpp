// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <cstdint>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns how far the stack has grown. A sanitizer may keep local variables elsewhere.
inline std::uintptr_t stack_position() noexcept {
  return reinterpret_cast<std::uintptr_t>(__builtin_frame_address(0));
}

inline std::size_t stack_used_since(std::uintptr_t start) noexcept {
  const std::uintptr_t now = stack_position();
  return now < start ? start - now : now - start;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
