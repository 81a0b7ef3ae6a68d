// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/base/system_stream.hpp>

#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// A file must be smaller than this.
inline constexpr std::size_t max_file_size = std::size_t{1} << 30U;
/// The same for a pipe or device. Its size is not known until it has been read, so a refusal costs
/// this much memory.
inline constexpr std::size_t max_stream_size = std::size_t{1} << 28U;

/// What a file is expected to hold. Reading `text` stops at a long run of zero bytes.
enum class Content : bool { any, text };

/// Returns the reason for an `error` from `read_file`.
inline std::string read_error_text(int error) {
  if (error == EFBIG)
    return "it is too large; a file must be smaller than 1 GiB, and a pipe or device must give "
           "less than 256 MiB";
  if (error == EILSEQ) return "it is not text, because it has a long run of zero bytes";
  if (error == EPIPE) return "it is a named pipe that no program writes to";
  return system::error_text(error);
}

/// Appends the rest of `file` to `text`, which must stay smaller than `limit`. Returns 0, or an
/// error for `read_error_text`.
inline int read_rest(const system::File& file, std::string& text, std::size_t limit,
                     Content content) {
  char buffer[1U << 16];
  while (const std::ptrdiff_t count = file.read(buffer, sizeof buffer)) {
    if (count < 0) return errno;
    const std::string_view piece(buffer, static_cast<std::size_t>(count));
    if (content == Content::text && piece.size() == sizeof buffer &&
        piece.find_first_not_of('\0') == std::string_view::npos)
      return EILSEQ;
    if (text.size() + piece.size() >= limit) return EFBIG;
    // Powers of two reach the limit without passing it.
    if (text.capacity() - text.size() < piece.size()) {
      std::size_t capacity = sizeof buffer;
      while (capacity < text.size() + piece.size()) capacity *= 2;
      text.reserve(capacity);
    }
    text += piece;
  }
  return 0;
}

/// Returns the contents of the file, pipe or device at `path`, and sets `error` to 0. On failure,
/// returns nothing and sets `error` to a value for `read_error_text`.
inline std::string read_file(const std::string& path, int& error, Content content = Content::any) {
  std::string text;
  const system::FileType type = system::type_of(path);
  const bool is_regular = type == system::FileType::regular;
  const system::File file(type == system::FileType::other ? system::open_stream(path, text)
                                                          : system::open_for_reading(path));
  if (!file) {
    error = errno;
    return {};
  }
  // A directory may report an absurd size.
  if (const std::int64_t size = system::size_of(file.descriptor()); is_regular && size > 0) {
    if (static_cast<std::uint64_t>(size) >= max_file_size) {
      error = EFBIG;
      return {};
    }
    text.reserve(static_cast<std::size_t>(size) + 1);
  }
  // Files under /proc claim to be regular and empty, and some have no end.
  const bool has_size = is_regular && system::size_of(file.descriptor()) > 0;
  error = read_rest(file, text, has_size ? max_file_size : max_stream_size, content);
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
