// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/expr/native_printer.hpp>
#include <tfpp/impl/document/tape/tape_encoder.hpp>
#include <tfpp/impl/document/tape/value_comments.hpp>
#include <tfpp/impl/language/hcl/text.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

/// Prints a value with comments as a part of an expression. A comment ends its line, so each
/// element and member gets a line of its own.
class CommentPrinter {
 public:
  CommentPrinter(text::ShortText& out, ValueRef root, const ValueComments& comments) noexcept
      : out_(out), root_(root), comments_(comments) {}

  /// Prints `value` with the comments inside it.
  void print(ValueRef value, std::size_t margin) {
    if (!comments_.are_inside(root_, value) && value.depth() < 2 && value.members().empty()) {
      append_operand(out_, Stored{value}, Precedence::conditional);
      return;
    }
    out_ += value.is_list() ? '[' : '{';
    for (const ValueRef element : value.elements()) print_line({}, element, margin + 2, ",");
    for (const auto [key, member] : value.members()) print_line(key, member, margin + 2, "");
    print_comments(value, CommentPlace::closing, margin + 2);
    start_line(margin);
    out_ += value.is_list() ? ']' : '}';
  }

  /// Prints an element, a member or the argument of a call on a new line, followed by `end`.
  void print_line(ValueRef key, ValueRef value, std::size_t margin, std::string_view end) {
    print_comments(value, CommentPlace::above, margin);
    start_line(margin);
    if (key) {
      key.is_expression() ? append_key(out_, expression_of(key))
                          : append_key(out_, key.text(), key.is_verbatim());
      out_ += " = ";
    }
    print(value, margin);
    out_ += end;
    print_comments(value, CommentPlace::after, margin);
  }

 private:
  void start_line(std::size_t margin) {
    out_ += '\n';
    for (; margin != 0; --margin) out_ += ' ';
  }

  void print_comments(ValueRef item, CommentPlace place, std::size_t margin) {
    comments_.for_each(root_, item, place, [&](std::string_view text, CommentOrigin /*origin*/) {
      for (bool has_more = true; has_more;) {
        has_more = has_line_break(text);
        place == CommentPlace::after ? void(out_ += ' ') : start_line(margin);
        append_comment_line(out_, take_line(text));
      }
    });
  }

  text::ShortText& out_;
  ValueRef root_;
  const ValueComments& comments_;
};

}  // namespace tfpp::detail
