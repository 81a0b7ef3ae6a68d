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

/// What the override files of a module put in the place of what its other files say, found by block
/// and item: the name of an argument, the type of a nested block, the label of a dynamic one.
class Overrides {
 public:
  /// Linear in the override files.
  explicit Overrides(const CheckedModule& module) {
    for (const CheckedFile& file : module.files()) {
      if (!file.is_override) continue;
      for (const BlockView& block : file.document->blocks()) {
        last_[key(block, "")] = block.node();
        add(block, block);
      }
    }
  }

  /// Whether an item of a block has no effect, since a later file has it too. Constant time on
  /// average.
  [[nodiscard]] bool replace(const BlockView& block, std::string_view item) const {
    const char* last = find(block, item);
    return last != nullptr && last != block.node();
  }
  /// Whether a nested block has no effect. What stands in lifecycle and `_` counts one by one.
  [[nodiscard]] bool replace(const BlockView& block, const BlockView& nested) const {
    return !last_.empty() && !is_merged(nested.row()) && replace(block, name_of(nested));
  }
  /// Whether a value has no effect.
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
  /// Whether any override file has items of the block.
  [[nodiscard]] bool touch(const BlockView& block) const {
    return !last_.empty() && find(block, "") != nullptr;
  }
  /// Whether a block is the last that overrides another.
  [[nodiscard]] bool is_last(const BlockView& block) const {
    return find(block, "") == block.node();
  }
  /// The argument that counts, wherever it stands.
  [[nodiscard]] ValueReader get(const BlockView& block, std::string_view argument) const {
    const char* last = find(block, argument);
    return last == nullptr ? block.get(argument) : BlockView(last).get(argument);
  }
  /// Whether the items of a nested block are merged with those of the other files.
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
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
