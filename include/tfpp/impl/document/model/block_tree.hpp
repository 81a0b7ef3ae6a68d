// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/document/tape/offset_index.hpp>
#include <tfpp/impl/document/tape/tape.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp::detail {

/// Groups blocks the way the JSON syntax does: by type, then by each label, in order of first
/// appearance.
///
/// The tree stores offsets, so callers pass the tape as `base`. Insertion and lookup
/// take constant time on average.
class BlockTree {
 public:
  static constexpr std::uint32_t none = UINT32_MAX;

  /// The blocks that share a type and some labels, or a comment between such groups.
  struct Group {
    /// The offset of the type or label, or of a comment between blocks.
    std::size_t key = 0;
    std::uint32_t hash = 0;
    std::uint32_t parent = none;
    std::uint32_t first_child = none;
    std::uint32_t last_child = none;
    std::uint32_t next_sibling = none;
    std::uint32_t children = 0;
    /// The blocks whose last key is this group. Blocks of ordered types are attached to their type.
    std::uint32_t first_entry = none;
    std::uint32_t last_entry = none;
    bool is_comment = false;
    /// For a comment, the number of blocks that precede it.
    std::uint32_t blocks_before = 0;
  };

  struct Entry {
    std::size_t block = 0;
    std::uint32_t next = none;
    /// The source token that opens the body (see `TokenIndex`), or `none` if the block was not
    /// loaded.
    std::uint32_t origin = none;
    /// Identifies the block even after it is renamed or others are erased. Later blocks have higher
    /// numbers.
    std::size_t serial = 0;
  };

  [[nodiscard]] const Group& root() const noexcept { return group(0); }
  [[nodiscard]] const Group& group(std::uint32_t id) const noexcept {
    static constexpr Group nothing{};
    return groups_.empty() ? nothing : groups_[id];
  }
  [[nodiscard]] const Entry& entry(std::uint32_t id) const noexcept { return entries_[id]; }
  [[nodiscard]] const PlainArray<Entry>& entries() const noexcept { return entries_; }

  /// Returns the entry of the first block with the same type and labels as `block`, or `none`.
  [[nodiscard]] std::uint32_t find_equal(TapeOrigin base, BlockRef block) const {
    std::uint32_t at = find_child(base, 0, block.type());
    if (!block.row().ordered) {
      for (const ValueRef label : block.labels())
        if (at != none) at = find_child(base, at, label.text());
    }
    return at == none ? none : group(at).first_entry;
  }

  /// Adds a block and returns `none`. If `unique` is set and a block with the same type and labels
  /// exists, returns the entry of that block instead.
  std::uint32_t add(TapeOrigin base, BlockRef block, bool unique = false,
                    std::uint32_t origin = none) {
    if (groups_.empty()) start();
    std::uint32_t at = 0;
    std::uint32_t* recent = recent_;
    ValueRef key = block.type_node();
    for (const ValueRef label : block.row().ordered ? NodeRange<ValueRef>() : block.labels()) {
      // Blocks of one type are usually added consecutively, so try the previous path first.
      const std::string_view text = key.text();
      if (groups_[*recent].parent != at ||
          !text::same_name(base.cursor<ValueRef>(groups_[*recent].key).text(), text))
        *recent = find_or_add_child(base, at, key, text);
      at = *recent++;
      key = label;
    }
    at = find_or_add_child(base, at, key, key.text());
    Group& leaf = groups_[at];
    if (unique && leaf.first_entry != none) return leaf.first_entry;
    const auto id = static_cast<std::uint32_t>(entries_.size());
    entries_.push_back({base.offset_of(block), none, origin, next_serial_++});
    if (leaf.first_entry == none) {
      leaf.first_entry = id;
    } else {
      entries_[leaf.last_entry].next = id;
    }
    leaf.last_entry = id;
    return none;
  }

  /// Points `entry` at a new offset. The block there must have the same type and labels.
  void move_block(std::uint32_t entry, std::size_t block) noexcept {
    entries_[entry].block = block;
  }

  /// Makes this tree the successor of `old`, whose blocks had the entries `kept`.
  void take_serials(const BlockTree& old, const PlainArray<Entry>& kept) noexcept {
    for (std::size_t i = 0; i < kept.size(); ++i) entries_[i].serial = kept[i].serial;
    next_serial_ = old.next_serial_;
  }

  /// Adds a comment between the groups of blocks.
  void add_comment(TapeOrigin base, CommentRef comment) {
    if (groups_.empty()) start();
    // Equal hashes would make the index quadratic in the number of comments.
    const std::uint32_t hash = static_cast<std::uint32_t>(groups_.size()) * 0x9E3779B1U;
    const std::uint32_t id = add_child(0, hash, base.offset_of(comment));
    groups_[id].is_comment = true;
    groups_[id].blocks_before = static_cast<std::uint32_t>(entries_.size());
  }

  /// Calls `comment(offset)` and `block(entry)` for the comments and blocks, in order of insertion.
  template <class OnComment, class OnBlock>
  void for_each(const OnComment& comment, const OnBlock& block) const {
    std::uint32_t entry = 0;
    for (std::uint32_t id = root().first_child; id != none; id = groups_[id].next_sibling) {
      if (!groups_[id].is_comment) continue;
      while (entry < groups_[id].blocks_before) block(entry++);
      comment(groups_[id].key);
    }
    while (entry < entries_.size()) block(entry++);
  }

  /// Returns the child of `parent` with the key `text`, or `none`.
  [[nodiscard]] std::uint32_t find_child(TapeOrigin base, std::uint32_t parent,
                                         std::string_view text) const {
    return groups_.empty() ? none : find_child(base, parent, text::hash(text), text);
  }

 private:
  [[nodiscard]] std::uint32_t find_child(TapeOrigin base, std::uint32_t parent, std::uint32_t hash,
                                         std::string_view text) const {
    if (groups_[parent].children > linear_search_limit) {
      return index_.find(mix(parent, hash), [&](std::uint32_t id) {
        return groups_[id].parent == parent && matches(base, id, hash, text);
      });
    }
    for (std::uint32_t id = groups_[parent].first_child; id != none;
         id = groups_[id].next_sibling) {
      if (matches(base, id, hash, text)) return id;
    }
    return none;
  }

  /// Creates the root and clears any state left over from a move.
  void start() {
    groups_.push_back({});
    entries_.clear();
    index_.clear();
    for (std::uint32_t& id : recent_) id = 0;
  }

  /// Groups with more children than this use the hash index.
  static constexpr std::uint32_t linear_search_limit = 8;

  TFPP_ALWAYS_INLINE std::uint32_t find_or_add_child(TapeOrigin base, std::uint32_t parent,
                                                     ValueRef key, std::string_view text) {
    const std::uint32_t hash = text::hash(text);
    const auto offset = base.offset_of(key);
    if (groups_[parent].children > linear_search_limit) {
      const std::uint32_t child = index_.find_or_insert(
          mix(parent, hash), static_cast<std::uint32_t>(groups_.size()), [&](std::uint32_t id) {
            return groups_[id].parent == parent && matches(base, id, hash, text);
          });
      return child != none ? child : append_child(parent, hash, offset);
    }
    const std::uint32_t child = find_child(base, parent, hash, text);
    return child != none ? child : add_child(parent, hash, offset);
  }

  [[nodiscard]] bool matches(TapeOrigin base, std::uint32_t id, std::uint32_t hash,
                             std::string_view text) const noexcept {
    const Group& group = groups_[id];
    return group.hash == hash && !group.is_comment &&
           text::same_name(base.cursor<ValueRef>(group.key).text(), text);
  }

  static std::uint32_t mix(std::uint32_t parent, std::uint32_t hash) noexcept {
    return hash ^ (parent * 0x85EBCA6BU);
  }

  /// Links a new child to `parent`. The caller is responsible for updating the hash index.
  std::uint32_t append_child(std::uint32_t parent, std::uint32_t hash, std::size_t key) {
    const auto id = static_cast<std::uint32_t>(groups_.size());
    groups_.push_back({.key = key, .hash = hash, .parent = parent});
    Group& group = groups_[parent];
    if (group.first_child == none) {
      group.first_child = id;
    } else {
      groups_[group.last_child].next_sibling = id;
    }
    group.last_child = id;
    ++group.children;
    return id;
  }

  std::uint32_t add_child(std::uint32_t parent, std::uint32_t hash, std::size_t key) {
    const std::uint32_t id = append_child(parent, hash, key);
    const Group& group = groups_[parent];
    if (group.children == linear_search_limit + 1) {
      for (std::uint32_t child = group.first_child; child != none;
           child = groups_[child].next_sibling) {
        index_.insert(mix(parent, groups_[child].hash), child);
      }
    } else if (group.children > linear_search_limit) {
      index_.insert(mix(parent, hash), id);
    }
    return id;
  }

  PlainArray<Group> groups_{};
  /// The path to the most recently added block.
  std::uint32_t recent_[1 + max_labels] = {};
  PlainArray<Entry> entries_{};
  std::size_t next_serial_ = 0;
  OffsetIndex index_{};
};

}  // namespace tfpp::detail
