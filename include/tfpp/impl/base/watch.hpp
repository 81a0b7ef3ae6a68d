// SPDX-License-Identifier: BSL-1.0
#pragma once

namespace tfpp {
inline namespace v1 {
namespace detail {

class Watch;

/// A member that ends the open `Watch`es when its object is assigned to, moved from or destroyed.
/// A copy has no watches.
class Watched {
 public:
  Watched() = default;
  Watched(const Watched& /*other*/) noexcept {}
  Watched(Watched&& other) noexcept { other.end_watches(); }
  // NOLINTNEXTLINE(performance-unnecessary-value-param): moving into it ends the other's watches.
  Watched& operator=(Watched /*other*/) noexcept {
    end_watches();
    return *this;
  }
  ~Watched() { end_watches(); }

  /// Returns the latest open watch, or null.
  [[nodiscard]] Watch* innermost() const noexcept { return innermost_; }

 private:
  friend Watch;
  void end_watches() noexcept;

  Watch* innermost_ = nullptr;
};

/// Lets a function that calls the program find out whether its object is still there.
class Watch {
 public:
  // Not inlined, so that g++ does not take the stored address for a dangling pointer.
  [[gnu::noinline]] explicit Watch(Watched& watched) noexcept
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

 private:
  friend Watched;

  Watched* watched_;
  Watch* outer_;
};

inline void Watched::end_watches() noexcept {
  for (; innermost_ != nullptr; innermost_ = innermost_->outer_) innermost_->watched_ = nullptr;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
