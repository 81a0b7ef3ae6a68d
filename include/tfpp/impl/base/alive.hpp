// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/compiler.hpp>

#include <cstdint>

namespace tfpp::detail {

[[noreturn]] TFPP_NOINLINE TFPP_COLD inline void fail_destroyed() {
  throw Error(
      "this object has already been destroyed; store the result of a chain by value, as in "
      "`const auto web = Resource(...).set(...)`, and not with `&`");
}

/// The first member of each class whose setters chain. It catches the use of a reference to a
/// finished chain, as in `const auto& r = Resource("a_b", "c").set("x", 1)`, whose buffer may by
/// then belong to another object.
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
  static constexpr std::uint32_t alive = 0xA11FE5A1;
  std::uint32_t mark_ = alive;
};

}  // namespace tfpp::detail
