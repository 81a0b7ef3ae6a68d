// SPDX-License-Identifier: BSL-1.0
// The properties of characters, from utf8proc.
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/evaluate/linked/linked.hpp>
#include <tfpp/impl/features/functions/linked/unicode.hpp>

#include <utf8proc.h>

#include <cstdint>

namespace tfpp::detail::with_utf8proc {

class Library final : public UnicodeLibrary {
 public:
  [[nodiscard]] std::uint32_t with_case(std::uint32_t code, LetterCase wanted) const override {
    // utf8proc gives the sharp s a capital, which Unicode's simple mapping does not.
    if (code == 0xDF) return code;
    const auto given = static_cast<utf8proc_int32_t>(code);
    if (wanted == LetterCase::lower) return static_cast<std::uint32_t>(utf8proc_tolower(given));
    if (wanted == LetterCase::upper) return static_cast<std::uint32_t>(utf8proc_toupper(given));
    return static_cast<std::uint32_t>(utf8proc_totitle(given));
  }

  [[nodiscard]] bool is_letter_or_digit(std::uint32_t code) const override {
    const utf8proc_category_t category = utf8proc_category(static_cast<utf8proc_int32_t>(code));
    return (category >= UTF8PROC_CATEGORY_LU && category <= UTF8PROC_CATEGORY_LO) ||
           category == UTF8PROC_CATEGORY_ND;
  }
};

constexpr Library library{};

TFPP_AT_START(link_unicode) { static const tfpp::detail::Link<UnicodeLibrary> link(library); }

}  // namespace tfpp::detail::with_utf8proc
