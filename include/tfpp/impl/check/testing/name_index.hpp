// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/check/testing/slips.hpp>

#include <cstddef>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The types and names of the blocks of one kind. Finds those that a mistaken name may mean,
/// without looking at the others.
class NameIndex {
 public:
  using Entry = std::pair<std::string, std::string>;

  void add(std::string_view type, std::string_view name) {
    const auto [entry, is_new] = entries_.emplace(type, name);
    if (!is_new) return;
    types_.emplace(type);
    const auto file = [&](std::size_t key) {
      std::vector<const Entry*>& similar = by_key_[key];
      if (similar.size() < most_similar) similar.push_back(&*entry);
    };
    for (const std::size_t key : keys_of(type, name)) file(key);
    file(key_of({}, name));
    // A scope puts its own name in front.
    for (std::size_t at = name.find('_'); at < name.size(); at = name.find('_', at + 1))
      file(key_of(type, name.substr(at + 1)));
  }

  [[nodiscard]] const std::set<std::string, std::less<>>& types() const noexcept { return types_; }
  [[nodiscard]] bool has(std::string_view type, std::string_view name) const {
    return entries_.contains({std::string(type), std::string(name)});
  }

  /// Returns entries that may have this name but for one letter or a prefix. Without a type, they
  /// may be of any type. Callers must compare them.
  [[nodiscard]] std::vector<const Entry*> resembling(std::string_view type,
                                                     std::string_view name) const {
    std::vector<const Entry*> out;
    for (const std::size_t key : keys_of(type, name)) {
      if (const auto found = by_key_.find(key); found != by_key_.end())
        out.insert(out.end(), found->second.begin(), found->second.end());
    }
    return out;
  }

  /// Returns an entry with a type whose name matches a pattern, or null. Linear in those.
  [[nodiscard]] const Entry* named_like(std::string_view pattern) const {
    for (auto entry = entries_.lower_bound({"\x01", {}}); entry != entries_.end(); ++entry)
      if (matches_glob(pattern, entry->second)) return &*entry;
    return nullptr;
  }

  /// Returns an entry of this type whose name matches a pattern only if case is ignored,
  /// unless another matches it exactly. Linear in that type.
  [[nodiscard]] const Entry* named_in_other_case(std::string_view type,
                                                 std::string_view pattern) const {
    const Entry* out = nullptr;
    for (auto entry = entries_.lower_bound({std::string(type), {}});
         entry != entries_.end() && entry->first == type; ++entry) {
      if (matches_glob(pattern, entry->second)) return nullptr;
      if (matches_glob(in_lowercase(pattern), in_lowercase(entry->second))) out = &*entry;
    }
    return out;
  }

 private:
  static constexpr std::size_t most_similar = 32;

  static std::size_t key_of(std::string_view type, std::string_view name) {
    const std::hash<std::string_view> hash;
    return 31 * hash(type) + hash(name);
  }

  /// Two names that are one slip apart are equal once each loses at most one character.
  static std::vector<std::size_t> keys_of(std::string_view type, std::string_view name) {
    constexpr std::size_t longest = 100;
    std::vector<std::size_t> keys{key_of(type, name), key_of(type, letters_of(name))};
    for (std::size_t i = 0; i < name.size() && name.size() <= longest; ++i) {
      if (name[i] < '0' || name[i] > '9')
        keys.push_back(key_of(type, std::string(name).erase(i, 1)));
    }
    return keys;
  }

  std::set<Entry> entries_{};
  std::set<std::string, std::less<>> types_{};
  std::unordered_map<std::size_t, std::vector<const Entry*>> by_key_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
