// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

#include <cstddef>
#include <utility>

namespace tfpp::detail {

/// A stack that keeps popped elements alive, so that their allocations are reused.
template <class T>
class ReusedStack {
 public:
  ReusedStack() = default;
  ReusedStack(const ReusedStack&) = delete;
  ReusedStack& operator=(const ReusedStack&) = delete;
  ~ReusedStack() { release(); }

  [[nodiscard]] bool empty() const noexcept { return size_ == 0; }
  [[nodiscard]] std::size_t size() const noexcept { return size_; }
  T& top() noexcept { return *top_; }
  T& operator[](std::size_t i) noexcept { return elements_[i]; }
  [[nodiscard]] const T& top() const noexcept { return *top_; }
  const T& operator[](std::size_t i) const noexcept { return elements_[i]; }

  /// Pushes an element and returns it. It still holds the values from its previous use.
  T& push() {
    if (size_ == constructed_) [[unlikely]]
      grow();
    top_ = elements_ + size_++;
    return *top_;
  }
  void pop() noexcept {
    --size_;
    --top_;
  }

 private:
  TFPP_NOINLINE void grow() {
    T* const more = new T[size_ * 2]();  // NOLINT(cppcoreguidelines-owning-memory)
    for (std::size_t i = 0; i != size_; ++i) more[i] = std::move(elements_[i]);
    release();
    elements_ = more;
    constructed_ = size_ * 2;
  }
  void release() noexcept {
    if (constructed_ != few) delete[] elements_;  // NOLINT(cppcoreguidelines-owning-memory)
  }

  /// Most files need no more, and so no allocation.
  static constexpr std::size_t few = 4;
  T first_[few]{};
  /// No `std::vector`, which is slow to compile for each `T`.
  T* elements_ = first_;
  std::size_t constructed_ = few;
  std::size_t size_ = 0;
  T* top_ = nullptr;
};

}  // namespace tfpp::detail
