// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/exchange.hpp>
#include <tfpp/impl/base/system_memory.hpp>

#include <cstddef>
#include <cstdlib>
#include <cstring>
#include <new>
#include <type_traits>

/// The base layer: general-purpose utilities for all other layers.
///
/// It provides a growable array, a string arena, buffered text output and file reading. Most of
/// these replace standard facilities that would make <tfpp/tfpp.hpp> slow to compile. They take and
/// return plain bytes and strings, and must know nothing about Terraform or JSON.
///
/// @see docs/architecture/base.md
namespace tfpp::detail {

/// Returns `items`, of `item_size` bytes each, with twice the `capacity` or with `least`.
TFPP_NOINLINE inline void* grown(void* items, std::size_t& capacity, std::size_t least,
                                 std::size_t item_size) {
  const std::size_t count = least < capacity * 2 ? capacity * 2 : least;
  void* const out = std::realloc(items, count * item_size);
  if (out == nullptr) throw std::bad_alloc();
  system::prefer_huge_pages(out, count * item_size);
  capacity = count;
  return out;
}

/// A growable array of trivially copyable elements. It replaces `std::vector`, which is slow to
/// instantiate for each element type.
template <class T>
class PlainArray {
 public:
  // The standard trait would instantiate 17 classes for each element type.
  static_assert(TFPP_IS(trivially_copyable, T));

  TFPP_ACCESSOR constexpr PlainArray() noexcept = default;
  /// Creates an array with `size` copies of `item`.
  constexpr PlainArray(std::size_t size, const T& item) {
    if (size != 0) grow(size);
    while (size_ != size) data_[size_++] = item;
  }
  constexpr PlainArray(const PlainArray& other) { append(other.data_, other.size_); }
  constexpr PlainArray(PlainArray&& other) noexcept { swap(other); }
  constexpr PlainArray& operator=(PlainArray other) noexcept {
    swap(other);
    return *this;
  }
  constexpr ~PlainArray() {
    if consteval {
      delete[] data_;  // NOLINT(cppcoreguidelines-owning-memory)
    } else {
      if (data_ != nullptr) std::free(static_cast<void*>(data_));
    }
  }

  constexpr void swap(PlainArray& other) noexcept {
    T* const data = data_;
    data_ = other.data_;
    other.data_ = data;
    swap_values(size_, other.size_);
    swap_values(capacity_, other.capacity_);
  }

  [[nodiscard]] TFPP_ACCESSOR constexpr std::size_t size() const noexcept { return size_; }
  [[nodiscard]] TFPP_ACCESSOR constexpr bool empty() const noexcept { return size_ == 0; }
  [[nodiscard]] TFPP_ACCESSOR constexpr T* data() noexcept { return data_; }
  [[nodiscard]] TFPP_ACCESSOR constexpr const T* data() const noexcept { return data_; }
  [[nodiscard]] TFPP_ACCESSOR constexpr T* begin() noexcept { return data_; }
  [[nodiscard]] TFPP_ACCESSOR constexpr T* end() noexcept { return data_ + size_; }
  [[nodiscard]] TFPP_ACCESSOR constexpr const T* begin() const noexcept { return data_; }
  [[nodiscard]] TFPP_ACCESSOR constexpr const T* end() const noexcept { return data_ + size_; }
  [[nodiscard]] TFPP_ACCESSOR constexpr T& operator[](std::size_t i) noexcept { return data_[i]; }
  [[nodiscard]] TFPP_ACCESSOR constexpr const T& operator[](std::size_t i) const noexcept {
    return data_[i];
  }
  [[nodiscard]] TFPP_ACCESSOR constexpr const T& front() const noexcept { return data_[0]; }
  [[nodiscard]] TFPP_ACCESSOR constexpr T& back() noexcept { return data_[size_ - 1]; }

  constexpr void push_back(T item) {
    if (size_ == capacity_) [[unlikely]]
      grow(8);
    data_[size_++] = item;
  }
  TFPP_ACCESSOR constexpr void pop_back() noexcept { --size_; }
  /// Keeps only the first `size` items.
  TFPP_ACCESSOR constexpr void truncate(std::size_t size) noexcept { size_ = size; }
  TFPP_ACCESSOR constexpr void clear() noexcept { size_ = 0; }
  /// Appends `count` items. `items` must not point into this array.
  constexpr void append(const T* items, std::size_t count) {
    if (count == 0) return;
    if (size_ + count > capacity_) grow(size_ + count);
    if consteval {
      for (std::size_t i = 0; i != count; ++i) data_[size_ + i] = items[i];
    } else {
      std::memcpy(static_cast<void*>(data_ + size_), items, count * sizeof(T));
    }
    size_ += count;
  }

 private:
  /// Doubles the capacity, or raises it to `least`.
  TFPP_RARE_STEP constexpr void grow(std::size_t least) {
    if consteval {
      capacity_ = capacity_ * 2 + least;
      T* data = new T[capacity_]{};  // NOLINT(cppcoreguidelines-owning-memory)
      for (std::size_t i = 0; i != size_; ++i) data[i] = data_[i];
      delete[] data_;  // NOLINT(cppcoreguidelines-owning-memory)
      data_ = data;
    } else {
      data_ = static_cast<T*>(grown(static_cast<void*>(data_), capacity_, least, sizeof(T)));
    }
  }

  T* data_ = nullptr;
  std::size_t size_ = 0;
  std::size_t capacity_ = 0;
};

/// Sorts `items` by `less`, keeping equal items in order. Short runs are insertion-sorted and then
/// merged. This needs no more comparisons than `std::sort` and avoids <algorithm>, which is slow
/// to compile.
template <class T, class Less>
void sort(PlainArray<T>& items, const Less& less) {
  constexpr std::size_t short_run = 8;
  const auto clamp = [&](std::size_t at) { return at < items.size() ? at : items.size(); };
  for (std::size_t start = 0; start < items.size(); start += short_run) {
    for (std::size_t next = start + 1; next < clamp(start + short_run); ++next) {
      const T item = items[next];
      std::size_t to = next;
      for (; to != start && less(item, items[to - 1]); --to) items[to] = items[to - 1];
      items[to] = item;
    }
  }
  if (items.size() <= short_run) return;
  PlainArray<T> merged = items;
  for (std::size_t run = short_run; run < items.size(); run *= 2) {
    for (std::size_t start = 0; start < items.size(); start += 2 * run) {
      std::size_t left = start;
      std::size_t right = clamp(start + run);
      const std::size_t left_end = right;
      const std::size_t right_end = clamp(start + 2 * run);
      for (std::size_t to = start; to != right_end; ++to) {
        const bool take_right =
            left == left_end || (right != right_end && less(items[right], items[left]));
        merged[to] = items[take_right ? right++ : left++];
      }
    }
    items.swap(merged);
  }
}

}  // namespace tfpp::detail
