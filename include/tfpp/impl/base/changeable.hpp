// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

#include <type_traits>

/// How a setter reaches its object and takes a flag; see "Setters" in
/// docs/architecture/document.md.
namespace tfpp::detail {

class BodyStore;

/// Returns the object of a setter as its base class, whose members a derived class may hide.
template <class Base = BodyStore>
TFPP_INLINE_EVEN_UNOPTIMIZED inline Base& changeable(std::type_identity_t<Base>& object) noexcept {
  return object;
}
template <class Base = BodyStore>
TFPP_UNAVAILABLE("this object is const; remove the const, or call the setter on a copy")
Base& changeable(const std::type_identity_t<Base>& object) noexcept;

class Sameness;

/// The `bool` parameter of a setter. It rejects a pointer, so that `"false"` does not become true.
struct Bool {
  template <class T>
    requires std::is_convertible_v<const T&, bool>
  Bool(const T& on) : value(static_cast<bool>(on)) {  // NOLINT(google-explicit-constructor)
    static_assert(!std::is_pointer_v<std::decay_t<T>>,
                  "this setter takes a bool, and a string or a pointer would always be true; write "
                  "true or false");
    static_assert(!std::is_same_v<T, Sameness>,
                  "C++ has compared these blocks or values, and Terraform takes only a constant "
                  "here: write bool(a == b) if you mean that");
  }
  bool value;
};

}  // namespace tfpp::detail
