// SPDX-License-Identifier: BSL-1.0
#pragma once

// Recognizes identifiers and other kinds of names.
// See https://developer.hashicorp.com/terraform/language/syntax/configuration#identifiers

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/text/bytes16.hpp>
#include <tfpp/impl/base/text/short_text.hpp>
#include <tfpp/impl/base/text/tables/identifier_ranges.hpp>
#include <tfpp/impl/base/utf8.hpp>

#include <bit>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <type_traits>

namespace tfpp::detail::text {

/// Returns whether `code` falls in one of `ranges`, a sorted list of (first, last) code points.
template <std::size_t N>
constexpr bool contains(const char32_t (&ranges)[N], std::uint32_t code) noexcept {
  constexpr std::size_t count = (N - 1) / 2;
  std::size_t low = 0;
  std::size_t high = count;
  while (low < high) {
    const std::size_t middle = (low + high) / 2;
    if (ranges[2 * middle + 1] < code) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low < count && ranges[2 * low] <= code;
}

constexpr bool is_ascii_letter(std::uint32_t code) noexcept {
  return (code >= 'a' && code <= 'z') || (code >= 'A' && code <= 'Z');
}

constexpr bool is_ascii_digit(std::uint32_t code) noexcept { return code >= '0' && code <= '9'; }

/// Returns whether `code` can start an identifier: Unicode ID_Start or `_`.
constexpr bool starts_identifier(std::uint32_t code) noexcept {
  if (code < 0x80) return is_ascii_letter(code) || code == '_';
  return contains(identifier_start_ranges, code);
}

/// Returns whether `code` can continue an identifier: Unicode ID_Continue or `-`.
constexpr bool continues_identifier(std::uint32_t code) noexcept {
  if (code < 0x80) {
    return is_ascii_letter(code) || is_ascii_digit(code) || code == '_' || code == '-';
  }
  return contains(identifier_continue_ranges, code);
}

/// Maps each byte to a bit set: 1 if it can start an identifier, 2 if it can continue one.
inline constexpr auto identifier_bytes = [] {
  struct Table {
    std::uint8_t use[256];
  } table{};
  for (std::uint32_t c = 0; c < 0x80; ++c) {
    table.use[c] = static_cast<std::uint8_t>((starts_identifier(c) ? 1 : 0) |
                                             (continues_identifier(c) ? 2 : 0));
  }
  return table;
}();

#ifdef TFPP_HAS_VECTORS

/// Bit masks of the ASCII bytes in a vector that can start or continue an identifier.
struct IdentifierMasks {
  unsigned starts;
  unsigned continues;
};

inline IdentifierMasks identifier_masks(Bytes16 bytes) noexcept {
  constexpr unsigned char a = 'a';
  constexpr unsigned char zero = '0';
  constexpr unsigned char lower_case = 0x20;
  const Bytes16 letters = at_most16((bytes | lower_case) - a, 25) | equal16(bytes, '_');
  const Bytes16 others = at_most16(bytes - zero, 9) | equal16(bytes, '-');
  const unsigned starts = mask16(letters);
  return {starts, starts | mask16(others)};
}

/// Returns whether a string of 4 to 32 bytes is an ASCII identifier. False is inconclusive, since
/// the string may be a non-ASCII identifier. The two loads may overlap.
inline bool is_short_ascii_identifier(std::string_view text) noexcept {
  const char* const end = text.data() + text.size();
  if (text.size() < 16) {
    const IdentifierMasks all =
        identifier_masks(text.size() < 8 ? load_quarters16(text.data(), end - 4)
                                         : load_halves16(text.data(), end - 8));
    return (all.starts & 1U) != 0 && all.continues == 0xFFFFU;
  }
  const IdentifierMasks head = identifier_masks(load16(text.data()));
  const IdentifierMasks tail = identifier_masks(load16(end - 16));
  return (head.starts & 1U) != 0 && (head.continues & tail.continues) == 0xFFFFU;
}

#endif

/// Returns whether the byte `c` might start an identifier. Always true for non-ASCII bytes, which
/// the caller must decode to be sure.
constexpr bool may_start_identifier(char c) noexcept {
  const auto byte = static_cast<unsigned char>(c);
  return byte >= 0x80 || (identifier_bytes.use[byte] & 1U) != 0;
}

/// Returns the end of the identifier that starts at `begin`, or `begin` if no identifier starts
/// there. Requires `begin <= text.size()`.
constexpr std::size_t identifier_end(std::string_view text, std::size_t begin) noexcept {
  std::size_t at = begin;

#ifdef TFPP_HAS_VECTORS
  if (!std::is_constant_evaluated() && text.size() >= 16 && begin != text.size()) {
    // Near the end of the string, start the load before `begin` to stay in bounds.
    const std::size_t last = text.size() - 16;
    const std::size_t from = begin < last ? begin : last;
    const IdentifierMasks masks = identifier_masks(load16(text.data() + from));
    if ((masks.starts >> (begin - from) & 1U) != 0) {
      at += static_cast<std::size_t>(std::countr_one(masks.continues >> (begin - from)));
      if (at == text.size() || text[at] == '.' || text[at] == ' ') return at;
    }
  }
#endif
  if (at == begin && at != text.size() &&
      (identifier_bytes.use[static_cast<unsigned char>(text[at])] & 1U) != 0)
    ++at;
  while (true) {
    if (at != begin) {
      while (at != text.size() &&
             (identifier_bytes.use[static_cast<unsigned char>(text[at])] & 2U) != 0)
        ++at;
    }
    if (at == text.size() || static_cast<unsigned char>(text[at]) < 0x80) return at;
    const CodePoint code = decode_utf8(text, at);
    if (code.length == 0) return at;
    if (!(at == begin ? starts_identifier(code.value) : continues_identifier(code.value)))
      return at;
    at += code.length;
  }
}

/// Returns the length in bytes of the identifier at the start of `text`, or 0.
constexpr std::size_t identifier_length(std::string_view text) noexcept {
  return identifier_end(text, 0);
}

/// Returns whether Terraform accepts `text` as an identifier, such as the name of an argument,
/// variable or resource. Keywords such as `for` and `null` are identifiers too.
constexpr bool is_identifier(std::string_view text) noexcept {
#ifdef TFPP_HAS_VECTORS
  if (!std::is_constant_evaluated() && text.size() >= 4 && text.size() <= 32 &&
      is_short_ascii_identifier(text)) {
    return true;
  }
#endif
  if (text.empty()) return false;
  const auto use = [&](std::size_t at) -> unsigned {
    return identifier_bytes.use[static_cast<unsigned char>(text[at])];
  };
  // Names such as `id` and `arn` are common, and three lookups cover them.
  if (text.size() < 4 && (use(0) << 1U & use(text.size() / 2) & use(text.size() - 1)) != 0)
    return true;
  return identifier_length(text) == text.size();
}

/// Returns whether `text` is an identifier that consists of ASCII characters.
inline bool is_ascii_identifier(std::string_view text) noexcept {
#ifdef TFPP_HAS_VECTORS
  if (text.size() >= 4 && text.size() <= 32) return is_short_ascii_identifier(text);
#endif
  unsigned needed = 1;
  for (const char c : text) {
    if ((identifier_bytes.use[static_cast<unsigned char>(c)] & needed) == 0) return false;
    needed = 2;
  }
  return !text.empty();
}

/// Returns true if `text` is at most 32 bytes of ASCII identifiers separated by single dots. This
/// is a fast path, so false is inconclusive. Sixteen bytes must be readable even if `text` is
/// shorter.
inline bool is_short_dotted_name(std::string_view text) noexcept {
#ifdef TFPP_HAS_VECTORS
  const std::size_t size = text.size();
  if (size == 0 || size > 32) return false;
  const char* const at = text.data();
  std::uint64_t starts = 0;
  std::uint64_t continues = 0;
  std::uint64_t dots = 0;
  const auto classify = [&](std::size_t from) {
    const Bytes16 bytes = load16(at + from);
    const IdentifierMasks masks = identifier_masks(bytes);
    starts |= std::uint64_t{masks.starts} << from;
    continues |= std::uint64_t{masks.continues} << from;
    dots |= std::uint64_t{mask16(equal16(bytes, '.'))} << from;
  };
  classify(0);
  if (size > 16) classify(size - 16);
  const std::uint64_t inside = (std::uint64_t{1} << size) - 1;
  // The positions where a name must start, including the position after a trailing dot.
  const std::uint64_t firsts = (dots & inside) << 1U | 1U;
  return (inside & ~(continues | dots)) == 0 && (firsts & ~(starts & inside)) == 0;
#else
  static_cast<void>(text);
  return false;
#endif
}

/// Returns the number of names if `text` is 16 to 48 bytes of ASCII identifiers separated by single
/// dots. This is a fast path, so 0 is inconclusive.
inline std::size_t count_dotted_names(std::string_view text) noexcept {
#ifdef TFPP_HAS_VECTORS
  const std::size_t size = text.size();
  if (size < 16 || size > 48) return 0;
  std::uint64_t starts = 0;
  std::uint64_t continues = 0;
  std::uint64_t dots = 0;
  const auto classify = [&](std::size_t from) {
    const Bytes16 bytes = load16(text.data() + from);
    const IdentifierMasks masks = identifier_masks(bytes);
    starts |= std::uint64_t{masks.starts} << from;
    continues |= std::uint64_t{masks.continues} << from;
    dots |= std::uint64_t{mask16(equal16(bytes, '.'))} << from;
  };
  classify(0);
  if (size > 32) classify(16);
  classify(size - 16);
  if ((continues | dots) + 1 != std::uint64_t{1} << size || ((dots << 1U | 1U) & ~starts) != 0)
    return 0;
  std::size_t names = 1;
  for (; dots != 0; dots &= dots - 1) ++names;
  return names;
#else
  static_cast<void>(text);
  return 0;
#endif
}

/// Returns whether `text` is written as an unquoted object key in native syntax. `for` must be
/// quoted. `true`, `false` and `null` would be valid without quotes, but would confuse readers.
constexpr bool is_bare_key(std::string_view text) noexcept {
  return is_identifier(text) && text != "for" && text != "true" && text != "false" &&
         text != "null";
}

/// Returns whether `text` is a valid provider local name: lowercase letters, digits and single
/// interior dashes. The case of non-ASCII letters is not checked.
constexpr bool is_provider_local_name(std::string_view text) noexcept {
  if (text.empty() || text.front() == '-' || text.back() == '-') return false;
  for (std::size_t at = 0; at < text.size();) {
    const CodePoint code = decode_utf8(text, at);
    if (code.length == 0) return false;
    const bool ascii_ok = (code.value >= 'a' && code.value <= 'z') || is_ascii_digit(code.value) ||
                          (code.value == '-' && text[at + 1] != '-');
    if (code.value < 0x80 ? !ascii_ok : !continues_identifier(code.value)) return false;
    at += code.length;
  }
  return true;
}

/// Returns whether `text` is a template or has the form `[HOST/][NAMESPACE/]TYPE`. This catches
/// the common mistakes cheaply; `check` applies all of Terraform's rules.
constexpr bool may_be_provider_source(std::string_view text) noexcept {
  constexpr std::size_t none = std::string_view::npos;
  if (text.find('{') != none) return true;
  if (text.starts_with('/') || text.ends_with('/') || text.find("//") != none) return false;
  if (text.find('/') != text.rfind('/')) text.remove_prefix(text.find('/') + 1);
  const std::string_view type = text.substr(text.find('/') + 1);
  return type.find_first_of("/_") == none && text.find_first_of(".:@ ") == none;
}

}  // namespace tfpp::detail::text
