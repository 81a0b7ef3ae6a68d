// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar/types.hpp>
#include <tfpp/impl/document/tape/tape.hpp>
#include <tfpp/value.hpp>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <source_location>
#include <string>
#include <string_view>
#include <type_traits>

/// The layout of a block on a tape, and functions to read and describe it.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// The location of an argument that is reported at the line of its block.
inline constexpr std::source_location no_location{};

/// The maximum number of labels on a block. Terraform's own block types use at most two.
inline constexpr std::size_t max_labels = 4;

/// A non-owning list of block labels.
using Labels = grammar::List<std::string_view>;

/// The fixed-size data that follows the header of a block node.
struct BlockHead {
  /// The distance in bytes to the next block in the same body, or 0 for the last block.
  std::uint32_t next = 0;
  /// The distance in bytes from the block's node to its first item.
  std::uint32_t items = 0;
  /// The grammar row that describes the block.
  const grammar::BlockType* row = nullptr;
  /// The C++ source location that created the block.
  std::source_location where{};
};
static_assert(std::is_trivially_copyable_v<BlockHead>);

// These copy one field at a time. A copy of the whole struct would stall on fields that were just
// stored, and the compiler would not drop the unused ones.

inline BlockHead read_head(const char* block) noexcept {
  const auto read = [&](std::size_t offset, auto& field) {
    std::memcpy(static_cast<void*>(&field), block + sizeof(Node) + offset, sizeof field);
  };
  BlockHead head;
  read(offsetof(BlockHead, next), head.next);
  read(offsetof(BlockHead, items), head.items);
  read(offsetof(BlockHead, row), head.row);
  read(offsetof(BlockHead, where), head.where);
  return head;
}
inline void write_head(char* block, const BlockHead& head) noexcept {
  const auto write = [&](std::size_t offset, const auto& field) {
    std::memcpy(block + sizeof(Node) + offset, static_cast<const void*>(&field), sizeof field);
  };
  write(offsetof(BlockHead, next), head.next);
  write(offsetof(BlockHead, items), head.items);
  write(offsetof(BlockHead, row), head.row);
  write(offsetof(BlockHead, where), head.where);
}
inline const char* type_of_block(const char* block) noexcept {
  return block + sizeof(Node) + sizeof(BlockHead);
}

/// Returns `BlockHead::next` without copying the whole head.
inline std::uint32_t next_of_block(const char* block) noexcept {
  std::uint32_t next = 0;
  std::memcpy(&next, block + sizeof(Node) + offsetof(BlockHead, next), sizeof next);
  return next;
}
inline void set_next_of_block(char* block, std::uint32_t next) noexcept {
  std::memcpy(block + sizeof(Node) + offsetof(BlockHead, next), &next, sizeof next);
}

/// Appends text nodes to the head of the block at offset `block`.
[[gnu::noinline]] inline void append_labels(Tape& tape, std::size_t block, Labels labels) {
  for (const std::string_view label : labels)
    tape.append_scanned<text::json_escape>(Node{Tag::text, 0, 0, node_size(label.size())}, label);
  const std::uint32_t items = node_size(tape.size() - block);
  std::memcpy(tape.at(block) + sizeof(Node) + offsetof(BlockHead, items), &items, sizeof items);
}

/// Appends everything that precedes a block's items: the node header, `BlockHead`, type and labels.
inline void append_block_head(Tape& tape, const grammar::BlockType& row, const text::KeyText& type,
                              Labels labels, const std::source_location& where) {
  constexpr std::uint32_t fixed = sizeof(Node) + sizeof(BlockHead);
  const std::size_t at = tape.size();
  char* const out = tape.reserve(fixed + static_node_size);
  write_node(out, Node{Tag::block, 0, static_cast<std::uint16_t>(labels.size()), 0});
  write_head(out, BlockHead{0, fixed + static_node_size, &row, where});
  if (type.is_identifier()) [[likely]] {
    const auto size = static_cast<std::uint32_t>(type.view().size());
    write_static_node(out + fixed, Node{Tag::text, static_text | ascii_name, 0, size},
                      type.view().data());
    tape.advance(fixed + static_node_size);
    if (!labels.empty()) append_labels(tape, at, labels);
  } else {
    tape.advance(fixed);
    const std::string_view name = type.view();
    append_labels(tape, at, {&name, 1});
    append_labels(tape, at, labels);
  }
}

/// Returns a description such as `resource "aws_instance" "web"`.
[[gnu::noinline]] inline std::string describe_block(const char* block) {
  const char* text = type_of_block(block);
  std::string out(text_of(text));
  for (int labels = read_node(block).aux; labels > 0; --labels) {
    text = after_value(text);
    out += " \"";
    out += text_of(text);
    out += '"';
  }
  return out;
}

/// Returns whether two blocks have the same type and labels.
inline bool same_labels(const char* a, const char* b) noexcept {
  if (read_node(a).aux != read_node(b).aux) return false;
  const char* x = type_of_block(a);
  const char* y = type_of_block(b);
  for (int labels = read_node(a).aux; text_of(x) == text_of(y); --labels) {
    if (labels == 0) return true;
    x = after_value(x);
    y = after_value(y);
  }
  return false;
}

/// Returns a description such as `resource "aws_instance" "web" (main.cpp:12)`.
inline std::string describe_with_place(const char* block) {
  return joined({describe_block(block), " (", to_text(read_head(block).where), ")"});
}

/// Returns the first argument or block called `name` among the items in [item, end), or `end`.
inline const char* find_item(const char* item, const char* end, std::string_view name) noexcept {
  while (item != end) {
    const Node node = read_node(item);
    if (node.tag == Tag::argument) {
      if (node.size == name.size() && text::same_name(text_of(item, node), name)) break;
      item = value_of_argument(item, node);
    } else if (node.tag == Tag::block && text::same_name(text_of(type_of_block(item)), name)) {
      break;
    }
    // Values, blocks and comments all store the size of their payload.
    item += sizeof node + read_node(item).size;
  }
  return item;
}

/// Like `find_item`, but finds only arguments.
inline const char* find_argument_item(const char* item, const char* end,
                                      std::string_view name) noexcept {
  while ((item = find_item(item, end, name)) != end && read_node(item).tag != Tag::argument)
    item = after_item(item);
  return item;
}

/// Returns the argument of `block` called `name`, or null. Takes linear time.
inline const char* argument_item_of(const char* block, std::string_view name) {
  const char* const end = after_item(block);
  const char* const item = find_argument_item(block + read_head(block).items, end, name);
  return item == end ? nullptr : item;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
