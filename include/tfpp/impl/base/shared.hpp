// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/exchange.hpp>

#include <cstddef>

namespace tfpp::detail {

/// Shares a constant `T` as `std::shared_ptr` does, and is made from one. Public headers hold this
/// instead, because <memory> would add a sixth to the compile time of a small program.
template <class T>
class Shared {
 public:
  Shared() = default;
  template <class Pointer>
  requires requires(const Pointer& pointer) { pointer.use_count(); }
  Shared(const Pointer& pointer)  // NOLINT(google-explicit-constructor)
      : value_(pointer.get()), owner_(new OwnerOf<Pointer>(pointer)) {}
  Shared(const Shared& other) noexcept : value_(other.value_), owner_(other.owner_) {
    if (owner_ != nullptr) TFPP_ATOMIC_ADD(owner_->count, 1);
  }
  Shared(Shared&& other) noexcept { swap(other); }
  Shared& operator=(Shared other) noexcept {
    swap(other);
    return *this;
  }
  ~Shared() {
    if (owner_ != nullptr && TFPP_ATOMIC_TAKE(owner_->count, 1) == 1) owner_->destroy();
  }

  [[nodiscard]] const auto& operator*() const noexcept { return *value_; }
  [[nodiscard]] const T* operator->() const noexcept { return value_; }
  [[nodiscard]] bool operator==(std::nullptr_t) const noexcept { return value_ == nullptr; }

 private:
  struct Owner {
    virtual ~Owner() = default;
    /// Not inlined, so that g++ does not mistake a later copy's destructor for a use after free.
    TFPP_NOINLINE void destroy() noexcept { delete this; }
    std::size_t count = 1;
  };

  template <class Pointer>
  struct OwnerOf final : Owner {
    explicit OwnerOf(Pointer from) : pointer(static_cast<Pointer&&>(from)) {}
    Pointer pointer;
  };

  void swap(Shared& other) noexcept {
    swap_values(value_, other.value_);
    swap_values(owner_, other.owner_);
  }

  const T* value_ = nullptr;
  Owner* owner_ = nullptr;
};

}  // namespace tfpp::detail
