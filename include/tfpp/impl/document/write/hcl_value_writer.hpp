// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/base/output.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/document/model/comment_lines.hpp>
#include <tfpp/impl/document/write/hcl_strings.hpp>
#include <tfpp/impl/document/write/tall_values.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>
#include <tfpp/impl/language/hcl/spacing.hpp>
#include <tfpp/impl/language/syntax/parser.hpp>
#include <tfpp/type.hpp>
#include <tfpp/write_options.hpp>

#include <cstddef>
#include <cstring>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Writes arguments, values and comments in native syntax to a buffer.
///
/// It lays out the common cases itself. Where the layout depends on more than the neighboring
/// names, it asks for the buffer to go through `Spacing`.
///
/// The loops over arguments and elements are flattened, because g++ stops inlining cursor functions
/// in a large program. That saves about 10 % of the instructions.
class HclValueWriter {
 public:
  explicit HclValueWriter(const WriteOptions& options) : options_(options) {}

  /// Returns the formatted text and empties the buffer. The result is valid until the next call.
  std::string_view take();
  /// Returns whether `take` is due. Text that needs no formatting is taken in larger pieces.
  [[nodiscard]] bool is_due() const noexcept { return needs_spacing_ || out_.view().size() > 4096; }

  /// Sets the block that contains the next items, which is null for a file, and their indentation.
  void enter(BlockRef entered, std::size_t indentation) noexcept {
    block_ = entered;
    margin_ = indentation;
  }
  /// Sets the column at which the next value starts, if that is not its indentation.
  void start_at(std::size_t column) noexcept { first_column_ = column; }
  /// Keeps the parentheses that an expression has only for its reader.
  void keep_parentheses() noexcept { keeps_parentheses_ = true; }
  [[nodiscard]] BlockRef block() const noexcept { return block_; }
  [[nodiscard]] std::size_t margin() const noexcept { return margin_; }

  /// How much room a value has.
  enum class Room : std::uint8_t {
    one_line,
    /// It can span lines, but something follows it on its last line.
    lines,
    /// It ends its line, so it can be a heredoc.
    rest_of_line,
  };

  void write_value(ValueRef value, grammar::Reading reading, Room room) {
    switch (value.tag()) {
      case Tag::null:
        return out_.append("null");
      case Tag::boolean:
        return value.is_true() ? put("true") : put("false");
      case Tag::number:
        return put(value.text());
      case Tag::list:
        return write_list(value, element_reading(reading), room);
      case Tag::object:
        return write_object(value, reading, room);
      default:
        if (is_plain_text(value, reading)) return write_quoted(value.text(), false);
        if (value.is_expression() && !value.is_template() && !value.is_verbatim() &&
            !is_gated(reading) && text::is_short_dotted_name(value.text()))
          return put(value.text());
        if (options_.line_width != 0 && room != Room::one_line)
          return write_within_width(value, reading, room);
        return write_string(value, reading, room);
    }
  }

  /// Writes `key = value`, with the key padded to `width`.
  /// @param may_be_first false if another member is certain to precede it
  void write_member(MemberRef member, grammar::Reading reading, Room room, std::size_t width = 0,
                    bool may_be_first = true);

  /// Writes one line of a comment, without indentation or line break.
  void write_comment_line(const CommentLines::Line& line);

  /// Writes the lines of a comment, starting at the current position.
  void write_comment(CommentRef comment);

  /// Writes a comment that belongs to the next line, and starts that line.
  void write_comment_above(CommentRef comment);

  /// Writes a comment at the end of the current line, unless that line already has one.
  void write_trailing_comment(CommentRef comment, bool is_first);

  /// Writes an argument with its name padded to `width`, and the comments in and after its value.
  void write_argument(const CommentedItem& commented, std::size_t width = 0);

  /// Calls `write`, which writes the value of `commented`, and adds the comments inside that value.
  void with_inner_comments(const CommentedItem& commented, FunctionRef<void()> write);

  /// The fast path: writes each of `arguments` on a new line. Their names must be ASCII
  /// identifiers.
  void write_plain_run(Items arguments, std::size_t width);

  void write_type_and_labels(BlockRef written);

  void put(char c) { out_.append(c); }
  TFPP_ALWAYS_INLINE void put(std::string_view text) {
    char* out = out_.reserve(text.size());
    text::copy_text(out, text.data(), text.size());
    out_.advance(out + text.size());
  }
  TFPP_ALWAYS_INLINE void new_line() { append_line_break(out_, margin_); }

 private:
  // Names.

  void write_name(std::string_view name, bool is_ascii) {
    argument_ = name;
    if (!is_ascii) check_unusual_name();
    put(name);
  }
  void check_unusual_name();

  void put_equals(std::size_t width, std::size_t used);

  /// Returns whether `value` is a string that only needs quotes around it.
  static bool is_plain_text(ValueRef value, grammar::Reading reading) noexcept {
    return value.is_text() && !value.needs_json_escape() && !value.needs_template_escape() &&
           !value.is_verbatim() && reading == grammar::Reading::expression;
  }

  /// Writes `name = value` on a new line. The name must be an ASCII identifier.
  void write_line(std::string_view name, std::size_t width, ValueRef value,
                  grammar::Reading reading) {
    const bool is_plain = is_plain_text(value, reading);
    const std::string_view plain = is_plain ? value.text() : std::string_view();
    const std::size_t column = margin_ + (width > name.size() ? width : name.size());
    char* line = out_.reserve(column + plain.size() + 40);
    *line++ = '\n';
    char* out = put_spaces(line, column);
    text::copy_text(line + margin_, name.data(), name.size());
    std::memcpy(out, " = \"", 4);
    if (!is_plain) {
      out_.advance(out + 3);
      return write_value(value, reading, Room::rest_of_line);
    }
    // Tapes are padded, so whole chunks can be copied.
    for (std::size_t at = 0; at < plain.size(); at += text::scan_padding)
      std::memcpy(out + 4 + at, plain.data() + at, text::scan_padding);
    out[4 + plain.size()] = '"';
    out_.advance(out + 5 + plain.size());
  }

  // Lists and objects.

  /// The comments of the current argument that are still to be written.
  struct PendingComments {
    Items rest{};
    /// The number of elements and closing brackets so far; see `Attachment::above_element`.
    std::size_t position = 0;
  };

  void write_in_order(const PendingComments& pending, ArgumentRef argument, std::size_t width);

  /// Returns `room` for the next value, or one line if the comment after it must stay on its first.
  [[nodiscard]] Room room_for(ValueRef value, Room room) const noexcept;
  /// Returns whether a comment belongs before one of the next `count` elements or closing brackets.
  [[nodiscard]] bool has_comment_within(std::size_t count) const noexcept;

  /// Moves on to the next element or closing bracket, and writes the comments before it.
  void pass_element(bool has_room) {
    if (!comments_.rest.empty()) write_inner_comments(has_room);
  }
  void write_inner_comments(bool has_room);

  void open(char bracket, bool tall);
  void close(char bracket, bool tall) {
    --depth_;
    pass_element(tall);
    if (tall) {
      margin_ -= 2;
      new_line();
    }
    out_.append(bracket);
  }

  void write_list(ValueRef list, grammar::Reading reading, Room room);

  /// Returns whether a list that is not tall needs a line for each element because of the width.
  bool is_too_wide(ValueRef list, grammar::Reading reading, Room room);

  void write_object(ValueRef object, grammar::Reading reading, Room room);

  /// Appends the members of an object to `members_` in output order.
  void push_members(ValueRef object);

  static bool is_bare(ValueRef key) noexcept {
    return key.is_text() && has_ascii_name(key) && key.text() != "for";
  }

  void write_other_key(ValueRef key, grammar::Reading reading, bool may_be_first);

  /// A reference such as an element of `ignore_changes` can be in quotes, but not in parentheses.
  void enclose_from(std::size_t start, grammar::Reading reading);

  void quote_from(std::size_t start);

  void parenthesize_from(std::size_t start);

  // Strings and expressions.

  /// Writes a string literal.
  void write_quoted(std::string_view text, bool needs_escapes);

  void write_string(ValueRef value, grammar::Reading reading, Room room);

  /// Like `write_string`, but breaks a long expression over lines.
  void write_within_width(ValueRef value, grammar::Reading reading, Room room);

  /// Returns the column at the end of the buffer.
  /// @param counts_padding whether the spaces that align a final `=` count
  [[nodiscard]] std::size_t current_column(bool counts_padding) const noexcept;

  /// Returns whether an expression is written as it is, rather than printed from its syntax tree.
  [[nodiscard]] bool keeps_layout(std::string_view expression) const;

  /// Writes the expression that was just parsed.
  void write_parsed(std::string_view source);

  /// Returns the reading for the target. Only a `raw` string with markers needs a target, because
  /// native syntax spells literals and expressions the same way in every version.
  [[nodiscard]] grammar::Reading resolve(grammar::Reading reading, ValueRef value) const;

  /// Returns whether `text` is a valid template with an interpolation or a directive.
  static bool is_computed(std::string_view text);

  void write_expression(std::string_view text);

  /// The printer of expressions quotes keys such as `null`, which a type does not allow.
  void write_type(std::string_view text);

  void write_template(ValueRef value, Room room);

  /// Returns whether the template that was just parsed is a single `${...}`.
  [[nodiscard]] bool is_interpolation(std::string_view text) const noexcept;

  bool write_heredoc(std::string_view source);

  void write_spaced(std::string_view expression);

  void check_syntax(std::string_view text);

  /// Leaves room for the enclosing blocks within the limit of the parser.
  static constexpr std::size_t deepest = 200;
  const WriteOptions& options_;
  StringOutput out_{0};
  BlockRef block_{};
  /// The name of the current argument, for messages.
  std::string_view argument_{};
  std::size_t margin_ = 0;
  std::size_t first_column_ = 0;
  bool needs_spacing_ = false;
  bool keeps_parentheses_ = false;
  std::size_t depth_ = 0;
  PendingComments comments_{};
  /// The members of all open objects.
  PlainArray<MemberRef> members_{};
  SyntaxTree tree_{};
  Parser parser_{tree_};
  Spacing spacing_{};
  std::string scratch_{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/write/hcl_value_writer.ipp>
#endif
