// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/exchange.hpp>

namespace tfpp::detail {

/// Holds a copyable value of a type that the holder's header does not know. Unlike `std::any`, it
/// does not record the type, and it costs no compile time.
class Opaque {
 public:
  Opaque() = default;
  Opaque(const Opaque& other) : box_(other.box_ == nullptr ? nullptr : other.box_->copy()) {}
  Opaque(Opaque&& other) noexcept { swap_values(box_, other.box_); }
  Opaque& operator=(Opaque other) noexcept {
    swap_values(box_, other.box_);
    return *this;
  }
  ~Opaque() { delete box_; }

  void swap(Opaque& other) noexcept { swap_values(box_, other.box_); }

  template <class T>
  static Opaque of(const T& value) {
    Opaque out;
    out.box_ = new BoxOf<T>(value);
    return out;
  }

  [[nodiscard]] bool empty() const noexcept { return box_ == nullptr; }

  /// Returns a pointer to the stored value, or null if empty.
  /// @pre The stored value has type `T`.
  template <class T>
  [[nodiscard]] const T* get() const noexcept {
    return box_ == nullptr ? nullptr : &static_cast<const BoxOf<T>*>(box_)->value;
  }

  /// Returns the stored value, after storing `T()` if empty.
  /// @pre A stored value has type `T`.
  template <class T>
  [[nodiscard]] T& ensure() {
    if (box_ == nullptr) box_ = new BoxOf<T>(T());
    return static_cast<BoxOf<T>*>(box_)->value;
  }

 private:
  struct Box {
    virtual ~Box() = default;
    [[nodiscard]] virtual Box* copy() const = 0;
  };

  template <class T>
  struct BoxOf final : Box {
    explicit BoxOf(T from) : value(static_cast<T&&>(from)) {}
    [[nodiscard]] Box* copy() const override { return new BoxOf(value); }
    T value;
  };

  Box* box_ = nullptr;
};

}  // namespace tfpp::detail
