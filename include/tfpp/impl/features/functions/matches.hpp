// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/characters.hpp>
#include <tfpp/impl/features/functions/linked/patterns.hpp>
#include <tfpp/impl/features/functions/linked/unicode.hpp>

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

/// Finds the matches of a pattern, and expands replacements for them.
namespace tfpp::detail::functions::patterns {

/// Steps through the matches in a string, as Go does.
class Matches {
 public:
  Matches(const CompiledPattern& pattern, const std::string& subject, EvaluationBudget& budget)
      : pattern_(pattern), subject_(subject), budget_(budget) {
    if (!pattern.facts().uses_unicode_tables) return;
    for (std::size_t at = 0; at < subject.size() && is_certain_;) {
      const text::CodePoint code = strings::character_at(subject, at);
      is_certain_ = strings::has_settled_properties(code.value);
      at += code.length;
    }
  }

  /// Moves to the next match. An empty match directly after another match does not count.
  bool next() {
    while (is_certain_ && from_ <= subject_.size()) {
      // A search cannot be interrupted, so the budget must cover the longest possible match.
      const std::size_t most = group_cost(subject_.size() - from_);
      is_certain_ = budget_.spend(EvaluationBudget(budget_).spend(most) ? search_cost() : most);
      if (!is_certain_ || !pattern_.find(subject_, from_, parts_)) return false;
      const std::size_t end = begin() + parts_.front().size();
      budget_.spend(group_cost(parts_.front().size()));
      const bool is_new = end != previous_end_;
      from_ = previous_end_ = end;
      if (parts_.front().empty())
        from_ += end == subject_.size() ? 1 : strings::character_at(subject_, end).length;
      if (is_new) return true;
    }
    return false;
  }

  /// Pays for a copy of each part. Nested groups can add up to much more than the string.
  bool pay_for_copies() {
    std::size_t steps = cost::collection;
    for (const std::string_view part : parts_) steps += cost::element + cost::of_text(part);
    return budget_.spend(steps) && steps <= 2 * EvaluatedValue::max_weight;
  }

  /// Returns false if `next` stopped although there may be more matches.
  [[nodiscard]] bool is_certain() const noexcept { return is_certain_; }
  /// Returns the offset of the match.
  [[nodiscard]] std::size_t begin() const noexcept {
    return static_cast<std::size_t>(parts_.front().data() - subject_.data());
  }
  /// Returns the match and then each group. A group that took no part has null data.
  [[nodiscard]] const std::vector<std::string_view>& parts() const noexcept { return parts_; }

 private:
  /// Finding the groups may run the whole pattern on each byte of the match.
  [[nodiscard]] std::size_t group_cost(std::size_t bytes) const {
    const PatternFacts& facts = pattern_.facts();
    return facts.groups.empty() ? 0 : bytes / 16 * std::min<std::size_t>(facts.size, 256);
  }

  /// Even a short match can take a scan of all the rest, as that of `a*b|a` does.
  [[nodiscard]] std::size_t search_cost() const {
    const PatternFacts& facts = pattern_.facts();
    const std::size_t breadth = 1 + (facts.size < 4096 ? facts.size : 4096) / 512;
    return 1 + facts.groups.size() + (subject_.size() - from_) * breadth / 2048;
  }

  const CompiledPattern& pattern_;
  std::string_view subject_;
  EvaluationBudget& budget_;
  std::vector<std::string_view> parts_{};
  std::size_t from_ = 0;
  std::size_t previous_end_ = std::string_view::npos;
  bool is_certain_ = true;
};

/// The third argument of `replace`, in which `$1`, `$name` and `${name}` stand for groups.
class Replacement {
 public:
  /// @pre `linked<UnicodeLibrary>` is set.
  Replacement(const FunctionCall& call, const PatternFacts& facts) : call_(call), facts_(facts) {}

  /// Appends the replacement for one match. Returns false if it is unknown.
  bool append_to(std::string& out, const Matches& match) const {
    std::string_view rest = call_[2].as_string();
    for (std::size_t at = 0; (at = rest.find('$')) != std::string_view::npos;) {
      if (!strings::append(call_, out, rest.substr(0, at))) return false;
      rest.remove_prefix(at + 1);
      const std::size_t brace = rest.starts_with('{') ? 1 : 0;
      const std::size_t size = name_size(rest.substr(brace));
      if (size == std::string_view::npos ||
          !call_.budget().spend((1 + size / bytes_per_step) * (1 + facts_.groups.size() / 16)))
        return false;
      const bool is_reference = size != 0 && (brace == 0 || rest.substr(1 + size).starts_with('}'));
      if (!strings::append(call_, out, is_reference ? group(rest.substr(brace, size), match) : "$"))
        return false;
      if (is_reference) {
        rest.remove_prefix(size + 2 * brace);
      } else if (rest.starts_with('$')) {
        rest.remove_prefix(1);
      }
    }
    return strings::append(call_, out, rest);
  }

 private:
  /// A name takes all the letters and digits that follow, so `$1x` is the group `1x`. Returns
  /// `npos` if its end depends on the version of Unicode.
  static std::size_t name_size(std::string_view rest) {
    std::size_t size = 0;
    while (size < rest.size()) {
      const text::CodePoint code = strings::character_at(rest, size);
      if (!strings::has_settled_properties(code.value)) return std::string_view::npos;
      if (code.value != '_' && !linked<UnicodeLibrary>->is_letter_or_digit(code.value)) break;
      size += code.length;
    }
    return size;
  }

  /// Returns the text of a group, which is empty if there is no such group.
  [[nodiscard]] std::string_view group(std::string_view name, const Matches& match) const {
    const std::vector<std::string_view>& parts = match.parts();
    const bool is_number = name.find_first_not_of("0123456789") == std::string_view::npos &&
                           name.size() < 10 && (name.size() == 1 || name.front() != '0');
    if (is_number) {
      std::size_t number = 0;
      std::from_chars(name.data(), name.data() + name.size(), number);
      return number < parts.size() ? parts[number] : std::string_view();
    }
    for (std::size_t i = 1; i < parts.size(); ++i)
      if (facts_.groups[i - 1] == name && parts[i].data() != nullptr) return parts[i];
    return {};
  }

  const FunctionCall& call_;
  const PatternFacts& facts_;
};

}  // namespace tfpp::detail::functions::patterns
