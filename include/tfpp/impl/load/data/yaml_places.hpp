// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/yaml_doubts.hpp>

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

inline constexpr std::string_view advice_on_number =
    "YAML reads this as a number, which Terraform would spell differently; put a string in quotes, "
    "and write a number in its shortest form";

/// Keeps the message about each doubtful YAML number, because a value outlives its file and a
/// node has room only for an index.
class YamlPlaces {
 public:
  /// Makes writing search for doubtful parts from now on.
  static void enable() noexcept { TFPP_ATOMIC_STORE(yaml_place, &text_of); }

  /// Returns the `ValueRef::yaml_place` for `message`. Once all are taken, new messages lack their
  /// place.
  static std::size_t add(const std::string& message) {
    enable();
    YamlPlaces& all = shared();
    const std::scoped_lock lock(all.mutex_);
    if (const auto known = all.indexes_.find(message); known != all.indexes_.end())
      return known->second;
    if (all.texts_.size() > (UINT16_MAX >> yaml_note_bits)) return unnamed;
    all.texts_.push_back(message);
    return all.indexes_[message] = all.texts_.size() - 1;
  }

 private:
  static constexpr std::size_t unnamed = 1;

  TFPP_VISIBLE static YamlPlaces& shared() {
    // A static document may outlive any other static object. An initializer would need a guard,
    // which is unsafe in a visible function; see `TFPP_HIDDEN`.
    static std::atomic<YamlPlaces*> all = nullptr;
    if (YamlPlaces* known = all; known == nullptr) {
      auto* const fresh = new YamlPlaces();
      if (!all.compare_exchange_strong(known, fresh)) delete fresh;
    }
    return *all;
  }

  static std::string text_of(std::size_t index) {
    YamlPlaces& all = shared();
    const std::scoped_lock lock(all.mutex_);
    return index < all.texts_.size() ? all.texts_[index] : std::string();
  }

  std::mutex mutex_{};
  std::vector<std::string> texts_ = {"", std::string(advice_on_number)};
  std::map<std::string, std::size_t> indexes_{};
};

}  // namespace tfpp::detail
