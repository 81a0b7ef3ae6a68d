// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/exchange.hpp>
#include <tfpp/impl/base/output.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/document/write/plain_json_writer.hpp>
#include <tfpp/write_options.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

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
  /// Writes `"key": ` for the name of an argument or for a text node.
  void key(const char* key);
  void finish();

  /// Keeps a provider's nested blocks and arguments apart, as the native syntax of the document
  /// did.
  void keep_native_spelling() noexcept { is_from_native_ = true; }

 protected:
  [[nodiscard]] bool is_from_native() const noexcept { return is_from_native_; }

  /// Tries the fast path for the body in [item, end). Writes nothing if it returns false.
  bool write_plain_body(const char* item, const char* end);

  /// Says how far the next block is from the current one, so that it can be loaded in time.
  void expect_block_at(std::ptrdiff_t distance) noexcept { ahead_ = distance; }

  // Arguments and values.

  /// Returns the form in which the argument at `item` is written.
  [[nodiscard]] TextForm form_at(const char* item) const noexcept {
    return forms_[read_node(item).aux & 0xFFU];
  }

  /// Writes a separator and the argument at `item`. Returns the position of the next item.
  const char* write_argument(const char* item, bool first);

  /// Writes consecutive arguments and returns the position of the first other item, or `end`.
  /// Clears `first` if it writes anything.
  const char* write_arguments(const char* item, const char* end, bool& first);

  void write_value(const char* value, Node node, TextForm form);

  void write_list(const char* list, TextForm form);

  void write_object(const char* object, TextForm form);

  void write_sorted_object(const char* first, const char* end, TextForm form);

  /// Writes a separator and an object member. Returns the position of the next member.
  const char* write_object_member(const char* name, bool first, TextForm form);

  void write_text(std::string_view text, std::uint8_t flags, TextForm form);

  void write_expression(std::string_view text, std::uint8_t flags, TextForm form);

  /// Writes a literal string where Terraform reads a template: `${` becomes `$${`, `%{` becomes
  /// `%%{`.
  void write_template_text(std::string_view text);

  void quote(std::string_view text);

  void append_escaped(std::string_view text);

  void write_escaped_key(std::string_view name);

  /// Sets the current block, which error messages name. Returns the previous block.
  const char* enter_block(const char* block) noexcept { return exchange_value(block_, block); }
  [[nodiscard]] const grammar::BlockType& row() const noexcept { return *read_head(block_).row; }

  /// Uses `decision` for all positions whose form is undecided because no target is set.
  void read_undecided_as(TextForm decision) noexcept;

  /// Returns whether blocks must contain everything that Terraform requires.
  [[nodiscard]] bool checks_required() const noexcept { return checks_required_; }
  [[nodiscard]] bool is_general() const noexcept { return form_ == Form::general; }
  [[nodiscard]] bool is_pretty() const noexcept { return pretty_; }
  [[nodiscard]] Order order() const noexcept { return order_; }
  [[nodiscard]] Output& out() noexcept { return out_; }

 private:
  void write_marked();

  [[nodiscard]] PlainJsonWriter plain() const noexcept { return {pretty_, forms_, ahead_}; }

  /// Calls `put` with room for the output of `bytes` of tape. Returns whether it wrote them.
  template <class Put>
  bool write_plain(std::ptrdiff_t bytes, const Put& put) {
    const auto size = static_cast<std::size_t>(bytes);
    if (size > PlainJsonWriter::largest) return false;
    char* const end = put(out_.reserve(PlainJsonWriter::room(size)));
    if (end != nullptr) out_.advance(end);
    return end != nullptr;
  }

  [[nodiscard]] TextForm form_of(grammar::Reading reading) const;

  /// Longer strings are written in chunks of this size, which bounds each reservation.
  static constexpr std::size_t chunk_size = 4096;

  Output& out_;
  bool pretty_;
  /// The length of a line break plus the current indentation; 0 in the compact layout.
  std::size_t line_;
  Order order_;
  Form form_;
  std::optional<Target> target_;
  bool checks_required_;
  bool is_from_native_ = false;
  /// The result of `node_to_mark` for the current argument, until it is written.
  const char* marked_ = nullptr;
  TextForms forms_ = {};
  const char* block_ = nullptr;
  std::ptrdiff_t ahead_ = 0;
  std::string_view argument_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/write/json_value_writer.ipp>
#endif
