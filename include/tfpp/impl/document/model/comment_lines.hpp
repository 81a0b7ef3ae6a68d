// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/tape.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Splits the comments of a body into lines. Separate comments, a multiline comment and an array of
/// lines all produce the same result.
class CommentLines {
 public:
  /// A line of text, or a non-string value if `value` is not null.
  struct Line {
    std::string_view text{};
    const char* value = nullptr;
  };

  /// Adds the comment at `item`.
  void add_item(const char* item) {
    if (is_value_comment(item)) {
      add_value(item + sizeof(Node));
    } else {
      add_text(text_of(item));
    }
  }

  /// Adds the value of a `"//"` property.
  void add_value(const char* value) {
    const Node node = read_node(value);
    if (node.tag != Tag::list) return add_line(value, node);
    for (const char* p = value + sizeof node; p != after_value(value); p = after_value(p))
      add_line(p, read_node(p));
  }

  [[nodiscard]] bool empty() const noexcept { return lines_.empty(); }
  [[nodiscard]] const PlainArray<Line>& lines() const noexcept { return lines_; }

 private:
  void add_text(std::string_view text) {
    while (true) {
      const std::size_t length = text.find('\n');
      lines_.push_back({text.substr(0, length), nullptr});
      if (length == std::string_view::npos) return;
      text.remove_prefix(length + 1);
    }
  }
  void add_line(const char* value, Node node) {
    if (node.tag == Tag::text || node.tag == Tag::expression) {
      add_text(text_of(value, node));
    } else {
      lines_.push_back({{}, value});
    }
  }

  PlainArray<Line> lines_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
