// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/output.hpp>
#include <tfpp/impl/document/model/comment_lines.hpp>
#include <tfpp/impl/document/write/hcl_strings.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>
#include <tfpp/impl/language/hcl/spacing.hpp>
#include <tfpp/impl/language/syntax/parser.hpp>
#include <tfpp/type.hpp>
#include <tfpp/write_options.hpp>

#include <cstddef>
#include <cstring>
#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Writes values and comments in native syntax to a buffer.
///
/// It lays out the common cases itself. Where the layout depends on more than the neighboring
/// names, it asks for the buffer to go through `Spacing`.
class HclValueWriter {
 public:
  explicit HclValueWriter(const WriteOptions& options) : options_(options) {}

  /// Returns the formatted text and empties the buffer. The result is valid until the next call.
  std::string_view take();

  /// Sets the block that contains the next items, which is null for a file, and their indentation.
  void enter(const char* block, std::size_t margin) noexcept;

  /// How much room a value has.
  enum class Room : std::uint8_t {
    one_line,
    /// It can span lines, but something follows it on its last line.
    lines,
    /// It ends its line, so it can be a heredoc.
    rest_of_line,
  };

  TFPP_ALWAYS_INLINE void write_value(const char* value, grammar::Reading reading, Room room) {
    const Node node = read_node(value);
    switch (node.tag) {
      case Tag::null:
        return out_.append("null");
      case Tag::boolean:
        return (node.flags & is_true) != 0 ? put("true") : put("false");
      case Tag::number:
        return put(text_of(value, node));
      case Tag::list:
        return write_list(value, element_reading(reading), room);
      case Tag::object:
        return write_object(value, reading, room);
      default:
        if (node.tag == Tag::expression && node.flags == 0 && !is_gated(reading) &&
            text::is_short_dotted_name(text_of(value, node)))
          return put(text_of(value, node));
        return write_string(text_of(value, node), node, reading, room);
    }
  }

  /// Writes `key = value`, with the key padded to `width`.
  /// @param may_be_first false if another member is certain to precede it
  void write_member(const char* key, grammar::Reading reading, Room room, std::size_t width = 0,
                    bool may_be_first = true);

  /// Writes one line of a comment, without indentation or line break.
  void write_comment_line(const CommentLines::Line& line);

 protected:
  TFPP_ALWAYS_INLINE void put(std::string_view text) {
    char* out = out_.reserve(text.size());
    text::copy_text(out, text.data(), text.size());
    out_.advance(out + text.size());
  }
  void put_equals(std::size_t width, std::size_t used);
  TFPP_ALWAYS_INLINE void new_line() { append_line_break(out_, margin_); }

  /// The fast path: writes `name = value` on a new line. The name must be an ASCII identifier.
  TFPP_ALWAYS_INLINE void write_line(std::string_view name, std::size_t width, const char* value,
                                     grammar::Reading reading) {
    const Node node = read_node(value);
    const bool is_plain =
        node.tag == Tag::text && node.flags == 0 && reading == grammar::Reading::expression;
    const std::size_t column = margin_ + (width > name.size() ? width : name.size());
    char* line = out_.reserve(column + (is_plain ? node.size : 0) + 40);
    *line++ = '\n';
    char* out = put_spaces(line, column);
    text::copy_text(line + margin_, name.data(), name.size());
    std::memcpy(out, " = \"", 4);
    if (!is_plain) {
      out_.advance(out + 3);
      return write_value(value, reading, Room::rest_of_line);
    }
    // Tapes are padded, so whole chunks can be copied.
    for (std::size_t at = 0; at < node.size; at += text::scan_padding)
      std::memcpy(out + 4 + at, value + sizeof node + at, text::scan_padding);
    out[4 + node.size] = '"';
    out_.advance(out + 5 + node.size);
  }

  /// Writes a string literal.
  /// @param needs its `TextNeeds`
  void write_quoted(std::string_view text, unsigned needs);

  /// Writes the lines of a comment, starting at the current position.
  void write_comment(const char* comment);
  /// Writes a comment at the end of the current line, unless that line already has one.
  void write_trailing_comment(const char* comment, bool is_first);

  /// Writes the value of an argument, and the comments in [comments, end) that belong to it.
  void write_commented_value(const char* value, grammar::Reading reading, const char* comments,
                             const char* end);

  /// Returns whether a value gets one line for each element.
  static bool is_tall(const char* value) noexcept;

  // NOLINTBEGIN(misc-non-private-member-variables-in-classes)
  const WriteOptions& options_;
  StringOutput out_{0};
  const char* block_ = nullptr;
  /// The name of the current argument, for messages.
  std::string_view argument_{};
  std::size_t margin_ = 0;
  bool needs_spacing_ = false;
  // NOLINTEND(misc-non-private-member-variables-in-classes)

 private:
  // Lists and objects.

  /// The comments of the current argument that are still to be written.
  struct PendingComments {
    const char* next = nullptr;
    const char* end = nullptr;
    /// The number of elements and closing brackets so far; see `Attachment::above_element`.
    std::size_t position = 0;
  };

  /// Returns whether a comment belongs before one of the next `count` elements or closing brackets.
  [[nodiscard]] bool has_comment_within(std::size_t count) const noexcept;

  /// Moves on to the next element or closing bracket, and writes the comments before it.
  TFPP_ALWAYS_INLINE void pass_element(bool has_room) {
    if (comments_.next != comments_.end) [[unlikely]]
      write_inner_comments(has_room);
  }
  void write_inner_comments(bool has_room);

  void open(char bracket, bool tall);
  TFPP_ALWAYS_INLINE void close(char bracket, bool tall) {
    --depth_;
    pass_element(tall);
    if (tall) {
      margin_ -= 2;
      new_line();
    }
    out_.append(bracket);
  }

  void write_list(const char* list, grammar::Reading reading, Room room);

  void write_object(const char* object, grammar::Reading reading, Room room);

  /// Appends the keys of an object to `keys_` in output order, and returns the index of the first.
  std::size_t push_keys(const char* object);

  TFPP_ALWAYS_INLINE static bool is_bare(const char* key) noexcept {
    const Node node = read_node(key);
    return node.tag == Tag::text && has_ascii_name(key, node) &&
           (node.size != 3 || text_of(key, node) != "for");
  }

  void write_other_key(const char* key, grammar::Reading reading, bool may_be_first);

  /// A reference such as an element of `ignore_changes` can be in quotes, but not in parentheses.
  void enclose_from(std::size_t start, grammar::Reading reading);

  void quote_from(std::size_t start);

  void parenthesize_from(std::size_t start);

  // Strings and expressions.

  void write_string(std::string_view text, Node node, grammar::Reading reading, Room room);

  /// Returns the reading for the target. Only a `raw` string with markers needs a target, because
  /// native syntax spells literals and expressions the same way in every version.
  [[nodiscard]] grammar::Reading resolve(grammar::Reading reading, std::string_view text,
                                         Node node) const;

  /// Returns whether `text` is a valid template with an interpolation or a directive.
  static bool is_computed(std::string_view text);

  void write_expression(std::string_view text);

  /// The printer of expressions quotes keys such as `null`, which a type does not allow.
  void write_type(std::string_view text);

  void write_template(std::string_view text, Node node, Room room);

  /// Returns whether the template that was just parsed is a single `${...}`.
  [[nodiscard]] bool is_interpolation(std::string_view text) const noexcept;

  bool write_heredoc(std::string_view source);

  void write_spaced(std::string_view expression);

  void check_syntax(std::string_view text);

  /// Leaves room for the enclosing blocks within the limit of the parser.
  static constexpr std::size_t deepest = 200;
  std::size_t depth_ = 0;
  PendingComments comments_{};
  /// The keys of all open objects.
  PlainArray<const char*> keys_{};
  SyntaxTree tree_{};
  Parser parser_{tree_};
  Spacing spacing_{};
  std::string scratch_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/write/hcl_value_writer.ipp>
#endif
