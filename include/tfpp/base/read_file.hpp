// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/system.hpp>

#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns the reason for an `error` from `read_file`.
inline std::string read_error_text(int error) { return std::strerror(error); }

/// Returns the contents of the file at `path`. Sets `error` to `errno` on failure and to 0
/// otherwise.
inline std::string read_file(const std::string& path, int& error) {
  std::string text;
  const system::File file(system::open_for_reading(path));
  error = file ? 0 : errno;
  if (!file) return text;
  // A directory may report an absurd size.
  const bool is_regular = system::type_of(path) == system::FileType::regular;
  if (const std::int64_t size = system::size_of(file.descriptor()); is_regular && size > 0)
    text.reserve(static_cast<std::size_t>(size) + 1);
  char buffer[1U << 16];
  while (const std::ptrdiff_t count = file.read(buffer, sizeof buffer)) {
    if (count < 0) {
      error = errno;
      break;
    }
    text.append(buffer, static_cast<std::size_t>(count));
  }
  return text;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
