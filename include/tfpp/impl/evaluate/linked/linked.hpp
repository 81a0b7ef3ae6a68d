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
namespace tfpp::detail {

/// Gives a symbol another name under each ABI of the standard library.
using LibraryAbi = std::vector<std::string>;

template <class Library, class = LibraryAbi>
class Link;

/// How many objects of `HiddenLibraries` this thread has.
TFPP_VISIBLE inline constinit thread_local unsigned library_hiders = 0;

/// While it lives, its thread evaluates like a program that links none of the libraries.
class HiddenLibraries {
 public:
  HiddenLibraries() noexcept { ++library_hiders; }
  HiddenLibraries(const HiddenLibraries&) = delete;
  HiddenLibraries& operator=(const HiddenLibraries&) = delete;
  ~HiddenLibraries() { --library_hiders; }
};

/// Acts as a pointer to the implementation in use. It also holds the offers, because two symbols
/// could come from different binaries.
template <class Library>
struct Linked {
  const Library* in_use = nullptr;
  Link<Library>* oldest = nullptr;

  // NOLINTNEXTLINE(google-explicit-constructor): it stands for the pointer.
  operator const Library*() const noexcept { return library_hiders == 0 ? in_use : nullptr; }
  const Library* operator->() const noexcept { return in_use; }
};

/// The implementation of `Library`, or null if the program links none for its ABI.
template <class Library, class = LibraryAbi>
TFPP_VISIBLE inline constinit Linked<Library> linked{};

/// Offers an implementation for as long as its binary is loaded. The oldest offer wins, so that a
/// plugin does not take the program's own away. Make it a static in a `TFPP_AT_START` function.
template <class Library, class>
class Link {
 public:
  explicit Link(const Library& library) noexcept : library_(&library) { replace(nullptr, this); }
  Link(const Link&) = delete;
  Link& operator=(const Link&) = delete;
  ~Link() { replace(this, next_); }

 private:
  static void replace(const Link* before, Link* after) noexcept {
    Linked<Library>& all = linked<Library>;
    Link** at = &all.oldest;
    while (*at != before) at = &(*at)->next_;
    *at = after;
    all.in_use = all.oldest == nullptr ? nullptr : all.oldest->library_;
  }

  const Library* library_;
  Link* next_ = nullptr;
};

}  // namespace tfpp::detail
