// SPDX-License-Identifier: BSL-1.0
#pragma once

// Unicode Normalization Form C (NFC), which Terraform applies to all strings.
// See https://www.unicode.org/reports/tr15/

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/base/text/code_point.hpp>
#include <tfpp/impl/base/text/tables/normalization_table.hpp>
#include <tfpp/impl/base/utf8.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail::text {

/// Constants for Hangul syllables, which are composed arithmetically instead of by table.
struct Hangul {
  static constexpr std::uint32_t syllables = 0xAC00;
  static constexpr std::uint32_t leads = 0x1100;
  static constexpr std::uint32_t vowels = 0x1161;
  static constexpr std::uint32_t tails = 0x11A7;
  static constexpr std::uint32_t lead_count = 19;
  static constexpr std::uint32_t vowel_count = 21;
  static constexpr std::uint32_t tail_count = 28;
  static constexpr std::uint32_t syllable_count = lead_count * vowel_count * tail_count;
};

/// Returns the row of the three-column `table` that starts with `code`, or null.
/// @param last 1 if the first two columns are a range
template <std::size_t Size>
constexpr const char32_t* find_row(const char32_t (&table)[Size], std::uint32_t code,
                                   std::size_t last = 0) noexcept {
  std::size_t low = 0;
  std::size_t high = (Size - 1) / 3;
  while (low < high) {
    const std::size_t middle = (low + high) / 2;
    if (table[3 * middle + last] < code) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  const bool is_found = low < (Size - 1) / 3 && table[3 * low] <= code;
  return is_found ? table + 3 * low : nullptr;
}

constexpr std::uint32_t combining_class(std::uint32_t code) noexcept {
  const char32_t* row = find_row(combining_classes, code, 1);
  return row == nullptr ? 0 : row[2];
}

struct Decomposed {
  std::uint32_t code = 0;
  std::uint32_t combining_class = 0;
};

inline void decompose(LeanVector<Decomposed>& out, std::uint32_t code) {
  if (code - Hangul::syllables < Hangul::syllable_count) {
    const std::uint32_t index = code - Hangul::syllables;
    const std::uint32_t tail = index % Hangul::tail_count;
    const std::uint32_t pair = index / Hangul::tail_count;
    out.push_back({Hangul::leads + pair / Hangul::vowel_count, 0});
    out.push_back({Hangul::vowels + pair % Hangul::vowel_count, 0});
    if (tail != 0) out.push_back({Hangul::tails + tail, 0});
    return;
  }
  const char32_t* row = find_row(composing_pairs, code);
  if (row == nullptr) row = find_row(lone_decompositions, code);
  if (row == nullptr) {
    out.push_back({code, combining_class(code)});
    return;
  }
  // The recursion is at most four levels deep.
  decompose(out, row[1]);
  if (row[2] != 0) decompose(out, row[2]);
}

inline constexpr unsigned code_bits = 21;

/// Returns the two parts and the result of each composition in one number. If this were a lambda,
/// g++ would spend a second of each compilation on running it.
inline PlainArray<std::uint64_t> sorted_compositions() {
  PlainArray<std::uint64_t> all;
  for (std::size_t i = 0; i + 3 <= std::size(composing_pairs); i += 3) {
    const std::uint64_t key =
        std::uint64_t{composing_pairs[i + 1]} << code_bits | composing_pairs[i + 2];
    all.push_back(key << code_bits | composing_pairs[i]);
  }
  sort(all, [](std::uint64_t a, std::uint64_t b) { return a < b; });
  return all;
}

/// Returns the composition of two code points, or 0 if they do not compose.
TFPP_HIDDEN inline std::uint32_t compose(std::uint32_t first, std::uint32_t second) {
  const std::uint32_t lead = first - Hangul::leads;
  const std::uint32_t vowel = second - Hangul::vowels;
  if (lead < Hangul::lead_count && vowel < Hangul::vowel_count)
    return Hangul::syllables + (lead * Hangul::vowel_count + vowel) * Hangul::tail_count;
  const std::uint32_t syllable = first - Hangul::syllables;
  const std::uint32_t tail = second - Hangul::tails;
  if (syllable < Hangul::syllable_count && syllable % Hangul::tail_count == 0 && tail != 0 &&
      tail < Hangul::tail_count)
    return first + tail;
  static const PlainArray<std::uint64_t> pairs = sorted_compositions();
  const std::uint64_t key = std::uint64_t{first} << code_bits | second;
  const std::uint64_t* const found = std::lower_bound(pairs.begin(), pairs.end(), key << code_bits);
  if (found == pairs.end() || *found >> code_bits != key) return 0;
  return static_cast<std::uint32_t>(*found - (key << code_bits));
}

/// Composes canonically ordered code points in place and returns the new length.
inline std::size_t compose(LeanVector<Decomposed>& codes) {
  std::size_t size = 0;
  std::size_t starter = 0;
  bool has_starter = false;
  for (std::size_t i = 0; i < codes.size(); ++i) {
    const Decomposed code = codes[i];
    const bool is_adjacent = has_starter && starter + 1 == size;
    const bool is_free =
        has_starter && (is_adjacent || (codes[size - 1].combining_class < code.combining_class &&
                                        codes[size - 1].combining_class != 0));
    const std::uint32_t whole = is_free ? compose(codes[starter].code, code.code) : 0;
    if (whole != 0) {
      codes[starter].code = whole;
      continue;
    }
    if (code.combining_class == 0) {
      starter = size;
      has_starter = true;
    }
    codes[size++] = code;
  }
  return size;
}

/// Returns true if the UTF-8 string `text` has no character that could combine, and is therefore
/// already in NFC. False is inconclusive.
constexpr bool is_surely_normal(std::string_view text) noexcept {
  // Any sequence of code points below U+0300 is in NFC.
  for (const char c : text) {
    if (static_cast<unsigned char>(c) >= 0xCC) return false;
  }
  return true;
}

/// Orders and composes a letter and its marks, and moves them to `out`.
inline void move_composed(LeanVector<Decomposed>& codes, std::string& out) {
  for (std::size_t i = 1; i < codes.size(); ++i) {
    const std::uint32_t own = codes[i].combining_class;
    for (std::size_t at = i; own != 0 && at != 0 && codes[at - 1].combining_class > own; --at)
      std::swap(codes[at - 1], codes[at]);
  }
  codes.resize(compose(codes));
  for (const Decomposed& code : codes) encode_utf8(code.code, [&](char c) { out += c; });
  codes.clear();
}

/// Returns `text` in NFC, where a letter and its accent are one code point. Replaces invalid UTF-8
/// with U+FFFD. Like Terraform, inserts U+034F after 30 marks in a row. Takes linear time.
///
///     normalize("e\u0301")   // "\u00e9"
inline std::string normalize(std::string_view text) {
  if (is_surely_normal(text)) return std::string(text);
  constexpr std::size_t max_marks = 30;
  std::string out;
  LeanVector<Decomposed> codes;
  std::size_t marks = 0;
  for (std::size_t at = 0; at < text.size();) {
    // All but the last character of a run of ASCII stay as they are.
    std::size_t end = at;
    while (end < text.size() && static_cast<unsigned char>(text[end]) < 0x80) ++end;
    if (end > at + 1) {
      move_composed(codes, out);
      out += text.substr(at, end - 1 - at);
      at = end - 1;
    }
    const CodePoint read = decode_utf8(text, at);
    const std::uint32_t code = read.length == 0 ? 0xFFFD : read.value;
    at += read.length == 0 ? 1 : read.length;
    const char32_t* const counts = find_row(mark_counts, code, 1);
    const std::size_t leading =
        counts != nullptr ? counts[2] / 4 : std::size_t{combining_class(code) != 0};
    if (leading == 0 || marks + leading > max_marks) {
      move_composed(codes, out);
      if (leading != 0) out += "\xCD\x8F";
      marks = 0;
    }
    decompose(codes, code);
    marks += leading;
    if (leading == 0) marks = counts != nullptr ? counts[2] : codes.size() - 1;
  }
  move_composed(codes, out);
  return out;
}

}  // namespace tfpp::detail::text
