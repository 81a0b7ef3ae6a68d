// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/cursor.hpp>
#include <tfpp/impl/language/hcl/text.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns whether a line, without its outer space, opens a block.
inline bool opens_block(std::string_view line) noexcept {
  return text::identifier_length(line) != 0 && line.ends_with('{') &&
         line.find_first_of("=:(") == std::string_view::npos;
}

/// Counts how a text in native syntax sets off its nested blocks, so that a new one can do the
/// same.
class BlockSpacing {
 public:
  /// Counts nothing, so each block gets its blank line.
  BlockSpacing() = default;

  /// @param text the inside of a block, or a file
  explicit BlockSpacing(std::string_view text) {
    std::string_view previous;
    bool follows_blank_line = false;
    while (!text.empty()) {
      const std::string_view indented = take_line(text);
      const std::string_view line = without_outer_space(indented);
      if (line.empty()) {
        follows_blank_line = true;
        continue;
      }
      if (line.starts_with('#') || line.starts_with("//")) continue;
      const bool is_nested = indented[0] == ' ' || indented[0] == '\t';
      if (is_nested && opens_block(line) && !previous.empty() && !previous.ends_with('{')) {
        Count& count = previous == "}" ? after_block_ : after_argument_;
        ++count.all;
        if (!follows_blank_line) ++count.touching;
      }
      previous = line;
      follows_blank_line = false;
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
    const Count& count = above == below ? after_block_ : after_argument_;
    return 2 * count.touching <= count.all;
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

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
