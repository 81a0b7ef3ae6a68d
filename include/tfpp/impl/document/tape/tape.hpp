// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/exchange.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/base/text/key_text.hpp>
#include <tfpp/impl/base/text/short_text.hpp>

#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <new>
#include <string_view>
#include <utility>

/// The tape layer: the storage for values, bodies and documents.
///
/// A tape is a contiguous, relocatable buffer of nodes. The encoders turn a `ValueView` into nodes,
/// and higher layers read the nodes in place. This layer must not know which blocks and arguments
/// Terraform defines.
///
/// A node is an 8-byte header followed by a payload. Nodes never point to each other, so copying a
/// tape takes one allocation and one memcpy, and nesting a body is a plain append. The tag
/// determines the layout:
///
///     null, boolean              header
///     number, text, expression   header, characters (a pointer to them if `static_text`)
///     list                       header, element nodes
///     object                     header, pairs of key node (text or expression) and value node
///     comment                    header, characters (a value node if `verbatim`)
///     argument                   header, characters of the name (or a pointer), C++ location if
///                                `has_source_line`, value node
///     block                      header, BlockHead, text nodes for the type and labels, items
///
/// A body is a sequence of items. An item is a comment, an argument or a block.
///
/// @see docs/architecture/document.md
namespace tfpp {
inline namespace v1 {
namespace detail {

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

/// Node flags. The low bits hold `text::TextNeeds`.
enum NodeFlag : std::uint8_t {
  /// The value came from `raw`, so its template markers are never escaped. On a comment, the flag
  /// means that the payload is a value node.
  verbatim = 4,
  /// The payload is a pointer to a string with static storage duration. Used for names and keys
  /// only.
  static_text = 8,
  /// The expression is stored as template text.
  is_template = 16,
  /// The boolean is true.
  is_true = 32,
  /// The block is the content of a `dynamic` block and refers to its iterator by name.
  names_iterator = 32,
  /// The block has nested blocks of type `dynamic`.
  generates_blocks = 64,
  /// The block is written in an array even if it is the only one of its type.
  in_array = 128,
  /// The argument's name is followed by the `std::source_location` of the call that set it.
  has_source_line = 16,
  /// A schema or native syntax says that the value is data, so it does not represent nested blocks.
  never_blocks = 64,
  /// A schema defines the name as an argument, even if Terraform also accepts blocks for it.
  known_argument = 32,
  /// The name or key is an ASCII identifier. Without the flag, that is unknown.
  ascii_name = 128,
  /// Any of these shows that an argument does not stand for nested blocks in native syntax.
  decided_argument = has_source_line | never_blocks | known_argument,
};

/// What a comment belongs to. Only native syntax has attachments other than `block`. The value is
/// stored in the high bits of the comment's flags.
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
  /// line. `Node::aux` counts the elements that start, and the brackets that close, before it.
  above_element = 6 << 4,
  after_element = 7 << 4,
};

/// The header of a node.
struct Node {
  Tag tag = Tag::null;
  std::uint8_t flags = 0;
  /// Depends on the tag:
  /// - list, object: the nesting depth
  /// - expression: the precedence
  /// - argument: the reading in the low byte, 8 bits of the name's hash in the high byte
  /// - block: the number of labels
  std::uint16_t aux = 0;
  /// The length of the text or name, or the payload size of a list, object or block, in bytes.
  std::uint32_t size = 0;
};
static_assert(sizeof(Node) == 8);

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

/// The size of a node with the flag `static_text`.
inline constexpr std::size_t static_node_size = sizeof(Node) + sizeof(const char*);

/// Writes a node header and a pointer to `characters`, which must have static storage duration.
inline void write_static_node(char* at, Node node, const char* characters) noexcept {
  write_node(at, node);
  std::memcpy(at + sizeof node, &characters, sizeof characters);
}

/// The maximum nesting depth of values and bodies. It bounds the recursion in the writer.
inline constexpr std::uint16_t max_depth = 1000;

/// A small per-thread cache of released buffers. Most blocks and lists are built, copied into a
/// document and destroyed, so the next one can reuse the memory.
class SpareBuffers {
 public:
  struct Buffer {
    char* data = nullptr;
    std::size_t capacity = 0;
  };
  /// A bounded stack of similarly sized buffers.
  class Stack {
   public:
    /// Caches `buffer`, or frees it if the stack is full.
    void put(Buffer buffer) noexcept {
      if (count_ == room_ && !open()) return std::free(buffer.data);
      buffers_[count_++] = buffer;
    }
    /// Returns a cached buffer, or a null buffer if the stack is empty.
    Buffer take() noexcept { return count_ == 0 ? Buffer{} : buffers_[--count_]; }

   private:
    /// Makes room at the first use, and returns whether it did. The stack has no destructor,
    /// because static documents are destroyed after the thread's objects. It is closed instead.
    [[gnu::noinline]] bool open() noexcept {
      if (room_ != 0 || of_thread().is_closed_) return false;
      static thread_local const struct Closer {
        ~Closer() {
          of_thread().is_closed_ = true;
          of_thread().values.close();
          of_thread().blocks.close();
        }
      } closer;
      room_ = limit;
      return true;
    }
    void close() noexcept {
      while (count_ != 0) std::free(buffers_[--count_].data);
      room_ = 0;
    }

    static constexpr std::size_t limit = 4;
    Buffer buffers_[limit];
    std::size_t count_ = 0;
    std::size_t room_ = 0;
  };

  static constexpr std::size_t smallest_value = 256;
  static constexpr std::size_t smallest_block = 1024;
  static constexpr std::size_t largest = 16384;

  Stack values{};  // NOLINT(misc-non-private-member-variables-in-classes)
  Stack blocks{};  // NOLINT(misc-non-private-member-variables-in-classes)

  static SpareBuffers& of_thread() {
    static thread_local SpareBuffers spare;
    return spare;
  }

 private:
  bool is_closed_ = false;
};

/// A growable byte buffer. Unlike `std::vector<char>`, it leaves new memory uninitialized and grows
/// with `realloc`, which can move large buffers without copying them.
class Tape {
 public:
  Tape() = default;
  Tape(const Tape& other) {
    if (other.size_ == 0) return;
    allocate(other.size_ + text::scan_padding);
    append(other.data_, other.size_);
  }
  Tape(Tape&& other) noexcept { swap(other); }
  Tape& operator=(Tape other) noexcept {
    swap(other);
    return *this;
  }
  ~Tape() {
    if (capacity_ < SpareBuffers::smallest_value || capacity_ > SpareBuffers::largest) {
      std::free(data_);
    } else if (capacity_ < SpareBuffers::smallest_block) {
      SpareBuffers::of_thread().values.put({data_, capacity_});
    } else {
      SpareBuffers::of_thread().blocks.put({data_, capacity_});
    }
  }

  void swap(Tape& other) noexcept {
    swap_values(data_, other.data_);
    swap_values(size_, other.size_);
    swap_values(capacity_, other.capacity_);
  }

  /// Gives an empty tape a buffer that is large enough for most lists and objects.
  void start_value() {
    use(SpareBuffers::of_thread().values.take());
    if (data_ == nullptr) allocate(SpareBuffers::smallest_value);
  }
  /// Gives an empty tape a buffer that is large enough for most blocks.
  void start_block() {
    use(SpareBuffers::of_thread().blocks.take());
    if (data_ == nullptr) allocate(2 * SpareBuffers::smallest_block);
  }

  [[nodiscard]] std::size_t size() const noexcept { return size_; }
  [[nodiscard]] bool empty() const noexcept { return size_ == 0; }
  [[nodiscard]] const char* data() const noexcept { return data_; }
  [[nodiscard]] char* at(std::size_t offset) noexcept { return data_ + offset; }
  [[nodiscard]] const char* at(std::size_t offset) const noexcept { return data_ + offset; }

  /// Returns space for `bytes` more bytes plus padding. The pointer is valid until the tape grows.
  char* reserve(std::size_t bytes) {
    if (!has_room(bytes)) [[unlikely]]
      grow(bytes + text::scan_padding);
    return data_ + size_;
  }
  /// Returns whether `reserve(bytes)` would leave the tape where it is.
  [[nodiscard]] bool has_room(std::size_t bytes) const noexcept {
    return capacity_ - size_ >= bytes + text::scan_padding;
  }
  /// Returns the last position at which `bytes` still fit. Requires `has_room(bytes)`.
  [[nodiscard]] const char* last_position_for(std::size_t bytes) const noexcept {
    return data_ + (capacity_ - bytes - text::scan_padding);
  }
  /// Commits the bytes up to `end`, which were written to reserved space.
  void advance_to(const char* end) noexcept { size_ = static_cast<std::size_t>(end - data_); }
  /// Commits bytes written to the space returned by `reserve`.
  void advance(std::size_t bytes) noexcept { size_ += bytes; }
  /// Appends uninitialized bytes for the caller to fill in later.
  void advance_over(std::size_t bytes) {
    reserve(bytes);
    size_ += bytes;
  }
  void truncate(std::size_t size) noexcept { size_ = size; }

  void append(const void* bytes, std::size_t count) {
    if (count == 0) return;
    std::string_view from(static_cast<const char*>(bytes), count);
    char* const out = reserve_for(count, from);
    size_ += count;
    std::memcpy(out, from.data(), count);
  }
  void append(Node node) {
    write_node(reserve(sizeof node), node);
    size_ += sizeof node;
  }
  /// Appends a node header followed by `characters`.
  void append(Node node, std::string_view characters) {
    char* out = reserve_for(sizeof node + characters.size(), characters);
    write_node(out, node);
    text::copy_text(out + sizeof node, characters.data(), characters.size());
    size_ += sizeof node + characters.size();
  }
  /// Appends a node header and `characters`, and flags which of the `Sought` escapes they need.
  /// @throws Error if `characters` is not valid UTF-8. The tape is then unchanged.
  template <std::uint8_t Sought = text::json_escape | text::template_escape>
  void append_scanned(Node node, std::string_view characters) {
    char* out = reserve_for(sizeof node + characters.size(), characters);
    node.flags = static_cast<std::uint8_t>(
        node.flags | text::copy_scanned<Sought>(out + sizeof node, characters));
    write_node(out, node);
    size_ += sizeof node + characters.size();
  }
  /// Like `append_scanned`, but for the contents of a JSON string without backslashes. `characters`
  /// must be outside this tape and followed by `text::wide_padding` readable bytes. Returns the
  /// escapes needed.
  template <std::uint8_t Sought = text::json_escape | text::template_escape>
  std::uint8_t append_json_text(Node node, std::string_view characters) {
    char* out = reserve(sizeof node + characters.size() + text::wide_padding);
    // The copy may alias `size_`, so reading it afterward would cost another load.
    const std::size_t end = size_ + sizeof node + characters.size();
    const std::uint8_t needs = text::copy_unescaped_scanned<Sought>(out + sizeof node, characters);
    node.flags = static_cast<std::uint8_t>(node.flags | needs);
    write_node(out, node);
    size_ = end;
    return needs;
  }
  /// Appends a node header and a pointer to `characters`, which must have static storage duration.
  void append_static(Node node, const char* characters) {
    write_static_node(reserve(static_node_size), node, characters);
    size_ += static_node_size;
  }

  /// Replaces the `removed` bytes at `offset` with `count` new bytes.
  void replace(std::size_t offset, std::size_t removed, const char* bytes, std::size_t count) {
    if (count > removed) reserve(count - removed);
    std::memmove(data_ + offset + count, data_ + offset + removed, size_ - offset - removed);
    if (count != 0) std::memcpy(data_ + offset, bytes, count);
    size_ += count - removed;
  }

 private:
  /// Like `reserve`, but updates `characters` if it points into this tape and the tape moves.
  char* reserve_for(std::size_t bytes, std::string_view& characters) {
    // No object is this large. Without the hint, g++ warns about sizes that wrap in `has_room`.
    if (characters.size() > std::size_t{PTRDIFF_MAX}) __builtin_unreachable();
    if (!has_room(bytes)) [[unlikely]]
      characters = {grow_for(bytes, characters.data()), characters.size()};
    return data_ + size_;
  }

  /// Returns the new address of `characters`.
  [[gnu::noinline]] const char* grow_for(std::size_t bytes, const char* characters) {
    const bool own = characters >= data_ && characters < data_ + size_;
    const std::ptrdiff_t offset = own ? characters - data_ : 0;
    grow(bytes + text::scan_padding);
    return own ? data_ + offset : characters;
  }

  [[gnu::noinline]] void grow(std::size_t bytes) {
    if (capacity_ == 0) {
      use(SpareBuffers::of_thread().values.take());
      if (capacity_ >= bytes) return;
    }
    // Growing may copy the tape, and untouched memory is free, so mid-sized tapes grow faster.
    const bool is_midsize = capacity_ >= SpareBuffers::largest && capacity_ < (1U << 24U);
    std::size_t capacity =
        capacity_ == 0 ? SpareBuffers::smallest_value : capacity_ * (is_midsize ? 4 : 2);
    while (capacity - size_ < bytes) capacity *= 2;
    allocate(capacity);
  }

  /// Gives an empty tape a buffer.
  void use(SpareBuffers::Buffer spare) noexcept {
    data_ = spare.data;
    capacity_ = spare.capacity;
  }

  [[gnu::noinline]] void allocate(std::size_t capacity) {
    void* data = std::realloc(data_, capacity);
    if (data == nullptr) throw std::bad_alloc();
    system::prefer_huge_pages(data, capacity);
    data_ = static_cast<char*>(data);
    capacity_ = capacity;
  }

  char* data_ = nullptr;
  std::size_t size_ = 0;
  std::size_t capacity_ = 0;
};

[[noreturn]] inline void fail_too_large() {
  throw Error("a value or block larger than 4 GiB is not supported");
}

/// Narrows `bytes` to the size field of a node. Throws `Error` if it does not fit.
inline std::uint32_t node_size(std::size_t bytes) {
  if (bytes > UINT32_MAX) [[unlikely]]
    fail_too_large();
  return static_cast<std::uint32_t>(bytes);
}

inline void add_flag(char* at, NodeFlag flag) noexcept {
  Node node = read_node(at);
  node.flags |= flag;
  write_node(at, node);
}

/// Returns the characters of a text, number, expression or comment node, or the name of an
/// argument.
inline std::string_view text_of(const char* at, Node node) noexcept {
  const char* characters = at + sizeof node;
  if ((node.flags & static_text) != 0)
    std::memcpy(&characters, at + sizeof node, sizeof characters);
  return {characters, std::size_t{node.size}};
}
inline std::string_view text_of(const char* at) noexcept { return text_of(at, read_node(at)); }

/// Returns whether the comment at `item` holds a value node instead of characters.
inline bool is_value_comment(const char* item) noexcept {
  return (read_node(item).flags & verbatim) != 0;
}

inline Attachment attachment_of(const char* comment) noexcept {
  return static_cast<Attachment>(read_node(comment).flags & 0x70U);
}

/// Returns whether `item` is a comment with this attachment.
inline bool is_comment_on(const char* item, Attachment attachment) noexcept {
  return read_node(item).tag == Tag::comment && attachment_of(item) == attachment;
}

/// Sorts nodes by text, breaking ties by tag.
inline void sort_by_text(PlainArray<const char*>& nodes) {
  sort(nodes, [](const char* a, const char* b) {
    const int order = text_of(a).compare(text_of(b));
    return order != 0 ? order < 0 : read_node(a).tag < read_node(b).tag;
  });
}

/// Returns the size of the characters or pointer that follow the header of `node`.
inline std::size_t text_bytes(Node node) noexcept {
  return (node.flags & static_text) != 0 ? sizeof(const char*) : node.size;
}

/// Returns the position just past the value, key or label node at `at`.
inline const char* after_value(const char* at, Node node) noexcept {
  return at + sizeof node + text_bytes(node);
}
inline const char* after_value(const char* at) noexcept { return after_value(at, read_node(at)); }

/// Returns the value node of the argument at `item`.
inline const char* value_of_argument(const char* item, Node node) noexcept {
  const std::size_t location =
      (node.flags & has_source_line) != 0 ? sizeof(std::source_location) : 0;
  return item + sizeof node + text_bytes(node) + location;
}
inline const char* value_of_argument(const char* item) noexcept {
  return value_of_argument(item, read_node(item));
}

/// Returns the C++ location of the call that set the argument at `item`. Its line is 0 if unknown.
inline std::source_location location_of_argument(const char* item) noexcept {
  std::source_location where;
  if ((read_node(item).flags & has_source_line) != 0)
    std::memcpy(static_cast<void*>(&where), value_of_argument(item) - sizeof where, sizeof where);
  return where;
}

/// Returns the position just past the comment, argument or block at `item`.
inline const char* after_item(const char* item) noexcept {
  if (const Node node = read_node(item); node.tag == Tag::argument)
    item = value_of_argument(item, node);
  // Only names and keys are stored as pointers.
  return item + sizeof(Node) + read_node(item).size;
}

/// Returns the position past the argument at `item` and the comments that trail it.
inline const char* after_argument_comments(const char* item, const char* end) noexcept {
  do {
    item = after_item(item);
  } while (item != end && read_node(item).tag == Tag::comment &&
           attachment_of(item) >= Attachment::previous_argument);
  return item;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
