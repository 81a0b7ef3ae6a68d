// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/features/rewrite/item_matching.hpp>
#include <tfpp/impl/features/rewrite/json_editor.hpp>
#include <tfpp/impl/features/rewrite/piece_writer.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Inserts new blocks into the text of a body. A block's keys are its type and labels. Each new
/// block goes next to the existing block with which it shares the most leading keys.
class BlockInsertion {
 public:
  using Id = JsonLayout::Id;

  /// @param after the body's current items; the unmatched items are new
  BlockInsertion(const JsonLayout& layout, JsonEditor& editor, const std::vector<ItemPlace>& before,
                 const std::vector<ChangedItem>& after)
      : layout_(layout), editor_(editor), before_(before), after_(after) {
    for (std::uint32_t j = 0; j < after.size(); ++j) {
      if (is_block(j) && is_kept(j)) note(first_, j, true);
    }
    for (std::uint32_t j = 0; j < after.size(); ++j) {
      if (is_block(j) && !is_kept(j)) groups_[group_of(j)].push_back(j);
    }
  }

  /// Advances past an existing item, which becomes a possible neighbor for later blocks.
  void pass(std::uint32_t j) {
    if (is_block(j)) note(last_, j, false);
  }

  /// Inserts a new block together with the rest of its group, and returns an empty string. If no
  /// existing block has its type, returns a JSON property for the caller to insert instead.
  std::string insert(std::uint32_t j) {
    const std::size_t common = common_keys(j);
    if (common == keys(j)) {
      insert_next_to({j}, find_neighbor(j, common));
      return {};
    }
    const std::vector<std::uint32_t> group = std::exchange(groups_[group_of(j)], {});
    if (group.empty()) return {};
    if (common == 0) return written(group, 0);
    insert_next_to(group, find_neighbor(j, common));
    return {};
  }

 private:
  using Paths = std::unordered_map<std::string, std::uint32_t>;

  struct Neighbor {
    /// Whether the neighbor comes after the new block.
    bool follows = false;
    std::uint32_t number = 0;
  };

  [[nodiscard]] BlockRef block(std::uint32_t j) const noexcept { return after_[j].item.as_block(); }
  [[nodiscard]] bool is_block(std::uint32_t j) const noexcept {
    return after_[j].item.tag() == Tag::block;
  }
  [[nodiscard]] bool is_kept(std::uint32_t j) const noexcept {
    return after_[j].match != unmatched;
  }
  [[nodiscard]] bool is_ordered(std::uint32_t j) const noexcept { return block(j).row().ordered; }
  [[nodiscard]] std::size_t labels(std::uint32_t j) const noexcept {
    return block(j).label_count();
  }
  /// Returns the number of keys that determine a block's position. Ordered blocks use only the
  /// type.
  [[nodiscard]] std::size_t keys(std::uint32_t j) const noexcept {
    return is_ordered(j) ? 1 : labels(j) + 1;
  }

  void note(Paths& paths, std::uint32_t j, bool keeps_first) const {
    for (std::size_t count = 1; count <= keys(j); ++count) {
      const auto [path, is_new] = paths.try_emplace(matching_key(block(j), count - 1), j);
      if (!is_new && !keeps_first) path->second = j;
    }
  }

  /// Returns the largest number of leading keys that a block shares with an existing block.
  [[nodiscard]] std::size_t common_keys(std::uint32_t j) const {
    std::size_t count = keys(j);
    while (count > 0 && !first_.contains(matching_key(block(j), count - 1))) --count;
    return count;
  }
  /// Returns a string that is the same for new blocks that must be written together.
  [[nodiscard]] std::string group_of(std::uint32_t j) const {
    const std::size_t common = common_keys(j);
    return matching_key(block(j), common < labels(j) ? common : labels(j));
  }

  [[nodiscard]] Neighbor find_neighbor(std::uint32_t j, std::size_t common) const {
    const std::string path = matching_key(block(j), common - 1);
    if (const auto last = last_.find(path); last != last_.end()) return {false, last->second};
    return {true, first_.at(path)};
  }

  [[nodiscard]] std::string written(const std::vector<std::uint32_t>& group,
                                    std::size_t level) const {
    PlainArray<BlockRef> blocks;
    for (const std::uint32_t j : group) blocks.push_back(block(j));
    // Make blocks with the same labels adjacent.
    if (!is_ordered(group.front())) {
      std::unordered_map<std::string_view, std::size_t> seen;
      for (std::size_t label = labels(group.front()); label > level; --label) {
        seen.clear();
        for (const BlockRef each : blocks) seen.try_emplace(each.label(label - 1), seen.size());
        sort(blocks, [&](BlockRef a, BlockRef b) {
          return seen.at(a.label(label - 1)) < seen.at(b.label(label - 1));
        });
      }
    }
    return PieceWriter::blocks(blocks.begin(), blocks.end(), level);
  }

  void insert_next_to(const std::vector<std::uint32_t>& group, const Neighbor& neighbor) {
    const std::uint32_t j = group.front();
    const Id body = before_[after_[neighbor.number].match].value;
    std::size_t level = 0;
    while (level <= labels(j) && has_same_key(j, neighbor.number, level)) ++level;
    // Nesting deeper than an earlier insertion here would put this block ahead of it.
    if (is_ordered(j)) {
      std::size_t& shallowest = levels_.try_emplace(neighbor.number, level).first->second;
      level = shallowest = (std::min)(shallowest, level);
    }
    if (level > labels(j)) return insert_elements(group, body, neighbor.follows);
    const Id member =
        member_of_block(layout_, body, static_cast<int>(labels(j)), static_cast<int>(level));
    const Id object = layout_.parent(member);
    const bool is_at_edge =
        (neighbor.follows ? layout_.previous(member) : layout_.next(member)) == JsonLayout::none;
    // Avoid duplicate keys, because other JSON parsers drop them.
    const bool repeats = is_ordered(j) && is_at_edge && has_member(object, j, level);
    const bool is_element = layout_.is_array(layout_.parent(object));
    std::string text = written(group, level);
    if (is_element && (repeats || editor_.is_alone(member))) {
      return insert_item(object, joined({"{", text, "}"}), neighbor.follows);
    }
    if (repeats) return editor_.pair_up(object, joined({"{", text, "}"}), neighbor.follows);
    insert_item(member, std::move(text), neighbor.follows);
  }

  /// Inserts blocks that have the same type and labels as the block whose body is `body`.
  void insert_elements(const std::vector<std::uint32_t>& group, Id body, bool is_before) {
    const Id parent = layout_.parent(body);
    const bool is_element = layout_.is_array(parent);
    // Follow the existing style if it wraps each labeled block in its own object.
    const bool is_single = !is_element && labels(group.front()) != 0 && editor_.is_alone(body) &&
                           layout_.is_array(layout_.parent(parent));
    for (const std::uint32_t j : group) {
      if (is_single) {
        insert_item(parent, joined({"{", written({j}, labels(j)), "}"}), is_before);
      } else if (is_element) {
        insert_item(body, PieceWriter::element(block(j)), is_before);
      } else {
        editor_.pair_up(body, PieceWriter::element(block(j)), is_before);
      }
    }
  }

  void insert_item(Id sibling, std::string text, bool is_before) {
    editor_.insert(layout_.parent(sibling), is_before ? layout_.previous(sibling) : sibling,
                   std::move(text));
  }

  [[nodiscard]] bool has_same_key(std::uint32_t a, std::uint32_t b, std::size_t level) const {
    return key_of_block(block(a), level).text() == key_of_block(block(b), level).text();
  }
  [[nodiscard]] bool has_member(Id object, std::uint32_t j, std::size_t level) const {
    const std::string_view name = key_of_block(block(j), level).text();
    for (Id member = layout_.first(object); member != JsonLayout::none;
         member = layout_.next(member)) {
      if (layout_.is_named(member, name)) return true;
    }
    return false;
  }

  const JsonLayout& layout_;
  JsonEditor& editor_;
  const std::vector<ItemPlace>& before_;
  const std::vector<ChangedItem>& after_;
  /// For each prefix of keys, the first existing block and the most recently passed block.
  Paths first_{};
  Paths last_{};
  std::unordered_map<std::string, std::vector<std::uint32_t>> groups_{};
  /// For each neighbor, the shallowest level at which an ordered block was inserted next to it.
  std::unordered_map<std::uint32_t, std::size_t> levels_{};
};

}  // namespace tfpp::detail
