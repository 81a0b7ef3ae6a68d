// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/module.hpp>
#include <tfpp/impl/language/grammar/override_rules.hpp>

#include <string>
#include <string_view>
#include <unordered_map>

namespace tfpp::detail {

/// Records which items a module's override files replace. An item is identified by its block and
/// its argument name, nested block type or dynamic block label.
class Overrides {
 public:
  /// Linear in the size of the override files.
  explicit Overrides(const CheckedModule& module);

  /// Returns whether a later file replaces this item. Constant time on average.
  [[nodiscard]] bool replace(const BlockView& block, std::string_view item) const;
  /// Returns whether a later file replaces this nested block. `lifecycle` and `_` blocks are merged
  /// item by item instead.
  [[nodiscard]] bool replace(const BlockView& block, const BlockView& nested) const {
    return !last_.empty() && !is_merged(nested.row()) && replace(block, name_of(nested));
  }
  /// Returns whether a later file replaces this value.
  [[nodiscard]] bool replace(const ValuePosition& position) const;
  /// Returns whether any override file changes the block.
  [[nodiscard]] bool touch(const BlockView& block) const {
    return !last_.empty() && find(block, "");
  }
  /// Returns `block` followed by the other blocks that override it, in order.
  [[nodiscard]] std::vector<BlockView> with_overrides(const BlockView& block) const;

  /// Returns whether this is the last override of its base block.
  [[nodiscard]] bool is_last(const BlockView& block) const {
    return find(block, "") == node_of(block);
  }
  /// Returns the effective value of an argument, from whichever file sets it last.
  [[nodiscard]] ValueReader get(const BlockView& block, std::string_view argument) const;
  /// Like the above, for an argument that `block` sets. Constant time on average.
  [[nodiscard]] ValueReader get(const BlockView& block, const ArgumentView& argument) const {
    return replace(block, argument.name) ? get(block, argument.name) : argument.value;
  }
  /// Returns whether nested blocks of this type are merged rather than replaced.
  static bool is_merged(const grammar::BlockType& row) noexcept {
    return nested_block_override(row) == OverrideEffect::merges;
  }

 private:
  static std::string key(const BlockView& block, std::string_view item);
  static std::string_view name_of(const BlockView& nested) noexcept {
    return nested.row() == grammar::dynamic_block ? nested.label(0) : nested.type();
  }
  [[nodiscard]] NodeRef find(const BlockView& block, std::string_view item) const;
  void add(const BlockView& block, const BlockView& body);

  std::unordered_map<std::string, NodeRef> last_{};
  std::unordered_map<std::string, std::vector<BlockView>> blocks_{};
  /// The last value of each argument of a top-level block.
  std::unordered_map<std::string, ValueReader> values_{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/check/module/overrides.ipp>
#endif
