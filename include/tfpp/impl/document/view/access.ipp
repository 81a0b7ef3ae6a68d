// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/placement.hpp>
#include <tfpp/impl/document/view/block_finder.hpp>
#include <tfpp/impl/document/view/block_walk.hpp>
#include <tfpp/impl/document/view/label_pattern.hpp>

namespace tfpp::detail {

/// Returns the blocks for which `matches(block)` is true.
template <class Matches>
std::vector<BlockView> blocks_where(const Document& document, const Matches& matches) {
  std::vector<BlockView> out;
  const TapeShare owner = tape_of(document).share();
  for (const BlockTree::Entry& entry : tree_of(document).entries()) {
    const BlockRef block = block_of(document, entry);
    if (matches(block)) out.emplace_back(block, owner);
  }
  return out;
}

TFPP_INLINE std::vector<BlockView> blocks_of(const Document& document,
                                             const grammar::BlockType& row, std::string_view first,
                                             std::string_view second) {
  const std::vector<std::string> parts =
      checked_patterns(row, second == "*" ? std::string(first) : joined({first, ".", second}));
  return blocks_where(document, [&](BlockRef block) {
    // Test files have provider blocks of their own.
    return (block.row() == row || (row == grammar::provider_block && block.type() == row.name)) &&
           ((first == "*" && second == "*") || labels_match(parts, names_of(BlockView(block))));
  });
}

TFPP_INLINE std::vector<BlockView> all_blocks_of(const Document& document) {
  std::vector<BlockView> out;
  out.reserve(tree_of(document).entries().size());
  const TapeShare owner = tape_of(document).share();
  for (const BlockTree::Entry& entry : tree_of(document).entries())
    out.emplace_back(block_of(document, entry), owner);
  return out;
}

TFPP_INLINE std::vector<BlockView> blocks_of_type(const Document& document, std::string_view type) {
  const bool is_unknown = find_top_level(type) == nullptr;
  return blocks_where(document, [&](BlockRef block) {
    if (is_unknown && block.label_count() == 2 && block.label(0) == type)
      fail({type, " is not a block type; call resources(\"", type, "\") or data_sources"});
    return block.type() == type;
  });
}

TFPP_INLINE std::vector<ArgumentView> local_values_of(const Document& document) {
  std::vector<ArgumentView> out;
  for (const BlockView& block : blocks_of_type(document, grammar::locals_block.name))
    for (const ArgumentView& local : block.arguments()) out.push_back(local);
  return out;
}

TFPP_INLINE ValueReader local_value_of(const Document& document, std::string_view name) {
  const BlockFinder finder(document);
  if (name.starts_with("local.")) name.remove_prefix(name.find('.') + 1);
  return finder.view(finder.find_local(name.substr(0, name.find_first_of(".[")))).get(name);
}

TFPP_INLINE BlockView find_by_address(const Document& document, std::string_view address) {
  const BlockFinder finder(document);
  return finder.view(finder.find(BlockAddress::parse(address)));
}

TFPP_INLINE BlockView block_at_address(const Document& document, std::string_view address) {
  BlockView block = find_by_address(document, address);
  if (!block) BlockFinder(document).fail_missing(address);
  return block;
}

TFPP_INLINE std::vector<BlockReference> all_references_of(const Document& document) {
  std::vector<BlockReference> out;
  for (const BlockView& block : all_blocks_of(document)) append_references(out, block);
  return out;
}

TFPP_INLINE BlockView find_by_labels(const Document& document, std::string_view block_type,
                                     std::string_view type, std::string_view name) {
  const BlockFinder finder(document);
  return finder.view(finder.find(block_type, {type, name}));
}

TFPP_INLINE void visit_values(const Document& document,
                              FunctionRef<void(const ValuePosition&)> visitor) {
  const auto visit = [&](const ValuePosition& position) {
    if (!position.is_key) visitor(position);
  };
  for (const BlockView& block : document.blocks())
    walk_block(node_of(block), visit, Access::owner(block));
}

}  // namespace tfpp::detail
