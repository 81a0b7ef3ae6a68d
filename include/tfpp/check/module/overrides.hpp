// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check/module/module.hpp>
#include <tfpp/grammar/override_rules.hpp>

#include <string>
#include <string_view>
#include <unordered_map>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Records which items a module's override files replace. An item is identified by its block and
/// its argument name, nested block type or dynamic block label.
class Overrides {
 public:
  /// Linear in the size of the override files.
  explicit Overrides(const CheckedModule& module) {
    for (const CheckedFile& file : module.files()) {
      if (!file.is_override) continue;
      for (const BlockView& block : file.document->blocks()) {
        last_[key(block, "")] = block.node();
        blocks_[block.address()].push_back(block);
        add(block, block);
        for (const ArgumentView& argument : block.arguments())
          values_.insert_or_assign(key(block, argument.name), argument.value);
      }
    }
  }

  /// Returns whether a later file replaces this item. Constant time on average.
  [[nodiscard]] bool replace(const BlockView& block, std::string_view item) const {
    const char* last = find(block, item);
    return last != nullptr && last != block.node();
  }
  /// Returns whether a later file replaces this nested block. `lifecycle` and `_` blocks are merged
  /// item by item instead.
  [[nodiscard]] bool replace(const BlockView& block, const BlockView& nested) const {
    return !last_.empty() && !is_merged(nested.row()) && replace(block, name_of(nested));
  }
  /// Returns whether a later file replaces this value.
  [[nodiscard]] bool replace(const ValuePosition& position) const {
    if (last_.empty()) return false;
    for (const BlockView& nested : position.nested) {
      if (!is_merged(nested.row())) return replace(position.block, name_of(nested));
    }
    const std::string_view name = position.value.place().name;
    return grammar::argument_override(position.block.row(), name).effect !=
               grammar::OverrideEffect::rejected &&
           replace(position.block, name);
  }
  /// Returns whether any override file changes the block.
  [[nodiscard]] bool touch(const BlockView& block) const {
    return !last_.empty() && find(block, "") != nullptr;
  }
  /// Returns `block` followed by the other blocks that override it, in order.
  [[nodiscard]] std::vector<BlockView> with_overrides(const BlockView& block) const {
    std::vector<BlockView> out = {block};
    if (!touch(block)) return out;
    for (const BlockView& other : blocks_.at(block.address()))
      if (other.node() != block.node()) out.push_back(other);
    return out;
  }

  /// Returns whether this is the last override of its base block.
  [[nodiscard]] bool is_last(const BlockView& block) const {
    return find(block, "") == block.node();
  }
  /// Returns the effective value of an argument, from whichever file sets it last.
  [[nodiscard]] ValueReader get(const BlockView& block, std::string_view argument) const {
    if (find(block, argument) == nullptr) return block.get(argument);
    const auto found = values_.find(key(block, argument));
    return found == values_.end() ? ValueReader() : found->second;
  }
  /// Like the above, for an argument that `block` sets. Constant time on average.
  [[nodiscard]] ValueReader get(const BlockView& block, const ArgumentView& argument) const {
    return replace(block, argument.name) ? get(block, argument.name) : argument.value;
  }
  /// Returns whether nested blocks of this type are merged rather than replaced.
  static bool is_merged(const grammar::BlockType& row) noexcept {
    return grammar::nested_block_override(row) == grammar::OverrideEffect::merges;
  }

 private:
  static std::string key(const BlockView& block, std::string_view item) {
    return joined({block.address(), " ", item});
  }
  static std::string_view name_of(const BlockView& nested) noexcept {
    return &nested.row() == &grammar::dynamic_block ? nested.label(0) : nested.type();
  }
  [[nodiscard]] const char* find(const BlockView& block, std::string_view item) const {
    if (last_.empty()) return nullptr;
    const auto found = last_.find(key(block, item));
    return found == last_.end() ? nullptr : found->second;
  }
  void add(const BlockView& block, const BlockView& body) {
    body.for_each_item([&](const char* item) {
      const Tag tag = read_node(item).tag;
      if (tag == Tag::argument) last_[key(block, text_of(item))] = block.node();
      if (tag != Tag::block) return;
      const BlockView nested(item);
      if (is_merged(nested.row())) {
        add(block, nested);
      } else if (grammar::nested_block_override(nested.row()) !=
                 grammar::OverrideEffect::rejected) {
        last_[key(block, name_of(nested))] = block.node();
      }
    });
  }

  std::unordered_map<std::string, const char*> last_{};
  std::unordered_map<std::string, std::vector<BlockView>> blocks_{};
  /// The last value of each argument of a top-level block.
  std::unordered_map<std::string, ValueReader> values_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
