// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

#include <string>
#include <vector>

/// The connection to the optional target `tfpp::functions`.
///
/// Each header of this folder declares what the evaluator needs from one outside library, as an
/// abstract class that uses only standard types. A file in `src/functions/` implements it. Those
/// files use nothing else of tfpp, so they serve header-only and compiled programs alike.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Gives a symbol another name under each ABI of the standard library.
using LibraryAbi = std::vector<std::string>;

/// The implementation of `Library`, or null if the program links none for its ABI.
template <class Library, class = LibraryAbi>
TFPP_VISIBLE inline const Library* linked = nullptr;

/// The implementations of all loaded binaries, the oldest first.
template <class Link>
TFPP_VISIBLE inline Link* first_link = nullptr;

/// Offers an implementation for as long as its binary is loaded. The oldest offer wins, so that a
/// plugin does not take the program's own away. Make it a static in a `TFPP_AT_START` function.
template <class Library, class = LibraryAbi>
class Link {
 public:
  explicit Link(const Library& library) noexcept : library_(&library) { replace(nullptr, this); }
  Link(const Link&) = delete;
  Link& operator=(const Link&) = delete;
  ~Link() { replace(this, next_); }

 private:
  static void replace(const Link* before, Link* after) noexcept {
    Link** at = &first_link<Link>;
    while (*at != before) at = &(*at)->next_;
    *at = after;
    linked<Library> = first_link<Link> == nullptr ? nullptr : first_link<Link>->library_;
  }

  const Library* library_;
  Link* next_ = nullptr;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
