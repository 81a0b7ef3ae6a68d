// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/exchange.hpp>
#include <tfpp/impl/base/system_memory.hpp>
#include <tfpp/impl/base/text/short_text.hpp>
#include <tfpp/impl/document/tape/cursor.hpp>
#include <tfpp/impl/document/tape/spare_buffers.hpp>

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <new>
#include <string_view>
#include <utility>

/// The tape layer: the storage for values, bodies and documents.
///
/// A tape is a contiguous, relocatable buffer of nodes, whose format is in node.hpp. The encoders
/// and `TapeBuilder` append nodes, and higher layers read them in place through cursors. This layer
/// must not know which blocks and arguments Terraform defines.
///
/// @see docs/architecture/document.md
namespace tfpp::detail {

/// A growable byte buffer. Unlike `std::vector<char>`, it leaves new memory uninitialized and grows
/// with `realloc`, which can move large buffers without copying them.
///
/// Views share the buffer. An append that fits stays in place, and a change that would move shared
/// nodes goes to a new buffer.
class Tape {
 public:
  Tape() = default;
  Tape(const Tape& other) {
    if (other.size_ == 0) return;
    allocate(other.size_ + text::scan_padding);
    append(other.data_, other.size_);
  }
  Tape(Tape&& other) noexcept : data_(other.data_), size_(other.size_), capacity_(other.capacity_) {
    other.data_ = nullptr;
    other.size_ = other.capacity_ = 0;
  }
  Tape& operator=(Tape other) noexcept {
    swap(other);
    return *this;
  }
  ~Tape() {
    if (data_ == nullptr) return;
    if (capacity_ < SpareBuffers::smallest_value || capacity_ > SpareBuffers::largest ||
        !buffer()->is_private()) {
      TapeBuffer::release(buffer());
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

  [[nodiscard]] TapeShare share() const noexcept { return TapeShare(buffer()); }
  /// Records that users may hold a `std::string_view` into the tape. It then keeps the buffers that
  /// it outgrows, so that such text can be an argument of the call that makes it grow.
  void lend() const noexcept {
    if (data_ != nullptr) buffer()->lend();
  }
  /// Returns the block at the start of the tape, with labels that last as long as the tape. Its
  /// items may be out of date.
  [[nodiscard]] BlockRef lasting_head() const noexcept {
    lend();
    return BlockRef(NodeBytes{buffer()->oldest()->data()});
  }

  // Cursors. An offset, unlike a cursor, remains valid when the tape grows.

  /// Returns the items from `offset` to the end.
  [[nodiscard]] Items items(std::size_t offset = 0) const noexcept {
    return {data_ + offset, data_ + size_};
  }
  /// Returns the node at `offset`, which must be of the kind that `Ref` stands for.
  template <class Ref = NodeRef>
  [[nodiscard]] Ref cursor(std::size_t offset = 0) const noexcept {
    return Ref(NodeBytes{data_ + offset});
  }
  [[nodiscard]] bool holds(NodeRef node) const noexcept {
    return node && node.first_byte() >= data_ && node.first_byte() < data_ + size_;
  }
  [[nodiscard]] std::size_t offset_of(NodeRef node) const noexcept {
    return static_cast<std::size_t>(node.first_byte() - data_);
  }
  /// Appends a copy of a node and its parts, or of several items. They may be on this tape.
  void append(NodeRef node) { append(node.first_byte(), node.byte_size()); }
  void append(Items copied) { append(copied.bytes().data(), copied.bytes().size()); }
  void truncate(std::size_t size) noexcept { size_ = size; }

  /// Starts loading the memory that the next block will take.
  TFPP_ALWAYS_INLINE void prefetch_free_space() const noexcept { prefetch<16>(data_ + size_); }

  // Bytes, for the files that encode and decode nodes.

  [[nodiscard]] char* bytes_at(std::size_t offset) noexcept { return data_ + offset; }
  [[nodiscard]] const char* bytes_at(std::size_t offset) const noexcept { return data_ + offset; }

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
  /// A string becomes suspect as `suspects_in` says, if `finds_suspects`.
  /// @throws Error if `characters` is not valid UTF-8. The tape is then unchanged.
  template <std::uint8_t Sought = text::json_escape | text::template_escape>
  void append_scanned(Node node, std::string_view characters, bool finds_suspects = false) {
    char* out = reserve_for(sizeof node + characters.size(), characters);
    node.flags = static_cast<std::uint8_t>(
        node.flags | text::copy_scanned<Sought>(out + sizeof node, characters));
    if (finds_suspects &&
        ((node.flags & text::template_escape) != 0 || starts_like_address(characters)))
      node.aux = suspects_in(characters);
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
    if (data_ == nullptr) return;
    if (buffer()->is_shared()) allocate(capacity_);
    std::memmove(data_ + offset + count, data_ + offset + removed, size_ - offset - removed);
    if (count != 0) std::memcpy(data_ + offset, bytes, count);
    size_ += count - removed;
  }

 private:
  [[nodiscard]] TapeBuffer* buffer() const noexcept { return TapeBuffer::of(data_); }

  /// Like `reserve`, but updates `characters` if it points into this tape and the tape moves.
  char* reserve_for(std::size_t bytes, std::string_view& characters) {
    // No object is this large. Without the hint, g++ warns about sizes that wrap in `has_room`.
    if (characters.size() > std::size_t{PTRDIFF_MAX}) std::unreachable();
    if (!has_room(bytes)) [[unlikely]]
      characters = {grow_for(bytes, characters.data()), characters.size()};
    return data_ + size_;
  }

  /// Returns the new address of `characters`.
  TFPP_NOINLINE const char* grow_for(std::size_t bytes, const char* characters) {
    const bool own = characters >= data_ && characters < data_ + size_;
    const std::ptrdiff_t offset = own ? characters - data_ : 0;
    grow(bytes + text::scan_padding);
    return own ? data_ + offset : characters;
  }

  TFPP_NOINLINE void grow(std::size_t bytes) {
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

  TFPP_NOINLINE void allocate(std::size_t capacity) {
    TapeBuffer* const old = buffer();
    const bool is_kept = old != nullptr && !old->is_private();
    void* const memory = std::realloc(is_kept ? nullptr : old, sizeof(TapeBuffer) + capacity);
    if (memory == nullptr) throw std::bad_alloc();
    system::prefer_huge_pages(memory, capacity);
    auto* const fresh = ::new (memory) TapeBuffer;
    if (is_kept) {
      std::memcpy(fresh->data(), data_, size_);
      fresh->succeed(old, capacity > capacity_);
    }
    data_ = fresh->data();
    capacity_ = capacity;
  }

  char* data_ = nullptr;
  std::size_t size_ = 0;
  std::size_t capacity_ = 0;
};

/// The point from which an index measures its offsets: the start of a tape, or one of its blocks.
class TapeOrigin {
 public:
  TapeOrigin(const Tape& tape) noexcept
      : first_(tape.bytes_at(0)) {}  // NOLINT(google-explicit-constructor)
  explicit TapeOrigin(NodeRef node) noexcept : first_(node.first_byte()) {}

  template <class Ref>
  [[nodiscard]] Ref cursor(std::size_t offset) const noexcept {
    return Ref(NodeBytes{first_ + offset});
  }
  [[nodiscard]] std::size_t offset_of(NodeRef node) const noexcept {
    return static_cast<std::size_t>(node.first_byte() - first_);
  }

 private:
  const char* first_;
};

}  // namespace tfpp::detail
