// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

/// The connection to the optional target `tfpp::functions`.
///
/// Each header of this folder declares what the evaluator needs from one outside library, as an
/// abstract class that uses only standard types. A file in `src/functions/` implements it. Those
/// files use nothing else of tfpp, so they serve header-only and compiled programs alike.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// The implementation of `Library`, or null if the program does not link it.
template <class Library>
TFPP_VISIBLE inline const Library* linked = nullptr;

/// Offers an implementation for as long as its binary is loaded. The first offer wins, so that a
/// plugin does not take the program's own away. Make it a static in a `TFPP_AT_START` function.
template <class Library>
class Link {
 public:
  explicit Link(const Library& library) noexcept : library_(&library) {
    if (linked<Library> == nullptr) linked<Library> = library_;
  }
  Link(const Link&) = delete;
  Link& operator=(const Link&) = delete;
  ~Link() {
    if (linked<Library> == library_) linked<Library> = nullptr;
  }

 private:
  const Library* library_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
