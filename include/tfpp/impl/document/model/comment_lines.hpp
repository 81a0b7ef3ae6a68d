// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/document/tape/cursor.hpp>
#include <tfpp/impl/document/tape/sorted_members.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Returns the comments among `items`.
/// @param as_loaded whether lines from JSON return to the order that they had there
inline PlainArray<ItemRef> comments_among(Items items, bool as_loaded = true) {
  PlainArray<ItemRef> stored;
  // Any other comment follows the one before it.
  PlainArray<std::uint32_t> lines;
  std::uint32_t line = 0;
  for (const CommentRef comment : items.comments()) {
    if (as_loaded && comment.origin().line != 0) line = comment.origin().line;
    stored.push_back(comment);
    lines.push_back(line);
  }
  if (line == 0) return stored;
  return sorted_copy(stored, [&](std::size_t a, std::size_t b) { return lines[a] < lines[b]; });
}

/// Returns the argument with which the path of a comment starts.
constexpr std::string_view commented_argument(std::string_view path) noexcept {
  return path.substr(0, path.find_first_of(".[", 1));
}

/// Splits the comments of a body into lines. Separate comments, a multiline comment and an array of
/// lines all produce the same result.
class CommentLines {
 public:
  /// A line of text, or a value other than a string if `value` is not null.
  struct Line {
    std::string_view text{};
    ValueRef value{};
    /// The path of the item that the line is about. It is empty for the block itself.
    std::string_view path{};
    /// The comment, or the value of the `"//"` property, that has the line.
    NodeRef source{};

    /// Returns the line as JSON has it.
    [[nodiscard]] std::string with_path() const {
      return joined({path, path.empty() ? "" : ": ", text});
    }
  };

  void add_item(CommentRef comment) {
    if (const ValueRef value = comment.value()) return add_lines(value, comment);
    add_text(comment.own_text(), comment.path(), comment);
  }

  /// Adds the value of a `"//"` property.
  void add_value(ValueRef value) { add_lines(value, value); }

  [[nodiscard]] bool empty() const noexcept { return lines_.empty(); }
  [[nodiscard]] const PlainArray<Line>& lines() const noexcept { return lines_; }

 private:
  void add_lines(ValueRef value, NodeRef source) {
    if (!value.is_list()) return add_line(value, source);
    for (const ValueRef line : value.elements()) add_line(line, source);
  }

  void add_text(std::string_view text, std::string_view path, NodeRef source) {
    while (true) {
      const std::size_t length = text.find('\n');
      lines_.push_back({text.substr(0, length), {}, path, source});
      if (length == std::string_view::npos) return;
      text.remove_prefix(length + 1);
    }
  }
  void add_line(ValueRef value, NodeRef source) {
    if (value.is_text() || value.is_expression()) {
      add_text(value.text(), {}, source);
    } else {
      lines_.push_back({{}, value, {}, source});
    }
  }

  PlainArray<Line> lines_{};
};

}  // namespace tfpp::detail
