// SPDX-License-Identifier: BSL-1.0
#pragma once

// Finds out which escapes a string needs, while it is copied. escape.hpp writes them.

#include <tfpp/error.hpp>
#include <tfpp/impl/base/text/bytes16.hpp>
#include <tfpp/impl/base/text/grapheme.hpp>
#include <tfpp/impl/base/text/short_text.hpp>
#include <tfpp/impl/base/utf8.hpp>

#include <bit>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp::detail::text {

/// The escaping that a string needs when it is written. Computed once, when the string is stored.
enum TextNeeds : std::uint8_t {
  nothing = 0,
  /// The string contains a quote, a backslash, a control character or a Prepend character (see
  /// `joins_what_follows`).
  json_escape = 1,
  /// The string contains `${` or `%{`, or starts with U+FEFF.
  template_escape = 2,
};

/// Returns whether `text` contains `${` or `%{`, escaped or not.
[[nodiscard]] constexpr bool has_template_markers(std::string_view text) noexcept {
  return text.find("${") != std::string_view::npos || text.find("%{") != std::string_view::npos;
}

/// The kinds of special bytes that occur in a string.
struct SpecialBytes {
  /// A byte that JSON escapes.
  bool escapes = false;
  /// A `{` after `$` or `%`.
  bool markers = false;
  bool non_ascii = false;
};

#ifdef TFPP_HAS_VECTORS

/// Marks the special bytes, which need the slow path: bytes that JSON escapes, non-ASCII bytes and,
/// if `Markers` is set, opening braces.
template <bool Markers>
TFPP_ALWAYS_INLINE inline Bytes16 special_bytes(Bytes16 bytes) noexcept {
  // Swapping the codes of space and quote lets one signed comparison catch quotes, control
  // characters and non-ASCII bytes. The bits are inverted because SSE2 can only test for "greater".
  constexpr unsigned char swap = 0xFF ^ '"' ^ ' ';
  const Bytes16 special = above16(bytes ^ swap, ~(' ' + 1)) | equal16(bytes, '\\');
  return Markers ? special | equal16(bytes, '{') : special;
}

/// Returns whether `size` bytes contain no special byte. The sixteen bytes after the end must be
/// readable; their values are ignored.
template <bool Markers>
TFPP_ALWAYS_INLINE inline bool is_plain(const char* data, std::size_t size) noexcept {
  for (std::size_t at = 0; at < size; at += 16) {
    const unsigned found = mask16(special_bytes<Markers>(load16(data + at)));
    const unsigned inside = size - at >= 16 ? 0xFFFFU : (1U << (size - at)) - 1U;
    if ((found & inside) != 0) return false;
  }
  return true;
}

/// Returns whether none of the `bytes` is special, and adds their dots to `dots` unless it is null.
template <bool Markers>
TFPP_ALWAYS_INLINE inline bool are_plain(Bytes16 bytes, unsigned* dots) noexcept {
  if (dots != nullptr) *dots |= mask16(equal16(bytes, '.'));
  return mask16(special_bytes<Markers>(bytes)) == 0;
}

/// Implements `copy_plain` for fewer than sixteen bytes.
template <bool Markers>
TFPP_ALWAYS_INLINE inline bool copy_short_plain(char* to, const char* from, std::size_t size,
                                                unsigned* dots) noexcept {
  // The two halves may overlap, so some bytes are examined twice.
  if (size >= 8) {
    const Bytes16 bytes = load_halves16(from, from + size - 8);
    store_halves16(to, to + size - 8, bytes);
    return are_plain<Markers>(bytes, dots);
  }
  if (size == 0) return true;
  copy_short_text(to, from, size);
  // Loading the source avoids a stall on the bytes that were just stored.
  const Bytes16 bytes = size >= 4 ? load_quarters16(from, from + size - 4)
                                  : load_three16(from[0], from[size / 2], from[size - 1]);
  return are_plain<Markers>(bytes, dots);
}

/// Copies `size` bytes and returns whether they contain no special byte. The test is nearly free
/// because each byte is already in a register.
/// @param dots unless it is null, receives a bit if the bytes contain a dot
template <bool Markers>
TFPP_ALWAYS_INLINE inline bool copy_plain(char* to, const char* from, std::size_t size,
                                          unsigned* dots = nullptr) noexcept {
  if (size < 16) return copy_short_plain<Markers>(to, from, size, dots);
  // The last chunk may overlap the previous chunk.
  const Bytes16 last = load16(from + size - 16);
  Bytes16 special = special_bytes<Markers>(last);
  if (dots != nullptr) *dots |= mask16(equal16(last, '.'));
  for (std::size_t at = 0; at < size - 16; at += 16) {
    const Bytes16 bytes = load16(from + at);
    store16(to + at, bytes);
    special |= special_bytes<Markers>(bytes);
    if (dots != nullptr) *dots |= mask16(equal16(bytes, '.'));
  }
  store16(to + size - 16, last);
  return mask16(special) == 0;
}

/// Returns one bit for each special byte among the first `size` bytes, of which there are at most
/// sixteen. Sixteen bytes must be readable.
TFPP_ALWAYS_INLINE inline unsigned find_special(const char* data, std::size_t size) noexcept {
  return mask16(special_bytes<true>(load16(data))) & ((1U << size) - 1U);
}

/// Like `special_bytes`, for a string known to need no JSON escapes. Only the top bit of each
/// result byte is meaningful.
template <bool Markers>
TFPP_ALWAYS_INLINE inline Bytes16 special_bytes_of_unescaped(Bytes16 bytes) noexcept {
  return Markers ? bytes | equal16(bytes, '{') : bytes;
}

/// Copies 32 bytes that need no JSON escapes. Returns zero if the first `size` are not special.
template <bool Markers>
TFPP_ALWAYS_INLINE inline std::uint32_t copy_unescaped32(char* to, const char* from,
                                                         std::size_t size) noexcept {
  const Bytes16 low = load16(from);
  const Bytes16 high = load16(from + 16);
  store16(to, low);
  store16(to + 16, high);
  const std::uint64_t special = mask16(special_bytes_of_unescaped<Markers>(low)) |
                                mask16(special_bytes_of_unescaped<Markers>(high)) << 16U;
  return static_cast<std::uint32_t>(special << (32 - size));
}

/// Like `copy_plain`, for a string known to need no JSON escapes. Both buffers must be followed by
/// `wide_padding` bytes. All sizes up to 32 take the same path, because a branch on the size would
/// be unpredictable.
template <bool Markers>
TFPP_ALWAYS_INLINE inline bool copy_unescaped_padded(char* to, const char* from,
                                                     std::size_t size) noexcept {
  if (size <= 32) [[likely]]
    return copy_unescaped32<Markers>(to, from, size) == 0;
  std::uint32_t found = 0;
  for (; size > 32; to += 32, from += 32, size -= 32)
    found |= copy_unescaped32<Markers>(to, from, 32);
  return (found | copy_unescaped32<Markers>(to, from, size)) == 0;
}

/// Classifies the special bytes in a string. Requires the same padding as `is_plain`.
inline SpecialBytes classify(const char* data, std::size_t size) noexcept {
  unsigned escapes = 0;
  unsigned markers = 0;
  unsigned high = 0;
  unsigned carry = 0;
  for (std::size_t at = 0; at < size; at += 16) {
    const Bytes16 bytes = load16(data + at);
    const unsigned inside = size - at >= 16 ? 0xFFFFU : (1U << (size - at)) - 1U;
    escapes |= inside & mask16(at_most16(bytes, 0x1F) | equal16(bytes, '"') | equal16(bytes, '\\'));
    const unsigned signs = mask16(equal16(bytes, '$') | equal16(bytes, '%')) << 1U | carry;
    markers |= inside & signs & mask16(equal16(bytes, '{'));
    carry = signs >> 16U;
    high |= inside & mask16(bytes);
  }
  return {escapes != 0, markers != 0, high != 0};
}

#else

template <bool Markers>
constexpr bool is_special(char c) noexcept {
  const auto byte = static_cast<unsigned char>(c);
  return byte < 0x20 || byte >= 0x80 || c == '"' || c == '\\' || (Markers && c == '{');
}

template <bool Markers>
inline bool is_plain(const char* data, std::size_t size) noexcept {
  bool special = false;
  for (std::size_t i = 0; i < size; ++i) special |= is_special<Markers>(data[i]);
  return !special;
}

template <bool Markers>
inline bool copy_plain(char* to, const char* from, std::size_t size,
                       unsigned* dots = nullptr) noexcept {
  copy_text(to, from, size);
  if (dots != nullptr && std::string_view(from, size).contains('.')) *dots = 1;
  return is_plain<Markers>(from, size);
}

inline unsigned find_special(const char* data, std::size_t size) noexcept {
  unsigned found = 0;
  for (std::size_t i = 0; i < size; ++i) found |= (is_special<true>(data[i]) ? 1U : 0U) << i;
  return found;
}

template <bool Markers>
inline bool copy_unescaped_padded(char* to, const char* from, std::size_t size) noexcept {
  return copy_plain<Markers>(to, from, size);
}

inline SpecialBytes classify(const char* data, std::size_t size) noexcept {
  SpecialBytes found;
  for (std::size_t i = 0; i < size; ++i) {
    const auto byte = static_cast<unsigned char>(data[i]);
    found.escapes = found.escapes || byte < 0x20 || byte == '"' || byte == '\\';
    found.markers =
        found.markers || (byte == '{' && i > 0 && (data[i - 1] == '$' || data[i - 1] == '%'));
    found.non_ascii = found.non_ascii || byte >= 0x80;
  }
  return found;
}

#endif

inline void check_utf8(std::string_view text) {
  if (const std::size_t bad = find_invalid_utf8(text); bad != std::string_view::npos) {
    fail({"the string is not valid UTF-8 at byte ", std::to_string(bad),
          "; convert it to UTF-8, or encode binary data as base64"});
  }
}

/// The number of bytes past the end of a string that `scan_padded` may read.
inline constexpr std::size_t scan_padding = 16;
/// The number of bytes past the end of a string that `copy_unescaped_scanned` may read and write.
inline constexpr std::size_t wide_padding = 32;

TFPP_NOINLINE inline std::uint8_t scan_slow_path(std::string_view text) {
  const SpecialBytes found = classify(text.data(), text.size());
  auto needs = static_cast<std::uint8_t>((found.escapes ? json_escape : 0) |
                                         (found.markers ? template_escape : 0));
  if (found.non_ascii) {
    check_utf8(text);
    if (text.starts_with(byte_order_mark)) needs |= template_escape;
    if (holds_joining_letter(text)) needs |= json_escape;
  }
  return needs;
}

/// Returns the `TextNeeds` of `text`, which must be followed by `scan_padding` readable bytes.
/// @throws Error with the byte offset if `text` is not valid UTF-8.
TFPP_ALWAYS_INLINE inline std::uint8_t scan_padded(std::string_view text) {
  return is_plain<true>(text.data(), text.size()) ? std::uint8_t{nothing} : scan_slow_path(text);
}

/// Copies `text` and returns its `TextNeeds`, masked by `Mask`. The destination must be followed by
/// `scan_padding` readable bytes.
/// @throws Error with the byte offset if `text` is not valid UTF-8.
template <std::uint8_t Mask = json_escape | template_escape>
TFPP_ALWAYS_INLINE inline std::uint8_t copy_scanned(char* to, std::string_view text) {
  constexpr bool markers = (Mask & template_escape) != 0;
  if (copy_plain<markers>(to, text.data(), text.size())) [[likely]]
    return nothing;
  // With exact argument types, g++ skips the costly iterator constructor of string_view.
  return scan_slow_path({static_cast<const char*>(to), text.size()}) & Mask;
}

/// Like `copy_scanned`, for the contents of a JSON string that has no backslash. Source and
/// destination must both be followed by `wide_padding` bytes.
template <std::uint8_t Mask = json_escape | template_escape>
TFPP_ALWAYS_INLINE inline std::uint8_t copy_unescaped_scanned(char* to, std::string_view text) {
  constexpr bool markers = (Mask & template_escape) != 0;
  if (copy_unescaped_padded<markers>(to, text.data(), text.size())) [[likely]]
    return nothing;
  return scan_slow_path({static_cast<const char*>(to), text.size()}) & Mask;
}

/// Like `scan_padded`, but requires no padding.
inline std::uint8_t scan(std::string_view text) {
  char copy[64 + scan_padding];
  if (text.size() <= 64) return copy_scanned(copy, text);
  std::string padded;
  padded.reserve(text.size() + scan_padding);
  padded.append(text).append(scan_padding, ' ');
  return scan_padded(std::string_view(padded).substr(0, text.size()));
}

}  // namespace tfpp::detail::text
