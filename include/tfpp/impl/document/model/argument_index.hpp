// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/document/tape/offset_index.hpp>
#include <tfpp/impl/document/tape/tape.hpp>

#include <cstddef>
#include <cstdint>

namespace tfpp {
inline namespace v1 {
namespace detail {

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
    const std::uint32_t at = index_.find(name.hash(), [&](std::uint32_t offset) {
      return tape.cursor<ArgumentRef>(offset).name() == name.view();
    });
    return at == OffsetIndex::none ? ArgumentRef() : tape.cursor<ArgumentRef>(at);
  }

  /// Records the argument at offset `at`. Arguments must be recorded in tape order.
  void add(const Tape& tape, std::size_t items, const text::KeyText& name, std::size_t at) {
    see(name.hash());
    ++count_;
    if (count_ == linear_search_limit + 1) {
      rebuild(tape, items, at);
    } else if (count_ > linear_search_limit) {
      index_.insert(name.hash(), node_size(at));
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

  /// Records that an argument is about to be removed.
  void remove() noexcept { --count_; }

  /// Reindexes the arguments up to and including offset `last`. Call this after items have moved.
  void rebuild(const Tape& tape, std::size_t items, std::size_t last = SIZE_MAX) {
    index_.clear();
    if (count_ <= linear_search_limit) return;
    for (const ArgumentRef argument : tape.items(items).arguments()) {
      const std::size_t at = tape.offset_of(argument);
      if (at <= last) index_.insert(text::hash(argument.name()), node_size(at));
    }
  }

 private:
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
  OffsetIndex index_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
