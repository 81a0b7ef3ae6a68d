// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/document/model/block_notes.hpp>
#include <tfpp/impl/document/view/block_finder.hpp>

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Returns what an item of a `terraform` or `locals` block configures. All ways to store the state
/// are one setting.
inline std::string setting_of(ItemRef item) {
  const BlockRef block = item.as_block();
  if (!block) return std::string(item.name());
  if (grammar::has_word("backend cloud state_store", block.type())) return "backend";
  return describe_block(block);
}

/// Shows an edit all `terraform` or `locals` blocks of a document as one, and splits the result.
///
///     terraform { required_version = ">= 1.5" }    gets new settings and comments too
///     terraform { backend "local" {} }             gets whatever becomes of the backend
///
/// A setting belongs to the first block that has it. A repeat in a later block is left alone.
class SpreadSettings {
 public:
  SpreadSettings(const Document& document, const NamedObjects& objects) {
    for (const auto& [entry, block, local] : objects) {
      const std::size_t known = owners_.size();
      for (const ItemRef item : block.items())
        if (!item.as_comment()) owners_.emplace(setting_of(item), size());
      if (size() != 0 && owners_.size() == known) continue;
      blocks_.push_back(BodyStore::copy_of(block));
      serials_.push_back(tree_of(document).entry(entry).serial);
    }
  }

  /// Returns the number of blocks that take part.
  [[nodiscard]] std::size_t size() const noexcept { return blocks_.size(); }
  [[nodiscard]] std::size_t serial(std::size_t index) const { return serials_[index]; }

  /// Returns the first block, followed by the settings of the others. It has a note, by which
  /// `shares_of` distinguishes it from a block that the callback has assigned instead.
  [[nodiscard]] BodyStore combined() const {
    Tape items;
    for (std::size_t index = 0; index < size(); ++index) append_owned(items, blocks_[index], index);
    return with_note(blocks_[0].with_items(items.items()), combined_note, mark_);
  }

  /// Returns the blocks with their shares of `edited`, a changed copy of `combined()`.
  [[nodiscard]] std::vector<BodyStore> shares_of(const BodyStore& edited) const {
    Tape items;
    append_owned(items, edited, 0);
    std::vector<BodyStore> out{with_note(edited.with_items(items.items()), combined_note, {})};
    Settings settings;
    for (Items rest = edited.items(); !rest.empty();) {
      const CommentedItem next = take_item(rest);
      if (!next.item.as_comment()) settings[setting_of(next.item)].push_back(next.items);
    }
    for (std::size_t index = 1; index < size(); ++index)
      out.push_back(later_share(edited, settings, index));
    return out;
  }

 private:
  static constexpr std::string_view combined_note = "combined";

  /// The items of a block for each setting.
  using Settings = std::map<std::string, std::vector<Items>>;

  [[nodiscard]] BodyStore later_share(const BodyStore& edited, const Settings& settings,
                                      std::size_t index) const {
    // A block that the callback assigns replaces only the first block. The others keep the settings
    // that it lacks, such as their backend.
    const bool is_assigned = note_of(edited.node(), combined_note) != mark_;
    Tape items;
    std::set<std::string> replaced;
    for (Items rest = blocks_[index].items(); !rest.empty();) {
      const CommentedItem old = take_item(rest);
      const auto now = settings.find(setting_of(old.item));
      if (owner_of(old.item) != index || (is_assigned && now == settings.end())) {
        items.append(old.items);
      } else if (now == settings.end() || !replaced.insert(now->first).second) {
        continue;
      } else if (is_assigned && is_block_of(old.item, grammar::required_providers_block.name)) {
        append_joined(items, old.item.as_block(), edited.items().block(old.item.name()));
      } else {
        for (const Items one : now->second) items.append(one);
      }
    }
    return blocks_[index].with_items(items.items());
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

  /// Appends the `required_providers` block `old` with the providers of `added`.
  static void append_joined(Tape& out, BlockRef old, BlockRef added) {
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

  std::string mark_ = new_mark();
  std::vector<BodyStore> blocks_{};
  std::vector<std::size_t> serials_{};
  /// The index of the block for each setting.
  std::map<std::string, std::size_t> owners_{};
};

}  // namespace tfpp::detail
