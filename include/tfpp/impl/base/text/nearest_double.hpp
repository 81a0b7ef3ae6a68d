// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/float_bits.hpp>

#include <cerrno>
#include <charconv>
#include <clocale>
#include <cstdlib>
#include <optional>
#include <string>
#include <string_view>

namespace tfpp::detail::text {

/// Converts a valid JSON number. Returns nothing if it would overflow, or underflow to zero.
inline std::optional<double> nearest_double(std::string_view number) {
#ifdef __cpp_lib_to_chars
  double value = 0;
  if (std::from_chars(number.data(), number.data() + number.size(), value).ec != std::errc())
    return std::nullopt;
#else
  // Apple's libc++ has no from_chars for double before macOS 26. strtod expects the locale's
  // decimal point.
  std::string local(number);
  if (const auto point = local.find('.'); point != std::string::npos)
    local.replace(point, 1, std::localeconv()->decimal_point);
  errno = 0;
  const double value = std::strtod(local.c_str(), nullptr);
  if (errno == ERANGE && (FloatBits(value).is_infinite() || value == 0)) return std::nullopt;
#endif
  return value;
}

}  // namespace tfpp::detail::text
