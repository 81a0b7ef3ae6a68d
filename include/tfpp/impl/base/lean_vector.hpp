// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/exchange.hpp>

#include <cstddef>
#include <initializer_list>
#include <new>

namespace tfpp::detail {

/// The part of `std::vector` that tfpp uses, with the same meaning. Unoptimized, `std::vector`
/// compiles about 70 functions for each element type, and this class about 6. Use it for private
/// element types that `PlainArray` cannot hold. Moving an element must not throw.
template <class T>
class LeanVector {
 public:
  TFPP_ACCESSOR LeanVector() noexcept = default;
  explicit LeanVector(std::size_t size) : LeanVector() { resize(size); }
  LeanVector(const T* first, const T* last) : LeanVector() { append(first, last); }
  LeanVector(std::initializer_list<T> items) : LeanVector(items.begin(), items.end()) {}
  LeanVector(const LeanVector& other) : LeanVector() { append(other.begin_, other.end_); }
  TFPP_ACCESSOR LeanVector(LeanVector&& other) noexcept { swap(other); }
  // NOLINTNEXTLINE(cppcoreguidelines-special-member-functions): `other` is a copy, or was moved.
  TFPP_ACCESSOR LeanVector& operator=(LeanVector other) noexcept {
    swap(other);
    return *this;
  }
  ~LeanVector() {
    truncate(0);
    ::operator delete(static_cast<void*>(begin_));
  }

  [[nodiscard]] TFPP_ACCESSOR std::size_t size() const noexcept {
    return static_cast<std::size_t>(end_ - begin_);
  }
  [[nodiscard]] TFPP_ACCESSOR bool empty() const noexcept { return begin_ == end_; }
  [[nodiscard]] TFPP_ACCESSOR T* data() noexcept { return begin_; }
  [[nodiscard]] TFPP_ACCESSOR const T* data() const noexcept { return begin_; }
  [[nodiscard]] TFPP_ACCESSOR T* begin() noexcept { return begin_; }
  [[nodiscard]] TFPP_ACCESSOR T* end() noexcept { return end_; }
  [[nodiscard]] TFPP_ACCESSOR const T* begin() const noexcept { return begin_; }
  [[nodiscard]] TFPP_ACCESSOR const T* end() const noexcept { return end_; }
  [[nodiscard]] TFPP_ACCESSOR T& operator[](std::size_t i) noexcept { return begin_[i]; }
  [[nodiscard]] TFPP_ACCESSOR const T& operator[](std::size_t i) const noexcept {
    return begin_[i];
  }
  [[nodiscard]] TFPP_ACCESSOR T& front() noexcept { return *begin_; }
  [[nodiscard]] TFPP_ACCESSOR const T& front() const noexcept { return *begin_; }
  [[nodiscard]] TFPP_ACCESSOR T& back() noexcept { return end_[-1]; }
  [[nodiscard]] TFPP_ACCESSOR const T& back() const noexcept { return end_[-1]; }

  /// Takes `item` by value, so it may be a copy of an element.
  T& push_back(T item) {
    if (end_ == limit_) reserve(empty() ? 1 : 2 * size());
    ::new (static_cast<void*>(end_)) T(static_cast<T&&>(item));
    return *end_++;
  }
  /// Appends copies of elements of another container.
  void append(const T* first, const T* last) {
    if (empty()) reserve(static_cast<std::size_t>(last - first));
    for (; first != last; ++first) push_back(*first);
  }
  TFPP_ACCESSOR void pop_back() noexcept { (--end_)->~T(); }
  /// Keeps only the first `size` elements.
  TFPP_ACCESSOR void truncate(std::size_t size) noexcept {
    while (end_ > begin_ + size) pop_back();
  }
  void clear() noexcept { truncate(0); }
  void resize(std::size_t count) {
    reserve(count);
    while (size() < count) push_back(T{});
    truncate(count);
  }
  void reserve(std::size_t count) {
    if (count <= static_cast<std::size_t>(limit_ - begin_)) return;
    T* const first = static_cast<T*>(::operator new(count * sizeof(T)));
    T* last = first;
    for (T* item = begin_; item != end_; ++item) {
      ::new (static_cast<void*>(last++)) T(static_cast<T&&>(*item));
      item->~T();
    }
    ::operator delete(static_cast<void*>(begin_));
    begin_ = first;
    end_ = last;
    limit_ = first + count;
  }
  /// Removes the elements for which `test` returns true.
  template <class Test>
  void erase_if(const Test& test) {
    T* kept = begin_;
    for (T* item = begin_; item != end_; ++item) {
      if (test(*item)) continue;
      if (kept != item) *kept = static_cast<T&&>(*item);
      ++kept;
    }
    truncate(static_cast<std::size_t>(kept - begin_));
  }
  void swap(LeanVector& other) noexcept {
    swap_values(begin_, other.begin_);
    swap_values(end_, other.end_);
    swap_values(limit_, other.limit_);
  }

 private:
  T* begin_ = nullptr;
  T* end_ = nullptr;
  T* limit_ = nullptr;
};

}  // namespace tfpp::detail
