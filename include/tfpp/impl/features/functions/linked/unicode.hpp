// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstdint>

namespace tfpp::detail {

enum class LetterCase : std::uint8_t { lower, upper, title };

/// The properties of characters, in the library's version of Unicode.
class UnicodeLibrary {
 public:
  /// Returns the simple case mapping of a character, or the character itself if it has none.
  [[nodiscard]] virtual std::uint32_t with_case(std::uint32_t code, LetterCase wanted) const = 0;
  /// Returns true for the categories L and Nd.
  [[nodiscard]] virtual bool is_letter_or_digit(std::uint32_t code) const = 0;

 protected:
  ~UnicodeLibrary() = default;
};

}  // namespace tfpp::detail
