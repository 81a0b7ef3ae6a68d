// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>

// Fast copying and storage of short strings.

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <new>
#include <string_view>

namespace tfpp::detail::text {

/// Copies fewer than sixteen bytes, using loads and stores that may overlap.
TFPP_ALWAYS_INLINE inline void copy_short_text(char* to, const char* from,
                                               std::size_t size) noexcept {
  if (size >= 8) {
    std::uint64_t head = 0;
    std::uint64_t tail = 0;
    std::memcpy(&head, from, 8);
    std::memcpy(&tail, from + size - 8, 8);
    std::memcpy(to, &head, 8);
    std::memcpy(to + size - 8, &tail, 8);
  } else if (size >= 4) {
    std::uint32_t head = 0;
    std::uint32_t tail = 0;
    std::memcpy(&head, from, 4);
    std::memcpy(&tail, from + size - 4, 4);
    std::memcpy(to, &head, 4);
    std::memcpy(to + size - 4, &tail, 4);
  } else if (size != 0) {
    to[0] = from[0];
    to[size / 2] = from[size / 2];
    to[size - 1] = from[size - 1];
  }
}

/// Copies `size` bytes without a function call, so the caller need not save its registers.
TFPP_ALWAYS_INLINE inline void copy_text(char* to, const char* from, std::size_t size) noexcept {
  if (size < 16) return copy_short_text(to, from, size);
  for (std::size_t at = 0; at < size - 16; at += 16) {
    std::memcpy(to + at, from + at, 16);
    // Keeps compilers from turning the loop back into a call.
    TFPP_HIDE_VALUE(at);
  }
  std::memcpy(to + size - 16, from + size - 16, 16);
}

/// Copies `text` and returns the end of the output.
TFPP_ALWAYS_INLINE inline char* put_text(char* to, std::string_view text) noexcept {
  copy_text(to, text.data(), text.size());
  return to + text.size();
}

/// Compares two strings. Names are short, so this is faster than a call to `memcmp`.
TFPP_ALWAYS_INLINE inline bool same_name(std::string_view a, std::string_view b) noexcept {
  if (a.size() != b.size()) return false;
  if (a.data() == b.data()) return true;
  const auto word = [](const char* at, std::size_t size = 8) {
    std::uint64_t bytes = 0;
    std::memcpy(&bytes, at, size);
    return bytes;
  };
  if (a.size() < 4) return a == b;
  if (a.size() < 8) {
    return word(a.data(), 4) == word(b.data(), 4) &&
           word(a.data() + a.size() - 4, 4) == word(b.data() + b.size() - 4, 4);
  }
  for (std::size_t at = 0; at < a.size() - 8; at += 8)
    if (word(a.data() + at) != word(b.data() + at)) return false;
  return word(a.data() + a.size() - 8) == word(b.data() + b.size() - 8);
}

/// A growable string whose inline buffer fits most expressions, such as
/// `aws_security_group.web.id`, without allocating.
class ShortText {
 public:
  ShortText() noexcept = default;
  explicit ShortText(std::string_view text) { append(text); }
  /// A literal that fits the inline buffer, for constant initialization.
  struct Literal {
    std::string_view text;
    std::uint16_t flags = 0;
  };
  constexpr explicit ShortText(Literal literal) noexcept
      : size_(literal.text.size()), inline_{}, flags_(literal.flags) {
    for (std::size_t i = 0; i < size_; ++i) inline_[i] = literal.text[i];
  }
  ShortText(const ShortText& other) { copy(other); }
  ShortText(ShortText&& other) noexcept { take(other); }
  ShortText& operator=(const ShortText& other) {
    if (this != &other) {
      size_ = 0;
      copy(other);
    }
    return *this;
  }
  ShortText& operator=(ShortText&& other) noexcept {
    if (this != &other) {
      release();
      take(other);
    }
    return *this;
  }
  constexpr ~ShortText() { release(); }

  [[nodiscard]] std::string_view view() const noexcept {
    // Constructing the view from anything but a `const char*` and a `std::size_t` makes the
    // compiler evaluate the iterator concepts again, which costs 12 ms.
    const char* const characters = data_;
    return {characters, size_};
  }
  [[nodiscard]] std::size_t size() const noexcept { return size_; }
  [[nodiscard]] bool empty() const noexcept { return size_ == 0; }
  [[nodiscard]] char back() const noexcept { return data_[size_ - 1]; }
  [[nodiscard]] bool ends_with(char c) const noexcept { return size_ != 0 && back() == c; }

  /// Returns the bits that the owner has attached to this text. Copies and moves keep them.
  [[nodiscard]] std::uint16_t flags() const noexcept { return flags_; }
  void add_flags(std::uint16_t flags) noexcept { flags_ |= flags; }

  TFPP_ALWAYS_INLINE void append(std::string_view text) {
    if (capacity_ - size_ < text.size()) [[unlikely]]
      return append_grown(text);
    char* const end = data_ + size_;
    size_ += text.size();
    copy_text(end, text.data(), text.size());
  }
  ShortText& operator+=(std::string_view text) {
    append(text);
    return *this;
  }
  ShortText& operator+=(const char c) {
    if (size_ == capacity_) [[unlikely]] {
      append_grown({&c, std::size_t{1}});
    } else {
      data_[size_++] = c;
    }
    return *this;
  }
  /// Appends `count` bytes for the caller to fill in, and returns their start.
  TFPP_ALWAYS_INLINE char* extend(std::size_t count) {
    if (capacity_ - size_ < count) [[unlikely]]
      std::free(grow(count));
    char* const end = data_ + size_;
    size_ += count;
    return end;
  }
  void pop_back() noexcept { --size_; }
  /// Keeps only the first `size` characters.
  void truncate(std::size_t size) noexcept { size_ = size; }

 private:
  static constexpr std::size_t inline_capacity = 48;

  /// Reallocates and appends `text`, which may point into this string.
  TFPP_NOINLINE void append_grown(std::string_view text) {
    char* const old = grow(text.size());
    std::memcpy(data_ + size_, text.data(), text.size());
    size_ += text.size();
    std::free(old);
  }

  /// Makes room for `count` more bytes. Returns the buffer that the caller must free, or null.
  TFPP_NOINLINE char* grow(std::size_t count) {
    std::size_t capacity = capacity_ * 2;
    while (capacity - size_ < count) capacity *= 2;
    auto* const data = static_cast<char*>(std::malloc(capacity));
    if (data == nullptr) throw std::bad_alloc();
    std::memcpy(data, data_, size_);
    char* const old = data_ == inline_ ? nullptr : data_;
    data_ = data;
    capacity_ = capacity;
    return old;
  }

  /// Copies `other` into this string, which must be empty.
  void copy(const ShortText& other) {
    flags_ = other.flags_;
    if (other.size_ > inline_capacity || data_ != inline_) return append(other.view());
    // Copy the whole buffer: a constant size needs no branches.
    std::memcpy(inline_, other.data_, inline_capacity);
    size_ = other.size_;
  }

  void take(ShortText& other) noexcept {
    flags_ = other.flags_;
    size_ = other.size_;
    if (other.data_ == other.inline_) {
      data_ = inline_;
      capacity_ = inline_capacity;
      std::memcpy(inline_, other.inline_, inline_capacity);
    } else {
      data_ = other.data_;
      capacity_ = other.capacity_;
      other.data_ = other.inline_;
      other.capacity_ = inline_capacity;
    }
    other.size_ = 0;
  }

  constexpr void release() noexcept {
    if (data_ != inline_) std::free(data_);
  }

  char* data_ = inline_;
  std::size_t capacity_ = inline_capacity;
  // Not adjacent to `data_`: compilers would merge the two loads in `view`, and the wide load
  // stalls on store forwarding when only the size has just been written.
  std::size_t size_ = 0;
  char inline_[inline_capacity];
  std::uint16_t flags_ = 0;
};

}  // namespace tfpp::detail::text
