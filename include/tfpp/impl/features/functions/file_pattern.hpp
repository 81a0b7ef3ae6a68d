// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/budget.hpp>
#include <tfpp/error.hpp>
#include <tfpp/impl/base/utf8.hpp>
#include <tfpp/impl/features/functions/characters.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The patterns of `fileset`. Terraform uses version 1 of the library doublestar, and OpenTofu
/// version 4.
/// @see https://github.com/bmatcuk/doublestar
namespace tfpp::detail::functions::globbing {

inline constexpr std::size_t nowhere = std::string_view::npos;

/// Returns the offset of the first `c` that does not follow a backslash.
constexpr std::size_t find_unescaped(std::string_view pattern, char c) {
  std::size_t at = pattern.find(c);
  while (at != nowhere && at != 0 && pattern[at - 1] == '\\') at = pattern.find(c, at + 1);
  return at;
}

/// Removes the first character. Invalid UTF-8 and the end of the string give U+FFFD.
constexpr std::uint32_t take_character(std::string_view& from) {
  if (from.empty()) return 0xFFFD;
  const text::CodePoint first = strings::character_at(from, 0);
  from.remove_prefix(first.length);
  return first.value;
}

enum class Match : std::uint8_t { no, yes, malformed, undecided };

/// Matches the name of one file. Like Terraform, it notices a malformed part of a pattern only if a
/// name reaches it. The budget bounds the backtracking.
class NameMatcher {
 public:
  NameMatcher(EvaluationBudget& budget, bool is_opentofu) noexcept
      : budget_(budget), is_opentofu_(is_opentofu) {}

  Match match(std::string_view pattern, std::string_view name, std::size_t depth = 0) {
    if (depth == max_depth) return Match::undecided;
    while (!pattern.empty() && !name.empty()) {
      if (!spend(1)) return Match::undecided;
      std::uint32_t wanted = take_character(pattern);
      if (wanted == '*') return after_star(pattern, name, depth + 1);
      if (wanted == '{') return in_braces(pattern, name, depth + 1);
      const std::uint32_t found = take_character(name);
      if (wanted == '[') {
        if (const Match result = in_class(pattern, found); result != Match::yes) return result;
      } else if (wanted == '\\') {
        wanted = take_character(pattern);
        if (wanted == 0xFFFD) return Match::malformed;
        if (wanted != found) return Match::no;
      } else if (wanted != '?' && wanted != found) {
        return Match::no;
      }
    }
    const bool is_done = name.empty() && (pattern.empty() || pattern == "*" || pattern == "**");
    return is_done ? Match::yes : Match::no;
  }

 private:
  static constexpr std::size_t max_depth = 64;

  bool spend(std::size_t characters) {
    unpaid_ += characters;
    const std::size_t steps = unpaid_ / 16;
    unpaid_ %= 16;
    return budget_.spend(steps) && !budget_.is_exhausted();
  }

  Match after_star(std::string_view pattern, std::string_view name, std::size_t depth) {
    if (pattern.empty()) return Match::yes;
    // Terraform advances by the size of the first character, and so can miss a match.
    std::size_t step = 0;
    for (std::size_t at = 0; at < name.size(); at += step) {
      const Match result = match(pattern, name.substr(at), depth);
      if (result != Match::no && (result != Match::malformed || is_opentofu_)) return result;
      if (at == 0 || is_opentofu_) step = strings::character_at(name, at).length;
    }
    return Match::no;
  }

  /// Only for Terraform, where braces do not nest.
  Match in_braces(std::string_view pattern, std::string_view name, std::size_t depth) {
    const std::size_t end = find_unescaped(pattern, '}');
    if (!spend(pattern.size())) return Match::undecided;
    if (end == nowhere) return Match::malformed;
    for (std::string_view options = pattern.substr(0, end); spend(pattern.size());) {
      const std::size_t comma = find_unescaped(options, ',');
      const Match result =
          match(joined({options.substr(0, comma), pattern.substr(end + 1)}), name, depth);
      if (result != Match::no || comma == nowhere) return result;
      options.remove_prefix(comma + 1);
    }
    return Match::undecided;
  }

  /// Removes one end of a range from the inside of a class.
  static std::optional<std::uint32_t> take_bound(std::string_view& members) {
    if (members.starts_with('-')) return std::nullopt;
    if (members.starts_with('\\')) members.remove_prefix(1);
    if (members.empty()) return std::nullopt;
    return take_character(members);
  }

  /// Removes a class, whose `[` is already removed, from the pattern.
  Match in_class(std::string_view& pattern, std::uint32_t found) {
    const std::size_t end = find_unescaped(pattern, ']');
    spend(end == nowhere ? pattern.size() : end);
    if (end == nowhere || end == 0) return Match::malformed;
    std::string_view members = pattern.substr(0, end);
    pattern.remove_prefix(end + 1);
    const bool is_negated = members.front() == '^' || (is_opentofu_ && members.front() == '!');
    if (is_negated) members.remove_prefix(1);
    bool is_member = false;
    while (!members.empty()) {
      const std::optional<std::uint32_t> low = take_bound(members);
      std::optional<std::uint32_t> high = low;
      if (low && members.starts_with('-')) {
        members.remove_prefix(1);
        high = take_bound(members);
      }
      if (!low || !high) return Match::malformed;
      is_member = is_member || (*low <= found && found <= *high) || (is_opentofu_ && found == *low);
    }
    return is_member != is_negated ? Match::yes : Match::no;
  }

  EvaluationBudget& budget_;
  bool is_opentofu_;
  std::size_t unpaid_ = 0;
};

/// What OpenTofu makes of a pattern before it looks at any file.
enum class Form : std::uint8_t {
  plain,
  /// Valid, but the parts of OpenTofu's matcher disagree on its escapes or classes.
  ambiguous,
  malformed,
};

constexpr Form form_of(std::string_view pattern) {
  Form form = Form::plain;
  std::size_t open_braces = 0;
  std::size_t class_start = nowhere;
  for (std::size_t i = 0; i < pattern.size(); ++i) {
    const char c = pattern[i];
    if (c == '\\') {
      if (++i == pattern.size()) return Form::malformed;
      if (std::string_view("*?[]{}").find(pattern[i]) == nowhere) form = Form::ambiguous;
    } else if (class_start != nowhere) {
      if (c == ']' && i == class_start) return Form::malformed;
      if (c == ']') class_start = nowhere;
      if (std::string_view("{},/").find(c) != nowhere) form = Form::ambiguous;
    } else if (c == '[') {
      if (pattern.substr(i + 1, 1).find_first_of("^!") == 0) ++i;
      class_start = i + 1;
    } else if (c == '{') {
      ++open_braces;
    } else if (c == '}' && open_braces-- == 0) {
      return Form::malformed;
    }
  }
  return open_braces == 0 && class_start == nowhere ? form : Form::malformed;
}

/// Returns the patterns without braces that a plain pattern stands for in OpenTofu. The result is
/// incomplete if it exhausts the budget.
inline std::vector<std::string> without_braces(const std::string& pattern,
                                               EvaluationBudget& budget) {
  std::vector<std::string> done;
  std::vector<std::string> open = {pattern};
  while (!open.empty()) {
    const std::string next = std::move(open.back());
    open.pop_back();
    const std::string_view all = next;
    // The first closing brace belongs to an innermost pair.
    const std::size_t end = find_unescaped(all, '}');
    if (end == nowhere) {
      done.push_back(next);
      continue;
    }
    std::size_t begin = all.rfind('{', end);
    while (begin != 0 && all[begin - 1] == '\\') begin = all.rfind('{', begin - 1);
    for (std::size_t at = begin + 1; at <= end;) {
      if (!budget.spend(1 + all.size() / 16)) return done;
      const std::string_view option = all.substr(at, (std::min)(all.find(',', at), end) - at);
      open.push_back(joined({all.substr(0, begin), option, all.substr(end + 1)}));
      at += option.size() + 1;
    }
  }
  return done;
}

}  // namespace tfpp::detail::functions::globbing
