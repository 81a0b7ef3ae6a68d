// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/compare/report/report_text.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// An edit that turns many different texts into their new versions, such as `blue` to `green`.
struct TextReplacement {
  enum class Place : std::uint8_t { everywhere, start, end };

  Place place = Place::everywhere;
  /// At the start and at the end, one of the two is empty.
  std::string from{};
  std::string to{};

  friend auto operator<=>(const TextReplacement&, const TextReplacement&) = default;

  /// Returns words such as `"blue" is replaced by "green"`.
  [[nodiscard]] std::string description() const {
    const auto quoted = [](const std::string& part) {
      return joined({"\"", text::printable(part), "\""});
    };
    if (place == Place::everywhere) return joined({quoted(from), " is replaced by ", quoted(to)});
    const std::string_view where = place == Place::start ? "start" : "end";
    if (from.empty()) return joined({quoted(to), " is added at the ", where});
    return joined({quoted(from), " is removed from the ", where});
  }
};

/// Finds a few replacements that each turn one text into another, the smallest first. Linear.
class ReplacementSearch {
 public:
  static LeanVector<TextReplacement> between(std::string_view before, std::string_view after) {
    ReplacementSearch search(before, after);
    if (before != after && !before.empty() && !after.empty()) search.run();
    return std::move(search.found_);
  }

 private:
  using Place = TextReplacement::Place;

  static constexpr std::size_t most_words = 4;
  static constexpr std::size_t longest = 100;
  /// Shorter pieces of words are often equal by chance, as in `100 -> 200` and `10 -> 20`.
  static constexpr std::size_t shortest_piece = 3;

  ReplacementSearch(std::string_view before, std::string_view after) noexcept
      : before_(before), after_(after) {}

  static bool is_inside_word(std::string_view text, std::size_t at) noexcept {
    return at != 0 && at < text.size() && is_letter_or_digit(text[at - 1]) &&
           is_letter_or_digit(text[at]);
  }

  static std::size_t end_of_next_word(std::string_view text, std::size_t at) noexcept {
    while (at < text.size() && !is_letter_or_digit(text[at])) ++at;
    while (at < text.size() && is_letter_or_digit(text[at])) ++at;
    return at;
  }

  void run() {
    const std::size_t shorter = before_.size() < after_.size() ? before_.size() : after_.size();
    std::size_t prefix = 0;
    while (prefix < shorter && before_[prefix] == after_[prefix]) ++prefix;
    std::size_t suffix = 0;
    while (prefix + suffix < shorter &&
           before_[before_.size() - suffix - 1] == after_[after_.size() - suffix - 1])
      ++suffix;

    add_affixes(shorter);
    std::size_t word = prefix;
    while (is_inside_word(before_, word) || is_inside_word(after_, word)) --word;
    add_words_at(word);
    // An inserted word belongs to the one before it, as in `app-a` and `app-eu-a`.
    while (word != 0 && !is_letter_or_digit(before_[word - 1])) --word;
    while (word != 0 && is_letter_or_digit(before_[word - 1])) --word;
    add_words_at(word);

    add_piece_between(prefix, suffix);
  }

  /// Adds the replacement of a part of a word, as in `bluelogs` and `greenlogs`.
  void add_piece_between(std::size_t prefix, std::size_t suffix) {
    while (prefix != 0 && prefix < before_.size() && continues_character(before_[prefix])) --prefix;
    while (suffix != 0 && continues_character(before_[before_.size() - suffix])) --suffix;
    // One or two equal letters are chance too, as the first of `private` and `public` is.
    const auto is_letter = [&](std::size_t at) {
      return at < before_.size() && is_letter_or_digit(before_[at]) && before_[at] > '9';
    };
    std::size_t letters = 0;
    while (letters < prefix && is_letter(prefix - letters - 1)) ++letters;
    if (letters < shortest_piece) prefix -= letters;
    for (letters = 0; is_letter(before_.size() - suffix + letters);) ++letters;
    if (letters < shortest_piece) suffix -= letters;
    const std::string_view from = before_.substr(prefix, before_.size() - prefix - suffix);
    const std::string_view to = after_.substr(prefix, after_.size() - prefix - suffix);
    if (from.size() >= shortest_piece && to.size() >= shortest_piece)
      add_if_complete(from, to, /*whole_words=*/false);
  }

  void add_affixes(std::size_t shorter) {
    const bool grows = after_.size() > before_.size();
    const std::string_view longer = grows ? after_ : before_;
    const std::string_view kept = grows ? before_ : after_;
    const auto add = [&](Place place, std::string_view affix, std::size_t cut) {
      if (affix.size() > longest || (is_inside_word(longer, cut) && affix.size() < shortest_piece))
        return;
      found_.push_back({place, std::string(grows ? "" : affix), std::string(grows ? affix : "")});
    };
    const std::size_t extra = longer.size() - shorter;
    if (longer.ends_with(kept)) add(Place::start, longer.substr(0, extra), extra);
    if (longer.starts_with(kept)) add(Place::end, longer.substr(shorter), shorter);
  }

  void add_words_at(std::size_t begin) {
    std::size_t old_end = begin;
    for (std::size_t i = 0; i < most_words; ++i) {
      old_end = end_of_next_word(before_, old_end);
      std::size_t new_end = begin;
      for (std::size_t j = 0; j < most_words; ++j) {
        new_end = end_of_next_word(after_, new_end);
        if (add_if_complete(before_.substr(begin, old_end - begin),
                            after_.substr(begin, new_end - begin), /*whole_words=*/true))
          return;
      }
    }
  }

  /// Adds the replacement if applying it everywhere gives exactly the new text.
  bool add_if_complete(std::string_view from, std::string_view to, bool whole_words) {
    if (from.empty() || to.empty() || from.size() > longest || to.size() > longest) return false;
    std::string_view rest = after_;
    for (std::size_t at = 0; at < before_.size();) {
      const bool is_replaced = before_.substr(at).starts_with(from) &&
                               !(whole_words && (is_inside_word(before_, at) ||
                                                 is_inside_word(before_, at + from.size())));
      const std::string_view next = is_replaced ? to : before_.substr(at, 1);
      if (!rest.starts_with(next)) return false;
      rest.remove_prefix(next.size());
      at += is_replaced ? from.size() : 1;
    }
    if (!rest.empty()) return false;
    found_.push_back({Place::everywhere, std::string(from), std::string(to)});
    return true;
  }

  std::string_view before_;
  std::string_view after_;
  LeanVector<TextReplacement> found_{};
};

}  // namespace tfpp::detail
