// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

#include <type_traits>

/// How a setter reaches its object; see "Setters" in docs/architecture/document.md.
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

}  // namespace tfpp::detail
