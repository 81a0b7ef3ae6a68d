// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/document/model/block_notes.hpp>

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Shows an edit all `terraform` blocks of a document as one, and splits the result again.
///
///     terraform { required_version = ">= 1.5" }    gets new settings and comments too
///     terraform { backend "local" {} }             gets whatever becomes of the backend
///
/// A setting belongs to the first block that has it. A repeat in a later block is left alone.
class SpreadSettings {
 public:
  /// @param first the entry of the first `terraform` block
  SpreadSettings(const Document& document, std::uint32_t first) {
    const BlockTree& tree = tree_of(document);
    for (std::uint32_t entry = first; entry != BlockTree::none; entry = tree.entry(entry).next) {
      const BlockRef block = block_of(document, entry);
      const std::size_t known = owners_.size();
      for (const ItemRef item : block.items())
        if (!item.as_comment()) owners_.emplace(setting_of(item), size());
      if (entry != first && owners_.size() == known) continue;
      blocks_.push_back(BodyStore::copy_of(block));
      serials_.push_back(tree.entry(entry).serial);
    }
  }

  /// Returns the number of blocks that take part.
  [[nodiscard]] std::size_t size() const noexcept { return blocks_.size(); }
  [[nodiscard]] std::size_t serial(std::size_t index) const { return serials_[index]; }

  /// Returns the first block, followed by the settings of the others. It has a note, by which
  /// `share_of` distinguishes it from a block that the callback has assigned instead.
  [[nodiscard]] BodyStore combined() const {
    Tape items;
    for (std::size_t index = 0; index < size(); ++index) append_owned(items, blocks_[index], index);
    return with_note(blocks_[0].with_items(items.items()), combined_note, mark_);
  }

  /// Returns the block at `index` with its share of `edited`, a changed copy of `combined()`.
  [[nodiscard]] BodyStore share_of(const BodyStore& edited, std::size_t index) const {
    Tape items;
    if (index == 0) {
      // The caller reports a block that was moved from.
      if (!edited.is_block()) return edited;
      append_owned(items, edited, 0);
      return with_note(edited.with_items(items.items()), combined_note, {});
    }
    // A block that the callback assigns replaces only the first block. The others keep the settings
    // that it lacks, such as their backend.
    const bool is_assigned = !edited.is_block() || note_of(edited.node(), combined_note) != mark_;
    std::set<std::string> replaced;
    for (Items rest = blocks_[index].items(); !rest.empty();) {
      const CommentedItem old = take_item(rest);
      const std::string setting = setting_of(old.item);
      if (owner_of(old.item) != index) {
        items.append(old.items);
        continue;
      }
      if (replaced.contains(setting)) continue;
      if (is_assigned && is_block_of(old.item, grammar::required_providers_block.name)) {
        append_joined(items, old.item.as_block(), edited.items().block(old.item.name()));
      } else if (append_setting(items, edited, setting)) {
        replaced.insert(setting);
      } else if (is_assigned) {
        items.append(old.items);
      }
    }
    return blocks_[index].with_items(items.items());
  }

 private:
  static constexpr std::string_view combined_note = "combined";

  /// Returns what `item` configures. All ways to store the state are one setting.
  static std::string setting_of(ItemRef item) {
    const BlockRef block = item.as_block();
    if (!block) return std::string(item.name());
    if (grammar::has_word("backend cloud state_store", block.type())) return "backend";
    return describe_block(block);
  }

  [[nodiscard]] std::size_t owner_of(ItemRef item) const {
    const auto found = owners_.find(setting_of(item));
    return found == owners_.end() ? 0 : found->second;
  }

  /// Returns a number that no other edit has. A program may keep the block of an earlier edit.
  static std::string new_mark() {
    static std::atomic<std::size_t> count = 0;
    return std::to_string(++count);
  }

  /// Appends the `required_providers` block `old` with the providers of `added`, which may be null.
  static void append_joined(Tape& out, BlockRef old, BlockRef added) {
    if (!added) return out.append(old);
    TapeBuilder builder(out);
    const std::size_t at = builder.open_like(old);
    for (Items rest = old.items(); !rest.empty();) {
      const CommentedItem next = take_item(rest);
      if (!next.item.as_argument() || !added.items().argument(next.item.name()))
        out.append(next.items);
    }
    out.append(added.items());
    builder.close_block(at);
  }

  void append_owned(Tape& out, const BodyStore& block, std::size_t owner) const {
    for (Items rest = block.items(); !rest.empty();) {
      const CommentedItem next = take_item(rest);
      if (owner_of(next.item) == owner) out.append(next.items);
    }
  }

  /// Appends the items of `block` for `setting`, and returns whether there are any.
  static bool append_setting(Tape& out, const BodyStore& block, const std::string& setting) {
    const std::size_t before = out.size();
    for (Items rest = block.items(); !rest.empty();) {
      const CommentedItem next = take_item(rest);
      if (setting_of(next.item) == setting) out.append(next.items);
    }
    return out.size() != before;
  }

  std::string mark_ = new_mark();
  std::vector<BodyStore> blocks_{};
  std::vector<std::size_t> serials_{};
  /// The index of the block for each setting.
  std::map<std::string, std::size_t> owners_{};
};

}  // namespace tfpp::detail
