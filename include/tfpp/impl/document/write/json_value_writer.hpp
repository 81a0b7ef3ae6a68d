// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/exchange.hpp>
#include <tfpp/impl/base/output.hpp>
#include <tfpp/impl/document/model/comment_lines.hpp>
#include <tfpp/impl/document/write/plain_json_writer.hpp>
#include <tfpp/write_options.hpp>

#include <cstddef>
#include <optional>
#include <string_view>

namespace tfpp::detail {

/// Writes arguments and values as JSON, including punctuation and indentation.
class JsonValueWriter {
 public:
  JsonValueWriter(Output& out, const WriteOptions& options);

  // Structure. The writer tracks the indentation; the caller tracks where commas are needed.

  void open(char bracket);
  /// Writes a closing bracket, on a new line if the brackets enclose anything.
  void close(char bracket, bool has_content);
  /// Starts the next line, after a comma unless it is the `first`.
  void next(bool first);
  /// Writes `"key": ` for a block type or a label.
  void key(ValueRef word) { write_key(word, word.text()); }
  /// Writes `"//": `.
  void comment_key() { out_.append(pretty_ ? "\"//\": " : "\"//\":"); }
  void finish();

  /// Writes an array, and calls `write` to write each of `elements`.
  template <class Range, class Write>
  void write_array(const Range& elements, const Write& write) {
    open('[');
    bool first = true;
    for (const auto& element : elements) {
      next(exchange_value(first, false));
      write(element);
    }
    close(']', !first);
  }

  // Context.

  /// Keeps a provider's nested blocks and arguments apart, as the native syntax of the document
  /// did.
  void keep_native_spelling() noexcept { is_from_native_ = true; }
  [[nodiscard]] bool is_from_native() const noexcept { return is_from_native_; }

  /// Writes an expression in any position, instead of failing: the text is only displayed.
  void write_for_display() noexcept;
  [[nodiscard]] bool is_for_display() const noexcept { return is_for_display_; }

  [[nodiscard]] static TextForm form_of(grammar::Reading reading,
                                        const std::optional<Target>& target);

  /// Sets the current block, which error messages name. Returns the previous block.
  BlockRef enter_block(BlockRef entered) noexcept { return exchange_value(block_, entered); }
  [[nodiscard]] BlockRef block() const noexcept { return block_; }

  /// Says how far the next block is from the current one, so that it can be loaded in time.
  void expect_block_at(std::ptrdiff_t distance) noexcept { ahead_ = distance; }

  // Arguments and values.

  /// Tries the fast path for a whole body. Writes nothing if it returns false.
  bool write_plain_body(Items items, const GeneratedTypes* generated = nullptr) {
    return plain().write_body(out_, items, line_, generated);
  }

  /// Writes a separator and `argument`.
  void write_argument(ArgumentRef argument, bool first);
  /// Writes a separator and `member`.
  void write_member(MemberRef member, bool first, TextForm form);
  void write_value(ValueRef value, TextForm form);
  void write_comment_line(const CommentLines::Line& line);
  /// Writes a string without regard to template markers.
  void quote(std::string_view text);

 private:
  void write_key(NodeRef node, std::string_view name);
  void write_object(ValueRef object, TextForm form);
  void write_text(ValueRef value, TextForm form);
  void write_expression(ValueRef value, TextForm form);
  void write_marked();
  void append_escaped(std::string_view text);

  [[nodiscard]] PlainJsonWriter plain() const noexcept { return {pretty_, forms_, ahead_}; }

  /// Longer strings are written in chunks of this size, which bounds each reservation.
  static constexpr std::size_t chunk_size = 4096;

  Output& out_;
  bool pretty_;
  /// The length of a line break plus the current indentation; 0 in the compact layout.
  std::size_t line_;
  bool sorts_;
  bool is_from_native_ = false;
  bool is_for_display_ = false;
  /// The result of `node_to_mark` for the current argument, until it is written.
  ValueRef marked_{};
  TextForms forms_ = {};
  BlockRef block_{};
  std::ptrdiff_t ahead_ = 0;
  std::string_view argument_{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/write/json_value_writer.ipp>
#endif
