// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/check/module/overrides.hpp>

#include <vector>

namespace tfpp::detail {

TFPP_INLINE Overrides::Overrides(const CheckedModule& module) {
  for (const CheckedFile& file : module.files()) {
    if (!file.is_override) continue;
    for (const BlockView& block : file.document->blocks()) {
      last_[key(block, "")] = node_of(block);
      blocks_[block.address()].push_back(block);
      add(block, block);
      for (const ArgumentView& argument : block.arguments())
        values_.insert_or_assign(key(block, argument.name), argument.value);
    }
  }
}

TFPP_INLINE bool Overrides::replace(const BlockView& block, std::string_view item) const {
  const NodeRef last = find(block, item);
  return last && last != node_of(block);
}

TFPP_INLINE bool Overrides::replace(const ValuePosition& position) const {
  if (last_.empty()) return false;
  for (const BlockView& nested : position.nested) {
    if (!is_merged(nested.row())) return replace(position.block, name_of(nested));
  }
  const std::string_view name = place_of(position.value).name;
  return argument_override(position.block.row(), name).effect != OverrideEffect::rejected &&
         replace(position.block, name);
}

TFPP_INLINE std::vector<BlockView> Overrides::with_overrides(const BlockView& block) const {
  std::vector<BlockView> out = {block};
  if (!touch(block)) return out;
  for (const BlockView& other : blocks_.at(block.address()))
    if (!is_same_block(other, block)) out.push_back(other);
  return out;
}

TFPP_INLINE ValueReader Overrides::get(const BlockView& block, std::string_view argument) const {
  if (!find(block, argument)) return block.argument(argument);
  const auto found = values_.find(key(block, argument));
  return found == values_.end() ? ValueReader() : found->second;
}

TFPP_INLINE std::string Overrides::key(const BlockView& block, std::string_view item) {
  return joined({block.address(), " ", item});
}

TFPP_INLINE NodeRef Overrides::find(const BlockView& block, std::string_view item) const {
  if (last_.empty()) return {};
  const auto found = last_.find(key(block, item));
  return found == last_.end() ? NodeRef() : found->second;
}

TFPP_INLINE void Overrides::add(const BlockView& block, const BlockView& body) {
  for_each_item_in(body, [&](const ItemView& item) {
    if (item.is_argument()) {
      last_[key(block, item.name())] = node_of(block);
      return;
    }
    const BlockView nested = item.block();
    if (is_merged(nested.row())) {
      add(block, nested);
    } else if (nested_block_override(nested.row()) != OverrideEffect::rejected) {
      last_[key(block, name_of(nested))] = node_of(block);
    }
  });
}

}  // namespace tfpp::detail
