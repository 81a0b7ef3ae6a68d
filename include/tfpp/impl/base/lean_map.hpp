// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/lean_tree.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <type_traits>

/// The parts of `std::map`, `std::multimap` and `std::set` that reports use, with the same meaning.
/// Unoptimized, a standard container compiles about 130 functions for each type of entry. These
/// compile about 6, because all share one tree. They need a second allocation for each entry.
namespace tfpp::detail {

/// What maps and sets have in common. A string key can be looked up with a `std::string_view`.
template <class Key, class Entry>
class LeanEntries {
  static constexpr bool is_text =
      TFPP_IS(same, Key, std::string) || TFPP_IS(same, Key, std::string_view);

 protected:
  using Sought = std::conditional_t<is_text, std::string_view, const Key&>;

 public:
  /// Points to an entry, or past the last one.
  class Iterator {
   public:
    TFPP_ACCESSOR Entry& operator*() const noexcept { return *static_cast<Entry*>(place->entry); }
    TFPP_ACCESSOR Entry* operator->() const noexcept { return static_cast<Entry*>(place->entry); }
    TFPP_ACCESSOR Iterator& operator++() noexcept {
      ++place;
      return *this;
    }
    TFPP_ACCESSOR Iterator& operator--() noexcept {
      --place;
      return *this;
    }
    TFPP_ACCESSOR bool operator==(const Iterator& other) const noexcept {
      return place == other.place;
    }

    LeanTree::Place place;
  };
  /// The entry with a key, and whether it is new.
  struct Insertion {
    Iterator first;
    bool second;
  };

  TFPP_ACCESSOR LeanEntries() noexcept = default;
  LeanEntries(const LeanEntries& other) {
    for (Entry& entry : other) adopt(tree_.end(), new Entry(entry));
  }
  TFPP_ACCESSOR LeanEntries(LeanEntries&&) noexcept = default;
  LeanEntries& operator=(const LeanEntries& other) {
    if (this != &other) *this = LeanEntries(other);
    return *this;
  }
  TFPP_ACCESSOR LeanEntries& operator=(LeanEntries&&) noexcept = default;
  TFPP_ACCESSOR ~LeanEntries() = default;

  [[nodiscard]] TFPP_ACCESSOR std::size_t size() const noexcept { return tree_.size(); }
  [[nodiscard]] TFPP_ACCESSOR bool empty() const noexcept { return tree_.size() == 0; }
  [[nodiscard]] TFPP_ACCESSOR Iterator begin() const noexcept { return {tree_.begin()}; }
  [[nodiscard]] TFPP_ACCESSOR Iterator end() const noexcept { return {tree_.end()}; }
  [[nodiscard]] TFPP_ACCESSOR Iterator find(Sought key) const { return {tree_.find(erased(key))}; }
  [[nodiscard]] TFPP_ACCESSOR bool contains(Sought key) const { return find(key) != end(); }
  [[nodiscard]] TFPP_ACCESSOR Iterator lower_bound(Sought key) const {
    return {tree_.lower_bound(erased(key))};
  }
  [[nodiscard]] TFPP_ACCESSOR Iterator upper_bound(Sought key) const {
    return {tree_.upper_bound(erased(key))};
  }

  TFPP_ACCESSOR Iterator erase(Iterator entry) noexcept { return {tree_.erase(entry.place)}; }
  /// Removes the first entry with this key, and returns whether there was one.
  bool erase(Sought key) {
    const Iterator entry = find(key);
    if (entry == end()) return false;
    erase(entry);
    return true;
  }
  TFPP_ACCESSOR void clear() noexcept { tree_.clear(); }

 protected:
  /// Returns the entry with this key, or the place for a new one.
  [[nodiscard]] TFPP_ACCESSOR Insertion place_for(Sought key) const {
    const Iterator next = lower_bound(key);
    return {next, !tree_.is_at(next.place, erased(key))};
  }
  /// Takes over `entry`, and puts it before `next`.
  TFPP_ACCESSOR Iterator adopt(LeanTree::Place next, Entry* entry) {
    void* const owned = const_cast<void*>(static_cast<const void*>(entry));
    if constexpr (TFPP_IS(same, Entry, const Key)) {
      return {tree_.insert(next, erased(*entry), owned)};
    } else {
      return {tree_.insert(next, erased(entry->first), owned)};
    }
  }

 private:
  TFPP_ACCESSOR static LeanTree::Key erased(Sought key) noexcept {
    if constexpr (is_text) {
      return {key.data(), key.size()};
    } else {
      return {&key, 0};
    }
  }
  static bool less(const void* a, const void* b) {
    return *static_cast<const Key*>(a) < *static_cast<const Key*>(b);
  }
  static void destroy(void* entry) noexcept { delete static_cast<Entry*>(entry); }

  LeanTree tree_{is_text ? nullptr : &less, &destroy};
};

template <class Key>
class LeanSet : public LeanEntries<Key, const Key> {
 public:
  auto insert(LeanEntries<Key, const Key>::Sought key) {
    auto at = this->place_for(key);
    if (at.second) at.first = this->adopt(at.first.place, new Key(key));
    return at;
  }
  template <class Range>
  void insert_all(const Range& keys) {
    for (const auto& key : keys) insert(key);
  }
};

template <class Key, class Value>
struct LeanEntry {
  const Key first;
  Value second;
};

template <class Key, class Value>
class LeanMap : public LeanEntries<Key, LeanEntry<Key, Value>> {
  using Entry = LeanEntry<Key, Value>;
  using Sought = LeanEntries<Key, Entry>::Sought;

 public:
  /// Keeps the earlier value if the key has one.
  auto emplace(Sought key, Value value) {
    auto at = this->place_for(key);
    if (at.second)
      at.first = this->adopt(at.first.place, new Entry{Key(key), static_cast<Value&&>(value)});
    return at;
  }
  Value& operator[](Sought key) {
    const auto at = this->place_for(key);
    return (at.second ? this->adopt(at.first.place, new Entry{Key(key), {}}) : at.first)->second;
  }
  /// @pre The key has a value.
  [[nodiscard]] TFPP_ACCESSOR const Value& at(Sought key) const { return this->find(key)->second; }
};

template <class Key, class Value>
class LeanMultimap : public LeanEntries<Key, LeanEntry<Key, Value>> {
  using Entry = LeanEntry<Key, Value>;
  using Sought = LeanEntries<Key, Entry>::Sought;

 public:
  /// The entries with one key.
  struct Range {
    LeanEntries<Key, Entry>::Iterator first;
    LeanEntries<Key, Entry>::Iterator second;
  };
  [[nodiscard]] Range equal_range(Sought key) const {
    return {this->lower_bound(key), this->upper_bound(key)};
  }
  /// Adds an entry after those with the same key.
  void emplace(Sought key, Value value) {
    this->adopt(this->upper_bound(key).place, new Entry{Key(key), static_cast<Value&&>(value)});
  }
};

}  // namespace tfpp::detail
