// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/base/text/text_scan.hpp>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>
#include <type_traits>

namespace tfpp::detail::text {

// Deliberately not constexpr: calling it at compile time puts its name in the compiler's error.
void this_literal_is_not_valid_utf8();

/// Loads `Size` bytes as a little-endian integer.
template <std::size_t Size>
constexpr std::uint64_t load_bytes(const char* from) noexcept {
  if (std::is_constant_evaluated()) {
    std::uint64_t word = 0;
    for (std::size_t i = Size; i-- != 0;) word = word << 8 | static_cast<unsigned char>(from[i]);
    return word;
  }
  std::uint64_t word = 0;
  std::memcpy(&word, from, Size);
  return word;
}

constexpr std::uint64_t mix_hash(std::uint64_t value, std::uint64_t word) noexcept {
  value = (value ^ word) * 0x9E3779B97F4A7C15U;
  return value ^ value >> 32;
}

/// Hashes a name. The result is the same at compile time and at run time, and never appears in any
/// output.
constexpr std::uint32_t hash(std::string_view text) noexcept {
  const std::size_t size = text.size();
  const char* at = text.data();
  std::uint64_t value = size * 0x9E3779B97F4A7C15U;
  // The last load may overlap the previous load.
  if (size >= 8) {
    for (const char* last = at + size - 8; at < last; at += 8)
      value = mix_hash(value, load_bytes<8>(at));
    value = mix_hash(value, load_bytes<8>(text.data() + size - 8));
  } else if (size >= 4) {
    value = mix_hash(value, load_bytes<4>(at) | load_bytes<4>(at + size - 4) << 32);
  } else if (size != 0) {
    const auto byte = [&](std::size_t i) { return load_bytes<1>(at + i); };
    value = mix_hash(value, byte(0) | byte(size / 2) << 8 | byte(size - 1) << 16);
  }
  return static_cast<std::uint32_t>(value ^ value >> 29);
}

/// Returns the length of a constant array without its terminator and padding, if it has any.
constexpr std::size_t literal_size(const char* array, std::size_t size) noexcept {
  while (size != 0 && array[size - 1] == '\0') --size;
  return size;
}

inline std::string_view c_string(const char* text) {
  if (text == nullptr)
    fail({"a null `const char*` is not a string; pass nullptr itself to write null"});
  return text;
}
/// Returns the characters of an array up to its terminator, or all of them if it has none.
/// Inlining makes the length of a literal a constant.
TFPP_ALWAYS_INLINE inline std::string_view c_string(const char* array, std::size_t size) noexcept {
  const auto* const end = static_cast<const char*>(std::memchr(array, 0, size));
  return {array, end == nullptr ? size : static_cast<std::size_t>(end - array)};
}

/// Converts to a `std::string_view` without following a null pointer or reading past an array.
template <class T>
std::string_view checked_view(const T& text) {
  if constexpr (TFPP_IS(class, T) || TFPP_IS(union, T)) {
    return text;
  } else if constexpr (std::extent_v<T> != 0) {
    return c_string(text, sizeof text);
  } else {
    return c_string(text);
  }
}

/// A parameter type for names and keys. A string literal is hashed and classified at compile time,
/// and its characters are never copied.
class KeyText {
 public:
  template <std::size_t N>
  static consteval KeyText from_literal(const char (&literal)[N]) {
    KeyText key({literal, literal_size(literal, N)}, 0);
    key.is_static_ = true;
    key.classify();
    return key;
  }
  static KeyText from_text(std::string_view text) noexcept { return {text, text::hash(text)}; }
  /// Requires an ASCII identifier with static storage duration.
  static KeyText from_static_identifier(std::string_view text) noexcept {
    KeyText key = from_text(text);
    key.is_static_ = key.is_identifier_ = true;
    return key;
  }

  /// Like `from_static_identifier`, but the key is not known to be an identifier. No literal is
  /// stored that way, so it serves as a mark.
  static KeyText from_marked_identifier(std::string_view text) noexcept {
    KeyText key = from_text(text);
    key.is_static_ = true;
    return key;
  }

  [[nodiscard]] constexpr std::string_view view() const noexcept { return text_; }
  [[nodiscard]] constexpr std::uint32_t hash() const noexcept { return hash_; }
  /// Returns whether the characters have static storage duration.
  [[nodiscard]] constexpr bool is_static() const noexcept { return is_static_; }
  /// Returns whether the key is known to be an identifier. Always false for run-time strings.
  [[nodiscard]] constexpr bool is_identifier() const noexcept { return is_identifier_; }
  /// Returns whether the key is from `from_marked_identifier`.
  [[nodiscard]] constexpr bool is_marked() const noexcept {
    return is_static_ && !is_identifier_ && text::is_identifier(text_);
  }
  /// Returns whether the key is known to be an identifier that the grammar does not list.
  [[nodiscard]] constexpr bool is_unlisted() const noexcept { return is_unlisted_; }
  constexpr void mark_unlisted() noexcept { is_unlisted_ = true; }
  /// Returns the key's `TextNeeds`.
  /// @throws Error if a run-time string is not valid UTF-8.
  [[nodiscard]] std::uint8_t needs() const { return is_static_ ? needs_ : scan(text_); }

 private:
  constexpr KeyText(std::string_view text, std::uint32_t hash) noexcept
      : text_(text), hash_(hash) {}

  /// Computes all properties in one pass, because the compiler evaluates this for every literal.
  constexpr void classify() {
    hash_ = text::hash(text_);
    // Compilers interpret this for each literal, so the usual name takes the fewest steps.
    const char* at = text_.data();
    const char* const end = at + text_.size();
    while (at != end && ((*at >= 'a' && *at <= 'z') || *at == '_')) ++at;
    is_identifier_ = at == end ? !text_.empty() : text::is_identifier(text_);
    bool ascii = true;
    for (char previous = 0; at != end; previous = *at++) {
      const auto byte = static_cast<unsigned char>(*at);
      ascii = ascii && byte < 0x80;
      if (byte < 0x20 || byte == '"' || byte == '\\') needs_ |= json_escape;
      if (byte == '{' && (previous == '$' || previous == '%')) needs_ |= template_escape;
    }
    if (ascii) return;
    if (text_.starts_with(byte_order_mark)) needs_ |= template_escape;
    if (holds_joining_letter(text_)) needs_ |= json_escape;
    if (find_invalid_utf8(text_) != std::string_view::npos) this_literal_is_not_valid_utf8();
  }

  std::string_view text_;
  std::uint32_t hash_;
  std::uint8_t needs_ = 0;
  bool is_static_ = false;
  bool is_identifier_ = false;
  bool is_unlisted_ = false;
};

}  // namespace tfpp::detail::text
