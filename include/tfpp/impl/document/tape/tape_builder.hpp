// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/item_encoder.hpp>
#include <tfpp/impl/document/tape/loaded_file.hpp>
#include <tfpp/impl/document/tape/tape_encoder.hpp>

#include <cstddef>
#include <cstdint>
#include <source_location>
#include <string_view>

namespace tfpp::detail {

/// Appends nodes piece by piece, for code that makes a changed copy of stored blocks or values. It
/// does not validate them against the grammar. `Tape::append` copies a node unchanged.
///
/// A function that starts a node returns its offset. Cursors into the tape being built become
/// invalid whenever it grows.
class TapeBuilder {
 public:
  explicit TapeBuilder(Tape& tape) noexcept : tape_(tape) {}

  // Values and keys.

  void null() { PieceEncoder(tape_, EncodeMode::any).null(); }
  void text(std::string_view value) {
    PieceEncoder(tape_, EncodeMode::any).text(value, false, /*finds_suspects=*/false);
  }
  /// Appends a string or an expression that has the form of `model` and the characters `value`.
  void text_like(ValueRef model, std::string_view value) {
    Node node = read_node(model.first_byte());
    node.flags &= ValueFlag::verbatim | ExpressionFlag::is_template;
    node.size = node_size(value.size());
    if (model.is_text() && !model.is_verbatim()) return tape_.append_scanned(node, value);
    tape_.append_scanned<text::json_escape>(node, value);
  }

  /// Appends a list whose only element is the number `digits`.
  void list_of_number(std::string_view digits) {
    const std::uint32_t size = node_size(digits.size());
    tape_.append(Node{Tag::list, 0, 1, node_size(sizeof(Node) + size)});
    tape_.append(Node{Tag::number, 0, 0, size}, digits);
  }

  std::size_t open_list() { return open(Node{Tag::list}); }
  /// Starts an object. Append a key and a value for each member.
  std::size_t open_object() { return open(Node{Tag::object}); }
  /// Starts a list or an object that has the form of `model`.
  std::size_t open_like(ValueRef model) { return open(read_node(model.first_byte())); }
  /// Ends the list or object at `at`.
  ValueRef close_value(std::size_t at) {
    finish_compound(tape_, at, 0);
    std::uint16_t depth = 0;
    for (const ValueRef part : tape_.cursor<ValueRef>(at).parts())
      if (depth < part.depth()) depth = part.depth();
    finish_compound(tape_, at, ++depth);
    return tape_.cursor<ValueRef>(at);
  }

  // Comments and arguments.

  void comment(std::string_view value) { append_comment(tape_, value); }
  void comment(ValueRef value) { append_comment(tape_, value); }

  /// Starts an argument. Append its value next.
  /// @param where The location to store, or null.
  std::size_t argument(std::string_view name, grammar::Reading reading,
                       const std::source_location* where = nullptr) {
    const std::size_t at = tape_.size();
    append_argument_name(tape_, text::KeyText::from_text(name), reading, where);
    return at;
  }
  /// Starts a copy of `model` without its value.
  std::size_t argument_like(ArgumentRef model) {
    return append_between(model.first_byte(), model.value().first_byte());
  }
  /// Records that a schema defines the argument at `at`, and whether it accepts blocks for it.
  void mark_known(std::size_t at, bool accepts_blocks) noexcept {
    if (tape_.cursor<ArgumentRef>(at).is_from_data())
      remove_flag(tape_.bytes_at(at), ArgumentFlag::may_be_blocks);
    add_flag(tape_.bytes_at(at),
             accepts_blocks ? ArgumentFlag::is_known : ArgumentFlag::never_blocks);
  }

  /// See `ArgumentFlag::may_be_blocks`.
  void mark_may_be_blocks(std::size_t at) noexcept {
    add_flag(tape_.bytes_at(at), ArgumentFlag::may_be_blocks);
  }

  // Blocks.

  /// Starts a block. Append its items next.
  std::size_t open_block(const grammar::BlockType& row, std::string_view type, Labels labels,
                         const std::source_location& where) {
    return open_block(row, text::KeyText::from_text(type), labels, where);
  }
  std::size_t open_block(const grammar::BlockType& row, const text::KeyText& type, Labels labels,
                         const std::source_location& where) {
    const std::size_t at = tape_.size();
    append_block_head(tape_, row, type, labels, where);
    return at;
  }
  /// Starts a copy of `model` without its items.
  std::size_t open_like(BlockRef model) {
    const std::size_t at = append_between(model.first_byte(), model.items().bytes().data());
    set_next_of_block(tape_.bytes_at(at), 0);
    return at;
  }
  /// Like the overload above, with the same number of other labels and without notes.
  std::size_t open_like(BlockRef model, Labels labels) {
    const std::size_t at = append_between(model.first_byte(), model.labels().bytes().data());
    set_next_of_block(tape_.bytes_at(at), 0);
    append_labels(tape_, at, labels);
    return at;
  }
  /// Adds a note to the block at `at`, which must have no items yet.
  void note(std::size_t at, std::string_view key, std::string_view value) {
    const std::string_view texts[] = {key, value};
    append_labels(tape_, at, texts);
    add_flag(tape_.bytes_at(at), BlockFlag::has_notes);
  }
  /// Gives the block at `at`, which must have no items yet, the flags, notes and file of `model`.
  void copy_flags(std::size_t at, BlockRef model) {
    for (const auto [key, value] : model.notes()) note(at, key.text(), value.text());
    add_flag(tape_.bytes_at(at), read_node(model.first_byte()).flags);
    mark_loaded_like(tape_, at, model);
  }
  /// See `BlockRef::is_known`.
  void mark_known_block(std::size_t at) noexcept {
    add_flag(tape_.bytes_at(at), BlockFlag::is_known);
  }

  /// See `BlockFlag::may_be_unfinished`.
  void mark_exempt(std::size_t at) noexcept {
    add_flag(tape_.bytes_at(at), BlockFlag::may_be_unfinished);
  }

  /// Replaces what the string or expression at `at` is suspected of.
  void set_suspects(std::size_t at, Suspects suspects) noexcept {
    Node node = read_node(tape_.bytes_at(at));
    node.aux = static_cast<std::uint16_t>((node.aux & ~Suspect::any) | suspects);
    write_node(tape_.bytes_at(at), node);
  }

  /// Clears the suspects of `value`, which is on this tape, and of all its parts.
  void clear_suspects(ValueRef value) noexcept {
    if (value.is_text() || value.is_expression()) set_suspects(tape_.offset_of(value), 0);
    for (const ValueRef part : value.parts()) clear_suspects(part);
  }
  void clear_suspects(Items items) noexcept {
    for (const ItemRef item : items) {
      if (const BlockRef nested = item.as_block()) clear_suspects(nested.items());
      if (const ArgumentRef argument = item.as_argument()) clear_suspects(argument.value());
    }
  }

  void set_in_array(std::size_t at, bool is_in_array) noexcept {
    (is_in_array ? add_flag : remove_flag)(tape_.bytes_at(at), BlockFlag::in_array);
  }
  /// Ends the block at `at`, and links its nested blocks.
  BlockRef close_block(std::size_t at) {
    finish_block(tape_, at);
    remove_flag(tape_.bytes_at(at), BlockFlag::generates_blocks);
    char* previous = nullptr;
    for (const BlockRef nested : tape_.cursor<BlockRef>(at).items().blocks()) {
      char* const own = tape_.bytes_at(tape_.offset_of(nested));
      set_next_of_block(own, 0);
      if (previous != nullptr)
        set_next_of_block(previous, static_cast<std::uint32_t>(own - previous));
      previous = own;
      if (nested.row() == grammar::dynamic_block)
        add_flag(tape_.bytes_at(at), BlockFlag::generates_blocks);
    }
    return tape_.cursor<BlockRef>(at);
  }

 private:
  std::size_t open(Node node) {
    tape_.append(node);
    return tape_.size() - sizeof node;
  }
  std::size_t append_between(const char* first, const char* end) {
    const std::size_t at = tape_.size();
    tape_.append(first, static_cast<std::size_t>(end - first));
    return at;
  }

  Tape& tape_;
};

}  // namespace tfpp::detail
