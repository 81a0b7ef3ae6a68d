// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/compiler.hpp>

#include <cstdint>

namespace tfpp::detail {

[[noreturn]] TFPP_NOINLINE TFPP_COLD inline void fail_destroyed() {
  throw Error(
      "this object has already been destroyed; keep a copy of it, and not a reference or a "
      "pointer");
}

/// The first member of each class whose setters chain. It catches the use of a reference to an
/// object that is gone, such as a function's local block, whose buffer may by then belong to
/// another object.
///
/// Such a use is undefined behavior, so this is a best effort. It fails if another object of the
/// same class lives at that address. In a `noexcept` function, the error ends the program.
class Alive {
 public:
  Alive() noexcept = default;
  Alive(const Alive& other) { other.check(); }
  Alive& operator=(const Alive& other) {
    check();
    other.check();
    return *this;
  }
  // NOLINTBEGIN(bugprone-exception-escape): the classes that hold this must move without throwing.
  Alive(Alive&& other) noexcept { other.check(); }
  Alive& operator=(Alive&& other) noexcept { return *this = other; }
  // NOLINTEND(bugprone-exception-escape)
  // Without `volatile`, the optimizer would drop a store into a dying object, and the load from it.
  ~Alive() {
    static_cast<volatile std::uint32_t&>(mark_) = 0;
    TFPP_KEEP_STORE(mark_);
  }

  /// Throws `Error` if the object has been destroyed, even if other data has overwritten it since.
  TFPP_ACCESSOR void check() const {
    if (static_cast<const volatile std::uint32_t&>(mark_) != alive) [[unlikely]]
      fail_destroyed();
  }

 private:
  friend class Addable;

  static constexpr std::uint32_t alive = 0xA11FE5A1;
  std::uint32_t mark_ = alive;
};

/// An `Alive` that also records whether its object has been added to another one. That holds a
/// copy, so a later change would be lost. The record moves with the object, but is not copied.
class Addable {
 public:
  Addable() noexcept = default;
  Addable(const Addable& other) { other.check(); }
  Addable& operator=(const Addable& other) {
    check();
    other.check();
    if (this != &other) forget();
    return *this;
  }
  // NOLINTBEGIN(bugprone-exception-escape): the classes that hold this must move without throwing.
  Addable(Addable&& other) noexcept { take(other); }
  Addable& operator=(Addable&& other) noexcept {
    check();
    take(other);
    return *this;
  }
  // NOLINTEND(bugprone-exception-escape)
  ~Addable() = default;

  /// See `Alive::check`.
  TFPP_ACCESSOR void check() const {
    if (!is_changeable() && mark() != added) [[unlikely]]
      fail_destroyed();
  }
  /// Returns false if the object has been added or destroyed.
  [[nodiscard]] TFPP_ACCESSOR bool is_changeable() const noexcept { return mark() == Alive::alive; }

  /// Returns true the first time. That holds for one thread only, if several share the object.
  bool note_added() noexcept { return TFPP_ATOMIC_SWAP(alive_.mark_, added) != added; }
  void forget() noexcept { alive_.mark_ = Alive::alive; }

 private:
  static constexpr std::uint32_t added = 0xADDED5A1;

  [[nodiscard]] TFPP_ACCESSOR std::uint32_t mark() const noexcept {
    return static_cast<const volatile std::uint32_t&>(alive_.mark_);
  }
  void take(Addable& other) {
    const std::uint32_t taken = other.mark();
    if (taken != Alive::alive && taken != added) fail_destroyed();
    other.forget();
    alive_.mark_ = taken;
  }

  Alive alive_{};
};

}  // namespace tfpp::detail
