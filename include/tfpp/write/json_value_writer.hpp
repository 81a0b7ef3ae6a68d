// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/exchange.hpp>
#include <tfpp/base/output.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/grammar/readings.hpp>
#include <tfpp/model/block_node.hpp>
#include <tfpp/model/generated_order.hpp>
#include <tfpp/write/block_check.hpp>
#include <tfpp/write_options.hpp>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// How strings and expressions are written at a position, given the target. Each value is a mask of
/// the conditions that rule out a plain copy: the `TextNeeds` bits and `no_expressions`.
enum class TextForm : std::uint8_t {
  /// A template: markers in strings are escaped, and expressions are wrapped in `${ }`.
  live = text::json_escape | text::template_escape,
  /// Strings are written unchanged, and expressions without `${ }`.
  bare = text::json_escape,
  /// The target reads a literal: strings are written unchanged, and expressions are rejected.
  literal = bare | 4,
  /// The reading depends on the target, which is not set: markers and expressions are rejected.
  undecided = live | 4,
};
inline constexpr unsigned no_expressions = 4;

/// Writes arguments and values as JSON, including punctuation and indentation.
class JsonValueWriter {
 public:
  JsonValueWriter(Output& out, const WriteOptions& options)
      : out_(out),
        pretty_(options.layout != Layout::compact),
        line_(pretty_ ? 1 : 0),
        order_(options.order),
        form_(options.form),
        target_(options.target),
        checks_required_(!options.override_file) {
    std::uint8_t reading = 0;
    for (TextForm& form : forms_) form = form_of(static_cast<grammar::Reading>(reading++));
  }

  // Structure. The writer tracks the indentation; the caller tracks where commas are needed.

  [[gnu::always_inline]] void open(char bracket) {
    out_.append(bracket);
    indent();
  }
  /// Writes a closing bracket, on a new line if the brackets enclose anything.
  [[gnu::always_inline]] void close(char bracket, bool has_content) {
    line_ -= pretty_ ? 2 : 0;
    char* out = out_.reserve(frame_room());
    if (has_content) out = put_line(out);
    *out++ = bracket;
    out_.advance(out);
  }
  [[gnu::always_inline]] void next(bool first) {
    out_.advance(put_separator(out_.reserve(frame_room()), first));
  }
  /// Writes `"key": ` for the text node at `key`, escaping it if necessary.
  [[gnu::always_inline]] void key(const char* key) {
    const Node node = read_node(key);
    const std::string_view text = text_of(key, node);
    if ((node.flags & text::json_escape) != 0) return write_escaped_key(text);
    out_.advance(put_key(out_.reserve(text.size() + frame_room()), text));
  }
  void finish() {
    if (pretty_) out_.append('\n');
  }

 protected:
  // The `put_` functions write to reserved memory and return the new end.

  /// Returns an upper bound on the bytes of punctuation and indentation around one value.
  [[nodiscard]] std::size_t frame_room() const noexcept { return line_ + 64; }

  void indent() noexcept { line_ += pretty_ ? 2 : 0; }

  /// Writes a line break and the current indentation.
  [[gnu::always_inline]] char* put_line(char* out) const noexcept {
    // One wide store is enough for almost every line.
    static constexpr char line[33] = "\n                               ";
    std::memcpy(out, line, 32);
    for (std::size_t filled = 32; filled < line_; filled += 16)
      [[unlikely]] std::memcpy(out + filled, line + 1, 16);
    return out + line_;
  }

  [[gnu::always_inline]] char* put_separator(char* out, bool first) const noexcept {
    *out = ',';
    return put_line(out + (first ? 0 : 1));
  }

  [[gnu::always_inline]] char* put_key(char* out, std::string_view name) const noexcept {
    *out++ = '"';
    text::copy_text(out, name.data(), name.size());
    out += name.size();
    std::memcpy(out, "\": ", 3);
    return out + (pretty_ ? 3 : 2);
  }

  /// Copies the characters of a value 16 bytes at a time, which is safe because tapes are padded.
  [[gnu::always_inline]] static char* put_characters(char* out, const char* value,
                                                     Node node) noexcept {
    const char* characters = value + sizeof node;
    std::memcpy(out, characters, text::scan_padding);
    for (std::size_t at = text::scan_padding; at < node.size; at += text::scan_padding)
      std::memcpy(out + at, characters + at, text::scan_padding);
    return out + node.size;
  }

  [[gnu::always_inline]] static char* put_quoted(char* out, const char* value, Node node) noexcept {
    *out++ = '"';
    out = put_characters(out, value, node);
    *out++ = '"';
    return out;
  }

  template <std::size_t N>
  static char* put_word(char* out, const char (&word)[N]) noexcept {
    std::memcpy(out, word, N - 1);
    return out + N - 1;
  }

  /// Returns the space that `put_piece` needs in addition to `frame_room`.
  static std::size_t piece_room(Node node) noexcept {
    // `put_piece` rejects sizes above `chunk_size`, so any bounded result will do for them.
    return node.size % (2 * chunk_size);
  }

  /// Writes a value that needs neither brackets nor escapes, and advances `value` past it. Returns
  /// null for any other value. `out` must have `frame_room() + piece_room(node)` bytes available.
  [[gnu::always_inline]] static char* put_piece(char* out, const char*& value, Node node,
                                                TextForm form) {
    const char* const at = value;
    value = at + sizeof node + node.size;
    if (node.tag == Tag::text) {
      const bool needs_escaping = (node.flags & static_cast<unsigned>(form) & needs) != 0;
      if (!needs_escaping && node.size <= chunk_size) [[likely]]
        return put_quoted(out, at, node);
    }
    switch (node.tag) {
      case Tag::expression: {
        if ((node.flags & text::json_escape) != 0 || node.size > chunk_size ||
            (static_cast<unsigned>(form) & no_expressions) != 0) [[unlikely]]
          break;
        if (form != TextForm::live || (node.flags & is_template) != 0)
          return put_quoted(out, at, node);
        out = put_word(out, "\"${");
        return put_word(put_characters(out, at, node), "}\"");
      }
      case Tag::number: {
        if (node.size > chunk_size) [[unlikely]]
          break;
        return put_characters(out, at, node);
      }
      case Tag::boolean:
        return (node.flags & is_true) != 0 ? put_word(out, "true") : put_word(out, "false");
      case Tag::null:
        return put_word(out, "null");
      default:
        break;
    }
    value = at;
    return nullptr;
  }

  // Arguments and values.

  /// Returns the form in which the argument at `item` is written.
  [[nodiscard]] TextForm form_at(const char* item) const noexcept {
    return forms_[read_node(item).aux & 0xFFU];
  }

  /// Writes a separator and the argument at `item`. Returns the position of the next item.
  [[gnu::always_inline]] const char* write_argument(const char* item, bool first) {
    const Node node = read_node(item);
    const std::string_view name = text_of(item, node);
    const char* value = value_of_argument(item, node);
    const Node value_node = read_node(value);
    const TextForm form = forms_[node.aux & 0xFFU];
    char* out = out_.reserve(frame_room() + name.size() + piece_room(value_node));
    out = put_separator(out, first);
    if ((node.flags & text::json_escape) == 0) [[likely]] {
      out = put_key(out, name);
      if (char* const end = put_piece(out, value, value_node, form)) [[likely]] {
        out_.advance(end);
        return value;
      }
      out_.advance(out);
    } else {
      out_.advance(out);
      write_escaped_key(name);
    }
    argument_ = name;
    write_value(value, value_node, form);
    return after_value(value, value_node);
  }

  /// Writes consecutive arguments and returns the position of the first other item, or `end`.
  /// Clears `first` if it writes anything.
  const char* write_arguments(const char* item, const char* end, bool& first) {
    bool is_first = first;
    for (; item != end && read_node(item).tag == Tag::argument; is_first = false)
      item = write_argument(item, is_first);
    first = is_first;
    return item;
  }

  void write_value(const char* value, Node node, TextForm form) {
    if (node.tag == Tag::list) return write_list(value, form);
    if (node.tag == Tag::object) return write_object(value, form);
    write_single(value, node, form);
  }

  /// Writes a value that is neither a list nor an object.
  [[gnu::noinline]] void write_single(const char* value, Node node, TextForm form) {
    switch (node.tag) {
      case Tag::text:
        return write_text(text_of(value, node), node.flags, form);
      case Tag::expression:
        return write_expression(text_of(value, node), node.flags, form);
      case Tag::number:
        return out_.append(text_of(value, node));
      default:
        return out_.advance(put_piece(out_.reserve(frame_room()), value, node, form));
    }
  }

  /// Writes a separator and a list element. Returns the position of the next element.
  const char* write_element(const char* value, bool first, TextForm form) {
    const Node node = read_node(value);
    char* const out = put_separator(out_.reserve(frame_room() + piece_room(node)), first);
    if (char* const end = put_piece(out, value, node, form)) {
      out_.advance(end);
      return value;
    }
    out_.advance(out);
    write_value(value, node, form);
    return after_value(value, node);
  }

  void write_list(const char* list, TextForm form) {
    const char* end = after_value(list);
    open('[');
    const char* first = list + sizeof(Node);
    for (const char* p = first; p != end;) p = write_element(p, p == first, form);
    close(']', first != end);
  }

  void write_object(const char* object, TextForm form) {
    const char* end = after_value(object);
    const char* first = object + sizeof(Node);
    if (order_ == Order::sorted && !may_order_blocks(first, end))
      return write_sorted_object(first, end, form);
    open('{');
    for (const char* p = first; p != end;) p = write_object_member(p, p == first, form);
    close('}', first != end);
  }

  void write_sorted_object(const char* first, const char* end, TextForm form) {
    PlainArray<const char*> keys;
    for (const char* p = first; p != end; p = after_value(after_value(p))) keys.push_back(p);
    sort_by_text(keys);
    open('{');
    for (const char* const& p : keys) write_object_member(p, &p == keys.begin(), form);
    close('}', !keys.empty());
  }

  /// Writes a separator and an object member. Returns the position of the next member.
  const char* write_object_member(const char* key, bool first, TextForm form) {
    const Node node = read_node(key);
    const bool plain = node.tag == Tag::text && (node.flags & needs) == 0;
    const char* value = after_value(key, node);
    const Node value_node = read_node(value);
    char* out = out_.reserve(frame_room() + node.size + piece_room(value_node));
    out = put_separator(out, first);
    if (plain) [[likely]] {
      out = put_key(out, text_of(key, node));
    } else {
      out_.advance(out);
      write_value(key, node, form);
      out_.append(pretty_ ? ": " : ":");
      out = out_.reserve(frame_room() + piece_room(value_node));
    }
    if (char* const end = put_piece(out, value, value_node, form)) {
      out_.advance(end);
      return value;
    }
    out_.advance(out);
    write_value(value, value_node, form);
    return after_value(value, value_node);
  }

  void write_text(std::string_view text, std::uint8_t flags, TextForm form) {
    const bool markers = (flags & text::template_escape) != 0;
    if (markers && form == TextForm::undecided) fail_without_target(block_, argument_, text);
    if (markers && form == TextForm::live) {
      write_template_text(text);
    } else {
      quote(text);
    }
  }

  void write_expression(std::string_view text, std::uint8_t flags, TextForm form) {
    const bool template_text = (flags & is_template) != 0;
    if (form == TextForm::undecided) fail_without_target(block_, argument_, text);
    if (form == TextForm::literal) {
      fail_for_target(block_, argument_, text);
    }
    const bool wrap = form == TextForm::live && !template_text;
    out_.append(wrap ? "\"${" : "\"");
    if ((flags & text::json_escape) != 0) {
      append_escaped(text);
    } else {
      out_.append(text);
    }
    out_.append(wrap ? "}\"" : "\"");
  }

  /// Writes a literal string where Terraform reads a template: `${` becomes `$${`, `%{` becomes
  /// `%%{`.
  void write_template_text(std::string_view text) {
    if (text.starts_with(text::byte_order_mark) || text.find('\r') != std::string_view::npos) {
      std::string escaped;
      text::append_template_escaped(escaped, text);
      return quote(escaped);
    }
    out_.append('"');
    std::size_t start = 0;
    for (std::size_t i = text.find('{', 1); i != std::string_view::npos;
         i = text.find('{', i + 1)) {
      if (text[i - 1] != '$' && text[i - 1] != '%') continue;
      append_escaped(text.substr(start, i - start));
      start = i - 1;
    }
    append_escaped(text.substr(start));
    out_.append('"');
  }

  void quote(std::string_view text) {
    out_.append('"');
    append_escaped(text);
    out_.append('"');
  }

  void append_escaped(std::string_view text) {
    while (!text.empty()) {
      std::size_t length = text.size() < chunk_size ? text.size() : chunk_size;
      // Do not split a code point.
      while (length < text.size() && (static_cast<unsigned char>(text[length]) & 0xC0U) == 0x80U)
        --length;
      const std::string_view piece = text.substr(0, length == 0 ? chunk_size : length);
      out_.advance(text::write_json_escaped(out_.reserve(piece.size() * text::json_growth), piece));
      text.remove_prefix(piece.size());
    }
  }

  void write_escaped_key(std::string_view name) {
    quote(name);
    out_.append(pretty_ ? ": " : ":");
  }

  /// Sets the current block, which error messages name. Returns the previous block.
  const char* enter_block(const char* block) noexcept { return exchange_value(block_, block); }
  [[nodiscard]] const grammar::BlockType& row() const noexcept { return *read_head(block_).row; }

  /// Uses `decision` for all positions whose form is undecided because no target is set.
  void read_undecided_as(TextForm decision) noexcept {
    for (TextForm& form : forms_) form = form == TextForm::undecided ? decision : form;
  }

  /// Returns whether blocks must contain everything that Terraform requires.
  [[nodiscard]] bool checks_required() const noexcept { return checks_required_; }
  [[nodiscard]] bool is_general() const noexcept { return form_ == Form::general; }
  [[nodiscard]] bool is_pretty() const noexcept { return pretty_; }
  [[nodiscard]] Order order() const noexcept { return order_; }
  [[nodiscard]] Output& out() noexcept { return out_; }

 private:
  [[nodiscard]] TextForm form_of(grammar::Reading reading) const {
    using grammar::Reading;
    if (reading == Reading::expression) return TextForm::live;
    // Native syntax allows constant expressions here, and the loader cannot compute all of them.
    if (reading == Reading::literal_data || reading == Reading::literal_string ||
        reading == Reading::literal_bool)
      return TextForm::literal;
    if (!is_gated(reading)) return TextForm::bare;
    if (!target_) return TextForm::undecided;
    return grammar::reading_for(reading, *target_) == Reading::expression ? TextForm::live
                                                                          : TextForm::literal;
  }

  /// Longer strings are written in chunks of this size, which bounds each reservation.
  static constexpr std::size_t chunk_size = 4096;
  static constexpr unsigned needs = text::json_escape | text::template_escape;

  Output& out_;
  bool pretty_;
  /// The length of a line break plus the current indentation; 0 in the compact layout.
  std::size_t line_;
  Order order_;
  Form form_;
  std::optional<Target> target_;
  bool checks_required_;
  TextForm forms_[32] = {};
  const char* block_ = nullptr;
  std::string_view argument_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
