// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

#include <cstddef>
#include <cstring>
#include <set>

namespace tfpp::detail {

/// The one `std::multiset` behind every `LeanMap` and `LeanSet`. It owns entries of a type that it
/// does not know, and finds them by their keys.
class LeanTree {
 public:
  /// A string, or the address of a key of any other type.
  struct Key {
    const void* data;
    std::size_t size;
  };
  struct Slot {
    Key key;
    void* entry;
  };
  /// Compares two keys that are not strings.
  using Less = bool (*)(const void*, const void*);
  using Destroy = void (*)(void*) noexcept;

 private:
  struct Order {
    Less less;
    TFPP_ALWAYS_INLINE bool operator()(const Slot& a, const Slot& b) const {
      if (less != nullptr) return less(a.key.data, b.key.data);
      const std::size_t common = a.key.size < b.key.size ? a.key.size : b.key.size;
      const int order = common == 0 ? 0 : std::memcmp(a.key.data, b.key.data, common);
      return order != 0 ? order < 0 : a.key.size < b.key.size;
    }
  };
  using Slots = std::multiset<Slot, Order>;

 public:
  using Place = Slots::const_iterator;

  /// @param less null if the keys are strings
  LeanTree(Less less, Destroy destroy) noexcept : slots_(Order{less}), destroy_(destroy) {}
  LeanTree(const LeanTree&) = delete;
  LeanTree& operator=(const LeanTree&) = delete;
  LeanTree(LeanTree&& other) noexcept : slots_(other.slots_.key_comp()), destroy_(other.destroy_) {
    slots_.swap(other.slots_);
  }
  LeanTree& operator=(LeanTree&& other) noexcept {
    slots_.swap(other.slots_);
    return *this;
  }
  ~LeanTree() { clear(); }

  [[nodiscard]] std::size_t size() const noexcept { return slots_.size(); }
  [[nodiscard]] Place begin() const noexcept { return slots_.begin(); }
  [[nodiscard]] Place end() const noexcept { return slots_.end(); }
  [[nodiscard]] Place lower_bound(Key key) const { return slots_.lower_bound({key, nullptr}); }
  [[nodiscard]] Place upper_bound(Key key) const { return slots_.upper_bound({key, nullptr}); }
  [[nodiscard]] Place find(Key key) const {
    const auto place = lower_bound(key);
    return is_at(place, key) ? place : end();
  }
  /// Returns whether `place`, which is the lower bound of `key`, has that key.
  [[nodiscard]] bool is_at(Place place, Key key) const {
    return place != end() && !slots_.key_comp()({key, nullptr}, *place);
  }

  /// Takes over `entry`, which holds `key`, and puts it before `next`.
  Place insert(Place next, Key key, void* entry) {
    try {
      return slots_.insert(next, {key, entry});
    } catch (...) {
      destroy_(entry);
      throw;
    }
  }
  Place erase(Place place) noexcept {
    destroy_(place->entry);
    return slots_.erase(place);
  }
  void clear() noexcept {
    for (const Slot& slot : slots_) destroy_(slot.entry);
    slots_.clear();
  }

 private:
  Slots slots_;
  Destroy destroy_;
};

}  // namespace tfpp::detail
