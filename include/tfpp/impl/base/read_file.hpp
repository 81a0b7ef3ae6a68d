// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/system.hpp>

#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <string>

namespace tfpp::detail {

/// A file must be smaller than this.
inline constexpr std::size_t max_file_size = std::size_t{1} << 30U;
/// The same for a pipe or device. Its size is not known until it has been read, so a refusal costs
/// this much memory.
inline constexpr std::size_t max_stream_size = std::size_t{1} << 28U;

/// Returns the reason for an `error` from `read_file`.
inline std::string read_error_text(int error) {
  if (error == EFBIG)
    return "it is too large; a file must be smaller than 1 GiB, and a pipe or device must give "
           "less than 256 MiB";
  return system::error_text(error);
}

/// Appends the rest of `file` to `text`, which must stay smaller than `limit`. Returns 0, or an
/// error for `read_error_text`.
inline int read_rest(const system::File& file, std::string& text, std::size_t limit) {
  char buffer[1U << 16];
  while (const std::ptrdiff_t count = file.read(buffer, sizeof buffer)) {
    if (count < 0) return errno;
    if (text.size() + static_cast<std::size_t>(count) >= limit) return EFBIG;
    text.append(buffer, static_cast<std::size_t>(count));
  }
  return 0;
}

/// Returns the contents of the file, pipe or device at `path`, and sets `error` to 0. On failure,
/// returns nothing and sets `error` to a value for `read_error_text`.
inline std::string read_file(const std::string& path, int& error) {
  const system::File file(system::open_for_reading(path));
  error = file ? 0 : errno;
  // A directory may report an absurd size. Files under /proc report none, and some have no end.
  const bool is_regular = system::type_of(path) == system::FileType::regular;
  const std::int64_t size = file && is_regular ? system::size_of(file.descriptor()) : 0;
  if (size >= std::int64_t{max_file_size}) error = EFBIG;
  if (error != 0) return {};
  std::string text;
  if (size > 0) text.reserve(static_cast<std::size_t>(size) + 1);
  error = read_rest(file, text, size > 0 ? max_file_size : max_stream_size);
  if (error != 0) return {};
  return text;
}

/// Returns the next `size` bytes of `file`, or fewer at its end. Sets `error` if reading fails.
inline std::string read_piece(const system::File& file, std::size_t size, int& error) {
  std::string piece(size, '\0');
  const std::ptrdiff_t count = file ? file.read(piece.data(), size) : -1;
  if (count < 0) error = errno;
  piece.resize(count < 0 ? 0 : static_cast<std::size_t>(count));
  return piece;
}

/// Returns enough of a regular file to recognize its format, and sets `error` like `read_piece`.
inline std::string read_start(const std::string& path, int& error) {
  return read_piece(system::File(system::open_for_reading(path)), 300, error);
}

}  // namespace tfpp::detail
