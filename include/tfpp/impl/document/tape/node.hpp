// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/types.hpp>
#include <tfpp/error.hpp>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <source_location>
#include <string_view>
#include <type_traits>

/// The byte format of a tape. Only the files in scripts/checks/raw_tape_files.txt may decode it;
/// all other code uses cursor.hpp and tape_builder.hpp.
///
/// A node is an 8-byte header followed by a payload. Nodes never point to each other, so copying a
/// tape takes one allocation and one memcpy, and nesting a body is a plain append. The tag
/// determines the layout:
///
///     null, boolean              header
///     number, text, expression   header, characters (a pointer to them if it is a static name)
///                                and, after the digits of a doubtful number, its place
///     list                       header, element nodes
///     object                     header, pairs of key node (text or expression) and value node
///     comment                    header, characters (a value node if it holds one)
///     argument                   header, characters of the name (or a pointer), C++ location if
///                                it has one, value node
///     block                      header, BlockHead, text nodes for the type, labels and notes, items
///
/// A body is a sequence of items. An item is a comment, an argument or a block.
namespace tfpp::detail {

enum class Tag : std::uint8_t {
  null,
  boolean,
  number,
  text,
  expression,
  list,
  object,
  comment,
  argument,
  block
};

// The bits of `Node::flags`, by the nodes that have them. In a node with characters, the two lowest
// bits hold `text::TextNeeds`.

/// For any value.
struct ValueFlag {
  /// The value came from `raw`, so its template markers are never escaped.
  static constexpr std::uint8_t verbatim = 4;
};
struct NullFlag {
  /// The node stands for a moved-from value, and is on no tape.
  static constexpr std::uint8_t moved_from = 32;
};
struct BooleanFlag {
  static constexpr std::uint8_t is_true = 32;
};
struct ExpressionFlag {
  /// The expression is stored as template text.
  static constexpr std::uint8_t is_template = 16;
};
/// For an argument, a key or the type of a block.
struct NameFlag {
  /// The payload is a pointer to a string with static storage duration.
  static constexpr std::uint8_t is_static = 8;
  /// The name is an ASCII identifier. Without the flag, that is unknown.
  static constexpr std::uint8_t is_ascii = 128;
};
struct ArgumentFlag {
  /// With `is_known`, a schema says that native syntax may spell the value as nested blocks.
  /// Without it, the value is a member of data, which cannot say what is a block.
  static constexpr std::uint8_t may_be_blocks = 4;
  /// The name is followed by the `std::source_location` of the call that set the argument.
  static constexpr std::uint8_t has_location = 16;
  /// A schema or the built-in table defines the name as an argument for which Terraform also
  /// accepts blocks.
  static constexpr std::uint8_t is_known = 32;
  /// A schema or native syntax says that the value is data, so it does not represent nested blocks.
  static constexpr std::uint8_t never_blocks = 64;
};
struct BlockFlag {
  /// The origin is `Origin::loaded`, and `BlockHead::where` holds the name of a file instead.
  static constexpr std::uint8_t is_loaded = 1;
  /// Notes follow the labels.
  static constexpr std::uint8_t has_notes = 4;
  /// The block was loaded from an override file, or was incomplete when it was loaded.
  static constexpr std::uint8_t may_be_unfinished = 8;
  /// A schema defines the type as a nested block.
  static constexpr std::uint8_t is_known = 32;
  /// The block has nested blocks of type `dynamic`.
  static constexpr std::uint8_t generates_blocks = 64;
  /// The block is written in an array even if it is the only one of its type.
  static constexpr std::uint8_t in_array = 128;
};
struct CommentFlag {
  /// The payload is a value node.
  static constexpr std::uint8_t holds_value = 4;
  /// The bits of the `Attachment`.
  static constexpr std::uint8_t attachment = 0x70;
  /// `CommentNumbers` precede the characters.
  static constexpr std::uint8_t has_numbers = 128;
};

/// Where a block came from. Copies and edits keep the origin.
enum class Origin : std::uint8_t {
  /// A call in the program made the block, and `BlockRef::where` is that call.
  built,
  /// A loader read the block from a text.
  loaded,
  /// tfpp made the block, for example from an object in JSON. No call is known for it.
  derived,
};

/// What the text that a comment was loaded from said about its layout. That never decides which
/// item the comment belongs to.
struct CommentOrigin {
  enum Kind : std::uint8_t {
    program,
    native,
    /// It followed an item on one line, which the writer might otherwise break.
    native_line,
    /// A whole `"//"` property, or one line of it. JSON does not say where a comment stood.
    json,
    json_line,
  };
  Kind kind = program;
  /// If the lines of a `"//"` were not in the order of their items, counts them from 1.
  std::uint32_t line = 0;
};

struct CommentNumbers {
  /// See `CommentRef::elements_before` and `CommentOrigin::line`.
  std::uint32_t position = 0;
  std::uint32_t line = 0;
};

/// What a comment belongs to. The value is stored in the high bits of the comment's flags. The text
/// of a comment on an argument starts with the path of its item: `readers[1]: text`.
enum class Attachment : std::uint8_t {
  /// It describes the enclosing block or file.
  block = 0,
  /// It stands alone.
  none = 1 << 4,
  /// It follows the block's opening or closing brace on the same line.
  opening_brace = 2 << 4,
  closing_brace = 3 << 4,
  /// It is on the lines above the next argument.
  next_argument = 4 << 4,
  /// It ends the last line of the previous argument.
  previous_argument = 5 << 4,
  /// It is in a list or object of the previous argument, on a line of its own or at the end of a
  /// line. `CommentRef::elements_before` says where.
  above_element = 6 << 4,
  after_element = 7 << 4,
};

/// What a settings file or a struct said about a scalar or a key, beyond its value. For example,
/// `1.30` is a number, until a struct's member or a variable asks for a string.
enum class DataNote : std::uint8_t {
  none,
  /// The number is from YAML, and may be meant as a string, as the version `1.30` is.
  may_be_string,
  /// The bool was spelled like `True`, or like `TRUE`.
  capitalized,
  upper_case,
  /// The string is an unquoted word such as `yes` or `off`, which YAML 1.1 reads as a bool.
  may_be_true,
  may_be_false,
  /// The string is an unquoted word that starts like a number, such as `1_000`.
  may_be_number,
  /// The string is a cell of a table. The second kind of table has semicolons.
  cell,
  semicolon_cell,
  /// The null is a key with nothing after it.
  blank,
  /// The null is an empty optional whose member has an initial value.
  emptied,
  /// The key holds anchors; see data_keys.hpp. This and the following notes are only for keys.
  holder,
  /// The holder is a nested `default`.
  default_holder,
  /// A later layer sets the holder, and uses none of its anchors.
  changed_holder,
};

/// The bits of `Node::aux` that hold the `DataNote`.
inline constexpr unsigned data_note_bits = 4;
inline constexpr unsigned data_note_mask = (1U << data_note_bits) - 1;

/// The header of a node.
struct Node {
  Tag tag = Tag::null;
  std::uint8_t flags = 0;
  /// Depends on the tag:
  /// - list, object: the nesting depth
  /// - expression: the precedence, and its `Suspects`
  /// - boolean, number, text: a `DataNote`; for a text, also its `Suspects`, and for a number
  ///   the size of its `ValueRef::yaml_place`
  /// - argument: the reading in the low byte, 8 bits of the name's hash in the high byte
  /// - block: the number of labels
  /// - comment: the kind of its `CommentOrigin`
  std::uint16_t aux = 0;
  /// The length of the text or name, or the payload size of a list, object or block, in bytes.
  std::uint32_t size = 0;
};
static_assert(sizeof(Node) == 8);

/// The address of a node's first byte, from which the storage makes a cursor.
struct NodeBytes {
  const char* first;
};

/// Returns the first four bytes of a node as a number that does not depend on the byte order.
constexpr std::uint32_t head_of(Tag tag, unsigned flags, unsigned aux = 0) noexcept {
  return static_cast<std::uint32_t>(tag) | flags << 8U | aux << 16U;
}

// Unlike copies of the struct, these let the compiler fold the constant fields.

inline void write_node_size(char* at, std::uint32_t size) noexcept {
  std::memcpy(at + offsetof(Node, size), &size, sizeof size);
}
inline void write_node(char* at, Node node) noexcept {
  const std::uint32_t head = head_of(node.tag, node.flags, node.aux);
  std::memcpy(at, &head, sizeof head);
  write_node_size(at, node.size);
}
inline std::uint32_t read_node_head(const char* at) noexcept {
  std::uint32_t head = 0;
  std::memcpy(&head, at, sizeof head);
  return head;
}
inline Node read_node(const char* at) noexcept {
  const std::uint32_t head = read_node_head(at);
  std::uint32_t size = 0;
  std::memcpy(&size, at + offsetof(Node, size), sizeof size);
  return {static_cast<Tag>(head), static_cast<std::uint8_t>(head >> 8U),
          static_cast<std::uint16_t>(head >> 16U), size};
}

/// The size of a node with the flag `NameFlag::is_static`.
inline constexpr std::size_t static_node_size = sizeof(Node) + sizeof(const char*);

/// Writes a node header and a pointer to `characters`, which must have static storage duration.
inline void write_static_node(char* at, Node node, const char* characters) noexcept {
  write_node(at, node);
  std::memcpy(at + sizeof node, &characters, sizeof characters);
}

/// The maximum nesting depth of values and bodies. It bounds the recursion in the writer.
inline constexpr std::uint16_t max_depth = 1000;

[[noreturn]] inline void fail_too_large() {
  throw Error("a value or block larger than 4 GiB is not supported");
}

/// Narrows `bytes` to the size field of a node. Throws `Error` if it does not fit.
inline std::uint32_t node_size(std::size_t bytes) {
  if (bytes > UINT32_MAX) [[unlikely]]
    fail_too_large();
  return static_cast<std::uint32_t>(bytes);
}

inline void add_flag(char* at, std::uint8_t flag) noexcept {
  Node node = read_node(at);
  node.flags |= flag;
  write_node(at, node);
}

inline void remove_flag(char* at, std::uint8_t flag) noexcept {
  Node node = read_node(at);
  node.flags &= static_cast<std::uint8_t>(~flag);
  write_node(at, node);
}

/// Returns how much of the payload of a number is its `ValueRef::yaml_place`.
inline std::uint32_t place_bytes(Node node) noexcept {
  return node.tag == Tag::number ? std::uint32_t{node.aux} >> data_note_bits : 0;
}

/// Returns the characters of a text, number, expression or comment node, or the name of an
/// argument.
inline std::string_view text_of(const char* at, Node node) noexcept {
  const char* characters = at + sizeof node;
  if ((node.flags & NameFlag::is_static) != 0)
    std::memcpy(&characters, at + sizeof node, sizeof characters);
  return {characters, std::size_t{node.size}};
}
inline std::string_view text_of(const char* at) noexcept { return text_of(at, read_node(at)); }

/// Returns the size of the characters or pointer that follow the header of `node`.
inline std::size_t text_bytes(Node node) noexcept {
  return (node.flags & NameFlag::is_static) != 0 ? sizeof(const char*) : node.size;
}

/// Returns the position just past the value, key or label node at `at`.
inline const char* after_value(const char* at, Node node) noexcept {
  return at + sizeof node + text_bytes(node);
}
inline const char* after_value(const char* at) noexcept { return after_value(at, read_node(at)); }

/// Returns the value node of the argument at `item`.
inline const char* value_of_argument(const char* item, Node node) noexcept {
  const std::size_t location =
      (node.flags & ArgumentFlag::has_location) != 0 ? sizeof(std::source_location) : 0;
  return item + sizeof node + text_bytes(node) + location;
}
inline const char* value_of_argument(const char* item) noexcept {
  return value_of_argument(item, read_node(item));
}

/// Returns the position just past the comment, argument or block at `item`.
inline const char* after_item(const char* item) noexcept {
  if (const Node node = read_node(item); node.tag == Tag::argument)
    item = value_of_argument(item, node);
  // Only names and keys are stored as pointers.
  return item + sizeof(Node) + read_node(item).size;
}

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

}  // namespace tfpp::detail
