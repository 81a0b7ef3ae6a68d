// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/text/line_diff.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The lines of a text that have a password, or are part of one. It refers to the text.
class SecretLines {
 public:
  /// @param copies If not null, the lines that have a copy of these secrets are hidden too.
  explicit SecretLines(std::string_view text, const SecretFilter* copies = nullptr)
      : text_(text), lines_(text::lines_of(text)) {
    is_secret_.resize(lines_.size());
    for (const std::string_view password : passwords_in(text)) {
      hide(text, password);
      for_each_form(password, [&](std::string_view form) { passwords_.add(form); });
    }
    for (std::size_t i = 0; i < lines_.size(); ++i) {
      if (passwords_.has_copy(lines_[i]) || (copies != nullptr && copies->has_copy(lines_[i])))
        is_secret_[i] = true;
    }
  }

  /// Also hides the lines that may have a secret of another kind, and reads the text as a template.
  SecretLines& with_suspects() {
    const std::string plain = without_interpolations(text_);
    for (const std::string_view password : passwords_in(plain)) hide(plain, password);
    for (const std::string_view value : PasswordSettings::suspected_in(plain)) hide(plain, value);
    return *this;
  }

  /// Also hides the lines that repeat a password of `other`, whose name may have changed.
  void add_copies_from(const SecretLines& other) {
    for (std::size_t i = 0; i < lines_.size(); ++i) {
      if (other.passwords_.has_copy(lines_[i])) is_secret_[i] = true;
      for (const std::string_view word : words_in(lines_[i]))
        if (word.size() > 2 && other.passwords_.is_copy(word)) is_secret_[i] = true;
    }
  }

  /// Returns the secrets themselves, as views of the text.
  [[nodiscard]] const std::vector<std::string_view>& values() const noexcept { return values_; }
  [[nodiscard]] bool has(std::size_t line) const { return is_secret_[line]; }
  /// Returns whether there is a line to hide and a line to show.
  [[nodiscard]] bool is_partial() const {
    const auto count = static_cast<std::size_t>(std::ranges::count(is_secret_, true));
    return count != 0 && count != lines_.size();
  }

  /// Returns the text with `hidden_text` in place of each secret line.
  /// @param changed The hidden lines that get `note`, so that a diff still shows them.
  [[nodiscard]] std::string hidden(const LeanVector<text::LineRange>& changed = {},
                                   std::string_view note = {}) const {
    std::string out;
    auto range = changed.begin();
    for (std::size_t i = 0; i < lines_.size(); ++i) {
      while (range != changed.end() && range->end <= i) ++range;
      if (!is_secret_[i]) {
        out += lines_[i];
        continue;
      }
      out += hidden_text;
      if (range != changed.end() && range->begin <= i) out += note;
      if (lines_[i].ends_with('\n')) out += '\n';
    }
    return out;
  }

 private:
  /// Returns a text of the same size and lines, with letters in place of each `${...}`.
  static std::string without_interpolations(std::string_view text) {
    std::string out(text);
    std::size_t depth = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
      if (text[i] == '\n') depth = 0;
      if (depth == 0 && !text.substr(i).starts_with("${")) continue;
      out[i] = 'x';
      if (depth == 0) out[++i] = 'x';
      if (text[i] == '{') ++depth;
      if (text[i] == '}') --depth;
    }
    return out;
  }

  static std::vector<std::string_view> words_in(std::string_view text) {
    constexpr std::string_view separators = " \t\r\n\\\"'=:;,&@";
    std::vector<std::string_view> words;
    for (std::size_t at = 0; (at = text.find_first_not_of(separators, at)) < text.size();) {
      words.push_back(text.substr(at, text.find_first_of(separators, at) - at));
      at += words.back().size();
    }
    return words;
  }

  /// @param text This object's text, or one like it. The `value` is a view of it.
  void hide(std::string_view text, std::string_view value) {
    const char* const begin = text_.data() + (value.data() - text.data());
    values_.emplace_back(begin, value.size());
    const auto ends_before = [&](std::string_view line) {
      return line.data() + line.size() <= begin;
    };
    auto line = std::ranges::partition_point(lines_, ends_before);
    for (bool is_first = true; line != lines_.end() && (std::exchange(is_first, false) ||
                                                        line->data() < begin + value.size());
         ++line)
      is_secret_[static_cast<std::size_t>(line - lines_.begin())] = true;
  }

  std::string_view text_;
  text::Lines lines_;
  std::vector<bool> is_secret_{};
  std::vector<std::string_view> values_{};
  SecretFilter passwords_{};
};

/// Returns two versions of a text without their secret lines. Returns nothing if one that has a
/// password must be hidden whole.
/// @param has_password Whether each of them has one.
inline std::optional<std::pair<std::string, std::string>> without_secret_lines(
    std::string_view before, std::string_view after, std::pair<bool, bool> has_password,
    const SecretFilter* copies = nullptr) {
  SecretLines old_lines(before, copies);
  SecretLines new_lines(after, copies);
  const std::pair is_partial(old_lines.with_suspects().is_partial(),
                             new_lines.with_suspects().is_partial());
  if ((has_password.first && !is_partial.first) || (has_password.second && !is_partial.second))
    return std::nullopt;
  old_lines.add_copies_from(new_lines);
  new_lines.add_copies_from(old_lines);
  if (before.empty() || after.empty()) return std::pair(old_lines.hidden(), new_lines.hidden());
  LeanVector<text::LineRange> removed;
  LeanVector<text::LineRange> added;
  const text::LineDiff difference(before, after);
  for (const text::LineChange& change : difference.changes()) {
    removed.push_back(change.removed);
    added.push_back(change.added);
  }
  return std::pair(old_lines.hidden(removed, ", old"), new_lines.hidden(added, ", new"));
}

}  // namespace tfpp::detail
