// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/ascii_case.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Decides whether a name is a misspelling of another. Verdicts depend on this alone;
/// `SimilarNames` only words their hints. Plurals, versions and acronyms are not misspellings,
/// because providers have many types that differ only in those.
namespace tfpp::detail {

inline std::vector<std::string_view> words_of(std::string_view name) {
  std::vector<std::string_view> words;
  for (std::size_t end = name.find('_'); end != std::string_view::npos; end = name.find('_')) {
    words.push_back(name.substr(0, end));
    name.remove_prefix(end + 1);
  }
  words.push_back(name);
  return words;
}

/// Returns `name` in lower case and without separators.
inline std::string letters_of(std::string_view name) {
  std::string out = in_lowercase(name);
  std::erase_if(out, [](char c) { return c == '_' || c == '-' || c == ' '; });
  return out;
}

/// Returns whether two similar words tell real types apart.
inline bool are_real_words(std::string_view a, std::string_view b) noexcept {
  constexpr std::string_view pairs[][2] = {
      {"apihub", "apphub"},       {"cache", "cached"}, {"data", "odata"},  {"drs", "rds"},
      {"filestore", "firestore"}, {"lans", "wans"},    {"link", "sink"},   {"links", "sinks"},
      {"mssql", "mysql"},         {"route", "router"}, {"scope", "scoped"}};
  for (const auto& pair : pairs)
    if ((a == pair[0] && b == pair[1]) || (a == pair[1] && b == pair[0])) return true;
  return a.size() > 2 && b.size() == a.size() + 1 && b.starts_with(a) && b.ends_with('s');
}

/// Returns whether two different words differ by swapped neighbors, or by one letter.
/// @param shortest the length from which a word is not taken for an acronym, such as `ecs`
inline bool is_slip_in_word(std::string_view a, std::string_view b, std::size_t shortest) {
  if (a.size() > b.size()) std::swap(a, b);
  std::size_t i = 0;
  while (i < a.size() && a[i] == b[i]) ++i;
  const bool is_same_size = a.size() == b.size();
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  if (is_same_size && i + 1 < a.size() && a[i] == b[i + 1] && a[i + 1] == b[i])
    return a.substr(i + 2) == b.substr(i + 2) && !(is_digit(a[i]) && is_digit(b[i])) &&
           !are_real_words(a, b);
  if (is_digit(b[i]) || (is_same_size && is_digit(a[i]))) return false;
  return b.size() >= shortest && a.substr(is_same_size ? i + 1 : i) == b.substr(i + 1) &&
         !are_real_words(a, b);
}

/// Returns whether `given`, apart from a `*` at its end, is the plural of `name`.
inline bool is_plural_of(std::string_view given, std::string_view name) {
  const std::string_view word = given.substr(0, given.find_last_not_of('*') + 1);
  if (name.ends_with('y') && word == std::string(name.substr(0, name.size() - 1)) + "ies")
    return true;
  return word == std::string(name) + "s" || word == std::string(name) + "es";
}

/// Returns whether `given` differs from `name` only in case and separators, or by one letter or one
/// swap in one word, as `aws_s3_bukcet` does. `given` may end in `*`.
inline bool misspells(std::string_view given, std::string_view name) {
  const std::string_view start = given.substr(0, given.find_last_not_of('*') + 1);
  if (start.empty() || start.find_first_of("*?") != std::string_view::npos) return false;
  const bool is_open = start.size() != given.size();
  if (!is_open && letters_of(start) == letters_of(name)) return true;
  std::vector<std::string_view> mine = words_of(start);
  const std::vector<std::string_view> theirs = words_of(name);
  if (is_open && mine.back().empty()) mine.pop_back();
  if (is_open ? mine.size() > theirs.size() : mine.size() != theirs.size()) return false;
  const auto [word, other] = std::mismatch(mine.begin(), mine.end(), theirs.begin());
  if (word == mine.end() || !std::equal(word + 1, mine.end(), other + 1)) return false;
  return is_slip_in_word(*word, *other, word == mine.begin() && mine.size() > 1 ? 3 : 4);
}

/// Like `misspells`, for the key of a map. A plural counts, as in `Actions`. A replaced letter or
/// an added last one does not, because it often tells keys apart: `eu-west-1a`, `SourceVpce`.
inline bool misspells_key(std::string_view given, std::string_view key) {
  const std::string a = letters_of(given);
  const std::string b = letters_of(key);
  if (a == b) return true;
  if (a.find("https") != b.find("https")) return false;
  if (is_plural_of(a, b) || is_plural_of(b, a)) return true;
  if (a.starts_with(b) || b.starts_with(a)) return false;
  return (a.size() != b.size() || std::ranges::is_permutation(a, b)) && is_slip_in_word(a, b, 4);
}

}  // namespace tfpp::detail
