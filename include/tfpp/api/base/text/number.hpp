// SPDX-License-Identifier: BSL-1.0
#pragma once

// Numbers as exact decimal text.

#include <tfpp/error.hpp>
#include <tfpp/impl/base/compiler.hpp>

#include <charconv>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>
#include <type_traits>

namespace tfpp {

namespace detail::text {

template <class T>
concept Character = std::same_as<T, char> || std::same_as<T, wchar_t> || std::same_as<T, char8_t> ||
                    std::same_as<T, char16_t> || std::same_as<T, char32_t>;

/// An integral type other than `bool` and the character types.
template <class T>
concept Integer = std::integral<T> && !std::same_as<T, bool> && !Character<T>;

/// A floating-point type that `std::to_chars` can format in its shortest round-trip form.
template <class T>
concept Real = std::same_as<T, float> || std::same_as<T, double> || std::same_as<T, long double>;

/// `00`, `01` and so on up to `99`.
inline constexpr auto digit_pairs = [] {
  struct Table {
    char pair[100][2];
  } table{};
  for (int i = 0; i < 100; ++i) {
    table.pair[i][0] = static_cast<char>('0' + i / 10);
    table.pair[i][1] = static_cast<char>('0' + i % 10);
  }
  return table;
}();

/// Writes a number below 10,000 and returns the end of the output.
inline char* write_small_number(char* out, std::uint32_t value) noexcept {
  const auto put_leading = [](char* to, std::uint32_t pair) {
    const std::uint32_t skipped = pair < 10 ? 1 : 0;
    to[0] = digit_pairs.pair[pair][skipped];
    to[1] = digit_pairs.pair[pair][1];
    return to + 2 - skipped;
  };
  if (value < 100) return put_leading(out, value);
  out = put_leading(out, value / 100);
  std::memcpy(out, digit_pairs.pair[value % 100], 2);
  return out + 2;
}

/// The decimal representation of a number, formatted into an inline buffer.
class NumberText {
 public:
  template <Integer T>
  explicit NumberText(T value) noexcept {
    static_assert(sizeof(T) <= sizeof(std::uint64_t));
    const bool negative = value < T{0};
    auto rest = static_cast<std::uint64_t>(value);
    if (negative) rest = 0 - rest;
    // Most integers in a configuration are short. Write two digits at a time, from the end.
    std::size_t at = sizeof text_;
    for (; rest >= 10; rest /= 100) std::memcpy(text_ + (at -= 2), digit_pairs.pair[rest % 100], 2);
    if (rest != 0 || at == sizeof text_) text_[--at] = static_cast<char>('0' + rest);
    if (negative) text_[--at] = '-';
    first_ = at;
    size_ = sizeof text_ - at;
  }

  /// Formats the shortest string that parses back to the same value.
  /// @throws Error if `value` is NaN or infinite, or would become 0.
  template <Real T>
  explicit NumberText(T value) {
    size_ = static_cast<std::size_t>(std::to_chars(text_, text_ + sizeof text_, value).ptr - text_);
    check_real(is_zero(value));
  }

  [[nodiscard]] std::string_view view() const noexcept { return {text_ + first_, size_}; }

 private:
  void check_real(bool is_really_zero) const {
    // With -ffast-math, only the text shows it.
    if (text_[size_ - 1] < '0' || text_[size_ - 1] > '9') {
      throw Error(
          "NaN and infinity are not numbers in JSON or Terraform; use null or a string instead");
    }
    if (text_[size_ - 1] == '0' && size_ == (text_[0] == '-' ? 2U : 1U) && !is_really_zero) {
      throw Error(
          "with -ffast-math, the processor takes a number this small for 0; pass its digits to "
          "number() instead");
    }
  }

  /// Looks at the bits, because a comparison may take a subnormal number for 0.
  template <Real T>
  static bool is_zero(T value) noexcept {
    // A wider type has padding, and is not rounded in this way.
    std::conditional_t<sizeof(T) == sizeof(std::uint32_t), std::uint32_t, std::uint64_t> bits = 0;
    if constexpr (sizeof(T) == sizeof bits) std::memcpy(&bits, &value, sizeof bits);
    return bits << 1U == 0;
  }

  char text_[48];
  std::size_t first_ = 0;
  std::size_t size_ = 0;
};

/// Returns whether `text` is a JSON number: `-0.5e+10`, but not `01`, `+1`, `.5` or `1.`.
constexpr bool is_json_number(std::string_view text) noexcept {
  std::size_t at = 0;
  const auto digits = [&] {
    const std::size_t first = at;
    while (at < text.size() && text[at] >= '0' && text[at] <= '9') ++at;
    return at - first;
  };
  if (at < text.size() && text[at] == '-') ++at;
  const std::size_t first = at;
  const std::size_t whole = digits();
  if (whole == 0 || (whole > 1 && text[first] == '0')) return false;
  if (at < text.size() && text[at] == '.') {
    ++at;
    if (digits() == 0) return false;
  }
  if (at < text.size() && (text[at] == 'e' || text[at] == 'E')) {
    ++at;
    if (at < text.size() && (text[at] == '+' || text[at] == '-')) ++at;
    if (digits() == 0) return false;
  }
  return at == text.size();
}

}  // namespace detail::text

/// A decimal number of any length, stored exactly as written. Created by `number`.
class Number {
 public:
  /// Returns the number as it was written.
  ///
  ///     number("1e400").text()   // "1e400"
  [[nodiscard]] std::string_view text() const noexcept TFPP_LIFETIMEBOUND { return text_; }
  friend bool operator==(const Number&, const Number&) = default;

 private:
  explicit Number(std::string_view text) : text_(text) {}
  friend Number number(std::string_view text);
  std::string text_;
};

/// Creates a number that may exceed the range or precision of the C++ types.
///
///     .set("size", number("1e400"))   // "size": 1e400
///
/// @throws Error if `text` is not a JSON number.
/// @see https://developer.hashicorp.com/terraform/language/expressions/types
inline Number number(std::string_view text) {
  if (!detail::text::is_json_number(text)) {
    detail::fail(
        {"\"", text,
         "\" is not a JSON number; expected digits with an optional fraction and exponent, "
         "and no leading zero or +"});
  }
  return Number(text);
}

}  // namespace tfpp
