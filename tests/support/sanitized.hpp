// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>

namespace tfpp_test {

/// Sanitized builds are ten times slower, so they run a tenth of the inputs.
#ifdef __has_feature
#if __has_feature(address_sanitizer)
inline constexpr std::size_t sanitized = 10;
#else
inline constexpr std::size_t sanitized = 1;
#endif
#else
inline constexpr std::size_t sanitized = 1;
#endif

}  // namespace tfpp_test
