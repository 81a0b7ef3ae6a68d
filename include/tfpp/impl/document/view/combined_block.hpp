// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/document/model/body_store.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Returns one block that means the same as several `terraform` or `locals` blocks.
/// @pre There is at least one.
inline BodyStore combined_block(const std::vector<BlockRef>& blocks) {
  // Each `terraform` block may have this argument, and Terraform obeys all of them.
  constexpr std::string_view version = "required_version";
  const bool is_settings = blocks.front().row() == grammar::terraform_block;
  std::string constraints;
  bool has_several = false;
  Tape items;
  for (const BlockRef block : blocks) {
    for (Items rest = block.items(); !rest.empty();) {
      const CommentedItem next = take_item(rest);
      const ArgumentRef argument = is_settings ? next.item.as_argument() : ArgumentRef();
      const bool is_repeat = argument && items.items().argument(argument.name());
      if (!is_repeat) items.append(next.items);
      if (!argument || argument.name() != version || !argument.value().is_text()) continue;
      has_several = is_repeat;
      constraints.append(constraints.empty() ? "" : ", ").append(argument.value().text());
    }
  }
  BodyStore all = BodyStore::copy_of(blocks.front().row(), blocks.front(), items.items());
  if (has_several) all.set(Name(version), constraints);
  return all;
}

}  // namespace tfpp::detail
