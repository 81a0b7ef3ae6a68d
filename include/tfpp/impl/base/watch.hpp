// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

namespace tfpp::detail {

class Watch;

/// A part of an object that ends the open `Watch`es when the object is assigned to, moved from or
/// destroyed. A copy has no watches. After a move, it has those that follow the content.
class Watched {
 public:
  Watched() = default;
  Watched(const Watched& /*other*/) noexcept {}
  Watched(Watched&& other) noexcept { take_followers(other); }
  // NOLINTNEXTLINE(performance-unnecessary-value-param): moving into it ends the other's watches.
  Watched& operator=(Watched other) noexcept {
    end_watches();
    take_followers(other);
    return *this;
  }
  ~Watched() { end_watches(); }

  /// Returns the latest open watch, or null.
  [[nodiscard]] Watch* innermost() const noexcept { return innermost_; }

 private:
  friend Watch;
  void end_watches() noexcept;
  void take_followers(Watched& other) noexcept;

  Watch* innermost_ = nullptr;
};

/// Lets a function that calls the program find out whether its object is still there.
class Watch {
 public:
  // Not inlined, so that g++ does not take the stored address for a dangling pointer.
  TFPP_NOINLINE explicit Watch(Watched& watched) noexcept
      : watched_(&watched), outer_(watched.innermost_) {
    watched.innermost_ = this;
  }
  Watch(const Watch&) = delete;
  Watch& operator=(const Watch&) = delete;
  ~Watch() {
    if (!is_open()) return;
    Watch** link = &watched_->innermost_;
    while (*link != this) link = &(*link)->outer_;
    *link = outer_;
  }

  [[nodiscard]] bool is_open() const noexcept { return watched_ != nullptr; }
  [[nodiscard]] Watch* outer() const noexcept { return outer_; }

 protected:
  /// @pre `is_open()`
  [[nodiscard]] Watched& watched() const noexcept { return *watched_; }
  /// Keeps it open if the object is moved from; it then watches the new object.
  void follow_moves() noexcept { follows_moves_ = true; }

 private:
  friend Watched;

  Watched* watched_;
  Watch* outer_;
  bool follows_moves_ = false;
};

inline void Watched::take_followers(Watched& other) noexcept {
  Watch** last = &innermost_;
  for (; other.innermost_ != nullptr; other.innermost_ = other.innermost_->outer_) {
    Watch& watch = *other.innermost_;
    watch.watched_ = watch.follows_moves_ ? this : nullptr;
    if (!watch.follows_moves_) continue;
    *last = &watch;
    last = &watch.outer_;
  }
  *last = nullptr;
}

inline void Watched::end_watches() noexcept {
  for (; innermost_ != nullptr; innermost_ = innermost_->outer_) innermost_->watched_ = nullptr;
}

}  // namespace tfpp::detail
