// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/document/tape/tape.hpp>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <source_location>
#include <string>
#include <string_view>

/// Encodes comments and the heads of arguments and blocks as tape nodes. Nothing is validated here.
namespace tfpp::detail {

inline Node argument_node(const text::KeyText& name, grammar::Reading reading, unsigned flags,
                          std::uint32_t size) noexcept {
  const auto aux =
      static_cast<std::uint16_t>(static_cast<unsigned>(reading) | (name.hash() & 0xFFU) << 8);
  return {Tag::argument, static_cast<std::uint8_t>(flags), aux, size};
}

/// Writes the header and name of an argument that is an expression with a static ASCII name.
inline void write_usual_name(char* out, const text::KeyText& name, unsigned flags) noexcept {
  const auto size = static_cast<std::uint32_t>(name.view().size());
  write_static_node(out,
                    argument_node(name, grammar::Reading::expression,
                                  flags | NameFlag::is_static | NameFlag::is_ascii, size),
                    name.view().data());
}

/// Appends the header and name of an argument. The value must be appended next.
/// @param where The location to store, or null.
inline void append_argument_name(Tape& tape, const text::KeyText& name, grammar::Reading reading,
                                 const std::source_location* where = nullptr) {
  const unsigned flags = where != nullptr ? unsigned{ArgumentFlag::has_location} : 0U;
  if (name.is_static()) [[likely]] {
    const auto size = static_cast<std::uint32_t>(name.view().size());
    const unsigned known =
        NameFlag::is_static | (name.is_identifier() ? unsigned{NameFlag::is_ascii} : 0U);
    tape.append_static(argument_node(name, reading, flags | known, size), name.view().data());
  } else {
    tape.append_scanned<text::json_escape>(
        argument_node(name, reading, flags, node_size(name.view().size())), name.view());
  }
  if (where == nullptr) return;
  static_assert(sizeof *where <= text::scan_padding, "the padding after the name holds it");
  std::memcpy(tape.bytes_at(tape.size()), static_cast<const void*>(where), sizeof *where);
  tape.advance(sizeof *where);
}

/// Appends text nodes to the head of the block at offset `block`.
TFPP_NOINLINE inline void append_labels(Tape& tape, std::size_t block, Labels labels) {
  for (const std::string_view label : labels)
    tape.append_scanned<text::json_escape>(Node{Tag::text, 0, 0, node_size(label.size())}, label);
  const std::uint32_t items = node_size(tape.size() - block);
  std::memcpy(tape.bytes_at(block) + sizeof(Node) + offsetof(BlockHead, items), &items,
              sizeof items);
}

/// Appends a type that is not known to be an identifier to the head of the block at offset `block`.
TFPP_NOINLINE inline void append_other_type(Tape& tape, std::size_t block,
                                            const text::KeyText& type) {
  const std::string_view name = type.view();
  if (!type.is_marked()) return append_labels(tape, block, {&name, 1});
  tape.append_static(Node{Tag::text, NameFlag::is_static, 0, node_size(name.size())}, name.data());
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
    write_static_node(out + fixed,
                      Node{Tag::text, NameFlag::is_static | NameFlag::is_ascii, 0, size},
                      type.view().data());
    tape.advance(fixed + static_node_size);
    if (!labels.empty()) append_labels(tape, at, labels);
  } else {
    tape.advance(fixed);
    append_other_type(tape, at, type);
    append_labels(tape, at, labels);
  }
}

/// Returns `text` without the carriage returns at the ends of its lines, which a comment in native
/// syntax cannot hold.
TFPP_COLD inline std::string with_plain_line_ends(std::string_view text) {
  std::string out;
  for (std::size_t i = 0; i <= text.size(); ++i) {
    const bool ends_line = i == text.size() || text[i] == '\n';
    while (ends_line && !out.empty() && out.back() == '\r') out.pop_back();
    if (i != text.size()) out += text[i];
  }
  return out;
}

/// Appends a program's comment on a block.
/// @throws Error if `text` is not valid UTF-8.
inline void append_comment(Tape& tape, std::string_view text) {
  std::string lines;
  if (text.contains('\r')) text = lines = with_plain_line_ends(text);
  tape.append_scanned<text::json_escape>(Node{Tag::comment, 0, 0, node_size(text.size())}, text);
}
/// Appends a comment with an attachment. For `position`, see `CommentRef::elements_before`.
inline void append_comment(Tape& tape, std::string_view text, Attachment attachment,
                           CommentOrigin origin = {}, std::size_t position = 0) {
  std::string lines;
  if (origin.kind == CommentOrigin::program && text.contains('\r'))
    text = lines = with_plain_line_ends(text);
  const std::size_t at = tape.size();
  const auto flags = static_cast<std::uint8_t>(attachment);
  tape.append_scanned<text::json_escape>(
      Node{Tag::comment, flags, origin.kind, node_size(text.size())}, text);
  if (position == 0 && origin.line == 0) return;
  const CommentNumbers numbers{node_size(position), origin.line};
  tape.replace(at + sizeof(Node), 0, reinterpret_cast<const char*>(&numbers), sizeof numbers);
  add_flag(tape.bytes_at(at), CommentFlag::has_numbers);
  write_node_size(tape.bytes_at(at), node_size(text.size() + sizeof numbers));
}
/// Appends a comment that holds a copy of `value`.
inline void append_comment(Tape& tape, ValueRef value,
                           CommentOrigin::Kind origin = CommentOrigin::program) {
  tape.append(Node{Tag::comment, CommentFlag::holds_value, origin, node_size(value.byte_size())},
              value.bytes());
}

/// Sets the size of the block that extends from offset `at` to the end of the tape.
inline void finish_block(Tape& tape, std::size_t at) {
  write_node_size(tape.bytes_at(at), node_size(tape.size() - at - sizeof(Node)));
}

/// Changes the grammar row of the block at offset `at`.
inline void set_row(Tape& tape, std::size_t at, const grammar::BlockType& row) noexcept {
  BlockHead head = read_head(tape.bytes_at(at));
  head.row = &row;
  write_head(tape.bytes_at(at), head);
}

/// Changes the reading of the argument at offset `at`.
inline void set_reading(Tape& tape, std::size_t at, grammar::Reading reading) noexcept {
  Node node = read_node(tape.bytes_at(at));
  node.aux = static_cast<std::uint16_t>((node.aux & 0xFF00U) | static_cast<unsigned>(reading));
  write_node(tape.bytes_at(at), node);
}

}  // namespace tfpp::detail
