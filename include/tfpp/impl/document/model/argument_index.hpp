// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/opaque.hpp>
#include <tfpp/impl/document/tape/offset_index.hpp>
#include <tfpp/impl/document/tape/tape.hpp>

#include <cstddef>
#include <cstdint>

namespace tfpp::detail {

/// Returns the argument called `name`, or a null cursor. Compares the stored hashes first.
inline ArgumentRef find_argument(Items items, const text::KeyText& name) noexcept {
  for (const ArgumentRef argument : items.arguments())
    if (argument.name_hash() == (name.hash() & 0xFFU) && argument.name() == name.view())
      return argument;
  return {};
}

/// Maps the argument names of a body to tape offsets. Lookups take constant time on average.
class ArgumentIndex {
 public:
  // With a member initializer, g++ clears the whole body with `rep stos`, which is slow to start.
  ArgumentIndex() noexcept {
    for (std::uint64_t& bits : seen_) bits = 0;
  }

  /// Returns false if no argument is called `name`, which is the common case. May give false
  /// positives.
  [[nodiscard]] bool may_hold(const text::KeyText& name) const noexcept {
    const std::uint32_t bit = name.hash() % filter_bits;
    return (seen_[bit / 64] >> (bit % 64) & 1U) != 0;
  }

  /// Returns the argument called `name`, or a null cursor. The body starts at offset `items`.
  [[nodiscard]] TFPP_NOINLINE ArgumentRef find(const Tape& tape, std::size_t items,
                                               const text::KeyText& name) const {
    if (count_ <= linear_search_limit) return find_argument(tape.items(items), name);
    const std::uint32_t number = number_of(tape, name);
    return number == OffsetIndex::none ? ArgumentRef()
                                       : tape.cursor<ArgumentRef>(table()->offsets[number]);
  }

  /// Returns the offset of an argument shortly before the one called `name`, or else `items`.
  [[nodiscard]] std::size_t offset_before(const Tape& tape, std::size_t items,
                                          std::string_view name) const {
    const std::uint32_t number = number_of(tape, text::KeyText::from_text(name));
    return number == OffsetIndex::none || number == 0 ? items : table()->offsets[number - 1];
  }

  /// Returns false if all names are known to be distinct.
  [[nodiscard]] bool may_have_namesakes() const noexcept {
    return (table_.empty() ? 0 : table()->index.size()) != count_;
  }

  /// Records the argument at offset `at`. Arguments must be recorded in tape order.
  void add(const Tape& tape, std::size_t items, const text::KeyText& name, std::size_t at) {
    see(name.hash());
    ++count_;
    if (count_ == linear_search_limit + 1) {
      rebuild(tape, items, at);
    } else if (count_ > linear_search_limit) {
      insert(tape, name, at);
    }
  }

  /// Returns whether `name` is certain to be new, and `add_new` is enough to record it.
  [[nodiscard]] bool is_new(const text::KeyText& name) const noexcept {
    return !may_hold(name) && !may_be_block(name) && count_ < linear_search_limit;
  }
  void add_new(const text::KeyText& name) noexcept {
    see(name.hash());
    ++count_;
  }

  /// Records the type of a nested block.
  void note_block(std::uint32_t hash_of_type) noexcept {
    blocks_ |= std::uint64_t{1} << (hash_of_type & 63U);
  }
  /// Returns false if no nested block has the type `name`. May give false positives.
  [[nodiscard]] bool may_be_block(const text::KeyText& name) const noexcept {
    return (blocks_ >> (name.hash() & 63U) & 1U) != 0;
  }

  /// Empties an index that was moved from. Its filters may keep their false positives.
  void restart() noexcept { count_ = 0; }

  /// Records that an argument is about to be removed.
  void remove() noexcept { --count_; }

  /// Reindexes the arguments up to and including offset `last`. Call this after items have moved.
  void rebuild(const Tape& tape, std::size_t items, std::size_t last = SIZE_MAX) {
    if (!table_.empty()) {
      table_.ensure<Table>().index.clear();
      table_.ensure<Table>().offsets.clear();
    }
    if (count_ <= linear_search_limit) return;
    for (const ArgumentRef argument : tape.items(items).arguments()) {
      const std::size_t at = tape.offset_of(argument);
      if (at <= last) insert(tape, text::KeyText::from_text(argument.name()), at);
    }
  }

  /// Records that the items from the offset `end` on have moved by `distance`, modulo 2^32. The
  /// last argument before them is now at the offset `argument`.
  void shift(std::size_t end, std::uint32_t distance, std::size_t argument) noexcept {
    if (table_.empty()) return;
    PlainArray<std::uint32_t>& offsets = table_.ensure<Table>().offsets;
    std::uint32_t* const first = offsets.begin();
    std::uint32_t* next = offsets.end();
    if (first == next) return;
    while (*--next >= end) *next += distance;
    *next = static_cast<std::uint32_t>(argument);
  }

 private:
  /// For a large body: the number of the first argument of each name, and the offsets by number.
  struct Table {
    OffsetIndex index{};
    PlainArray<std::uint32_t> offsets{};
  };

  [[nodiscard]] const Table* table() const noexcept { return table_.get<Table>(); }

  [[nodiscard]] std::uint32_t number_of(const Tape& tape, const text::KeyText& name) const {
    if (table_.empty()) return OffsetIndex::none;
    return table()->index.find(name.hash(), [&](std::uint32_t number) {
      return tape.cursor<ArgumentRef>(table()->offsets[number]).name() == name.view();
    });
  }

  void insert(const Tape& tape, const text::KeyText& name, std::size_t at) {
    auto& own = table_.ensure<Table>();
    own.index.find_or_insert(name.hash(), node_size(own.offsets.size()), [&](std::uint32_t number) {
      return tape.cursor<ArgumentRef>(own.offsets[number]).name() == name.view();
    });
    own.offsets.push_back(node_size(at));
  }

  /// Bodies with more arguments than this get a hash table.
  static constexpr std::uint32_t linear_search_limit = 48;
  /// Each false positive of the filter costs a linear search.
  static constexpr std::uint32_t filter_bits = 512;

  void see(std::uint32_t hash) noexcept {
    const std::uint32_t bit = hash % filter_bits;
    seen_[bit / 64] |= std::uint64_t{1} << (bit % 64);
  }

  /// A filter with one bit set per argument name, selected by its hash.
  std::uint64_t seen_[filter_bits / 64];
  /// The same kind of filter for nested block types.
  std::uint64_t blocks_ = 0;
  std::uint32_t count_ = 0;
  /// The `Table` is behind a pointer, because a chain on a temporary moves its body at each setter.
  Opaque table_{};
};

}  // namespace tfpp::detail
