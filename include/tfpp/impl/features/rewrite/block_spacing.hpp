// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/document/tape/cursor.hpp>
#include <tfpp/impl/language/hcl/text.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

/// Returns whether a line, without its outer space, opens a block.
inline bool opens_block(std::string_view line) noexcept {
  return text::identifier_length(line) != 0 && line.ends_with('{') &&
         line.find_first_of("=:(") == std::string_view::npos;
}

/// @param gap the text between two items, which starts and ends within their lines
inline bool has_blank_line(std::string_view gap) noexcept {
  take_line(gap);
  while (has_line_break(gap))
    if (without_outer_space(take_line(gap)).empty()) return true;
  return false;
}

/// Counts how a text in native syntax sets off its nested blocks, so that a new one can do the
/// same. If nothing is counted, each block gets its blank line.
class BlockSpacing {
 public:
  /// Counts the blocks among `items`, and those inside them.
  /// @param span_of returns where an item is in `text`, without its comments
  void count(std::string_view text, Items items, FunctionRef<TextSpan(ItemRef)> span_of) {
    ItemRef previous;
    for (const ItemRef item : items) {
      if (item.as_comment()) continue;
      if (const BlockRef block = item.as_block()) {
        count(text, block.items(), span_of);
        if (previous) {
          Count& own = previous.as_block() ? after_block_ : after_argument_;
          ++own.all;
          if (!has_blank_line(TextSpan{span_of(previous).end, span_of(item).begin}.in(text)))
            ++own.touching;
        }
      }
      previous = item;
    }
  }

  /// Takes from `other` what this text has no example of.
  void fall_back_on(const BlockSpacing& other) noexcept {
    if (after_block_.all == 0) after_block_ = other.after_block_;
    if (after_argument_.all == 0) after_argument_ = other.after_argument_;
  }

  /// Returns whether a blank line belongs between two items.
  [[nodiscard]] bool separates(Tag above, Tag below) const noexcept {
    if (above == Tag::comment || below == Tag::comment) return true;
    if (above == Tag::argument && below == Tag::argument) return false;
    const Count& own = above == below ? after_block_ : after_argument_;
    return 2 * own.touching <= own.all;
  }

 private:
  struct Count {
    std::size_t all = 0;
    /// Those without a blank line above them.
    std::size_t touching = 0;
  };

  Count after_block_{};
  Count after_argument_{};
};

}  // namespace tfpp::detail
