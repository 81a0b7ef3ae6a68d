// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>

#include <cstddef>
#include <cstdint>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Asks the processor to load `Lines` cache lines, starting `offset` bytes from `base`. The memory
/// need not exist. A large document does not fit the cache, so waiting for memory is a major cost.
///
/// g++ drops calls to a function that does nothing but prefetch, so force its inlining.
template <std::size_t Lines = 1>
TFPP_ALWAYS_INLINE inline void prefetch(const void* base, std::ptrdiff_t offset = 0) noexcept {
  const std::uintptr_t first =
      reinterpret_cast<std::uintptr_t>(base) + static_cast<std::uintptr_t>(offset);
#pragma GCC unroll 32
  for (std::size_t line = 0; line < Lines; ++line)
    __builtin_prefetch(reinterpret_cast<const void*>(first + 64 * line));  // NOLINT(performance-*)
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
