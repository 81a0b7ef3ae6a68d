// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/plain_array.hpp>

#include <cstddef>
#include <cstdint>

namespace tfpp::detail {

/// A hash table from names to offsets. It stores only hashes; the caller owns and compares the
/// names.
class OffsetIndex {
 public:
  static constexpr std::uint32_t none = UINT32_MAX;

  [[nodiscard]] bool empty() const noexcept { return count_ == 0; }
  [[nodiscard]] std::size_t size() const noexcept { return count_; }
  void clear() noexcept {
    slots_.clear();
    count_ = 0;
  }

  /// Returns the value stored under `hash` that satisfies `matches`, or `none`. Takes constant time
  /// on average.
  template <class Matches>
  [[nodiscard]] std::uint32_t find(std::uint32_t hash, const Matches& matches) const {
    if (slots_.empty()) return none;
    for (std::size_t i = start(hash); slots_[i].value != none; i = (i + 1) & (slots_.size() - 1)) {
      if (slots_[i].hash == hash && matches(slots_[i].value)) return slots_[i].value;
    }
    return none;
  }

  /// Inserts a value that is not yet in the table. Takes amortized constant time.
  void insert(std::uint32_t hash, std::uint32_t value) {
    make_room();
    put({hash, value});
    ++count_;
  }

  /// Returns the matching value if there is one. Otherwise inserts `value` and returns `none`.
  /// Takes amortized constant time.
  template <class Matches>
  std::uint32_t find_or_insert(std::uint32_t hash, std::uint32_t value, const Matches& matches) {
    make_room();
    std::size_t i = start(hash);
    for (; slots_[i].value != none; i = (i + 1) & (slots_.size() - 1)) {
      if (slots_[i].hash == hash && matches(slots_[i].value)) return slots_[i].value;
    }
    slots_[i] = {hash, value};
    ++count_;
    return none;
  }

  /// Removes a value inserted under `hash`, if present. Takes constant time on average.
  void erase(std::uint32_t hash, std::uint32_t value) noexcept {
    if (slots_.empty()) return;
    const std::size_t mask = slots_.size() - 1;
    std::size_t gap = start(hash);
    while (slots_[gap].value != value) {
      if (slots_[gap].value == none) return;
      gap = (gap + 1) & mask;
    }
    // Shift displaced entries back so that the gap does not break their probe sequences.
    for (std::size_t i = (gap + 1) & mask; slots_[i].value != none; i = (i + 1) & mask) {
      const std::size_t displaced = (i - start(slots_[i].hash)) & mask;
      if (displaced < ((i - gap) & mask)) continue;
      slots_[gap] = slots_[i];
      gap = i;
    }
    slots_[gap] = Slot{};
    --count_;
  }

 private:
  struct Slot {
    std::uint32_t hash = 0;
    std::uint32_t value = none;
  };

  [[nodiscard]] std::size_t start(std::uint32_t hash) const noexcept {
    return (hash * std::size_t{0x9E3779B1U} >> 7) & (slots_.size() - 1);
  }
  /// Grows the table so that at least half of the slots stay free.
  void make_room() {
    if ((count_ + 1) * 2 > slots_.size()) [[unlikely]]
      grow();
  }
  TFPP_NOINLINE void grow() {
    PlainArray<Slot> old(slots_.empty() ? 16 : slots_.size() * 2, Slot{});
    old.swap(slots_);
    // Half of the slots are free, so a branch on that would be unpredictable.
    std::size_t used = 0;
    for (const Slot slot : old) {
      old[used] = slot;
      used += slot.value != none ? 1U : 0U;
    }
    old.truncate(used);
    for (const Slot slot : old) put(slot);
  }
  void put(Slot slot) {
    std::size_t i = start(slot.hash);
    while (slots_[i].value != none) i = (i + 1) & (slots_.size() - 1);
    slots_[i] = slot;
  }

  PlainArray<Slot> slots_{};
  std::size_t count_ = 0;
};

}  // namespace tfpp::detail
