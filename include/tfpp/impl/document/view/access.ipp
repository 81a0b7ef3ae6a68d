// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/base/text/misspelling.hpp>
#include <tfpp/impl/document/model/placement.hpp>
#include <tfpp/impl/document/view/block_finder.hpp>
#include <tfpp/impl/document/view/block_walk.hpp>

namespace tfpp::detail {

inline std::vector<BlockView> matching_blocks(const Document& document,
                                              const ObjectPattern& pattern) {
  std::vector<BlockView> out;
  const TapeShare owner = tape_of(document).share();
  for (const NamedObject& one : BlockFinder(document).find_all(pattern))
    out.emplace_back(one.block, owner);
  return out;
}

/// Throws `Error` unless a file can have blocks of this type. A loop over the files of a directory
/// may ask for a type of another kind of file, but `variables` in a module is a slip.
inline void require_block_type(const Document& document, std::string_view type) {
  const grammar::BlockType& file = *file_row(document.kind()).row;
  if (grammar::find_block(file, type) != nullptr) return;
  SimilarNames similar(type);
  for (const grammar::NestedBlock& own : file.blocks) similar.consider(own.type->name);
  if (find_top_level(type) != nullptr && !is_plural_of(type, similar.best())) return;
  const std::string_view meant =
      root_kind(type) == AddressKind::variable ? grammar::variable_block.name : similar.best();
  if (!meant.empty()) fail({type, " is not a block type; did you mean ", meant, "?"});
  fail({type, " is not a top-level block type; for a resource type, call resources(\"", type,
        "\") or data_sources, and for a nested block, call blocks on the block that has it"});
}

TFPP_INLINE std::vector<BlockView> blocks_of(const Document& document,
                                             const grammar::BlockType& row, std::string_view first,
                                             std::string_view second) {
  const std::string text = second == "*" ? std::string(first) : joined({first, ".", second});
  const ObjectPattern pattern(row.name, text);
  pattern.require_valid(text);
  return matching_blocks(document, pattern);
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
  std::vector<BlockView> found;
  if (!type.empty() && type != local_value_type)
    found = matching_blocks(document, ObjectPattern(type));
  if (found.empty()) require_block_type(document, type);
  return found;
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
  return finder.view(finder.find_all(BlockAddress::parse(address)));
}

TFPP_INLINE BlockView block_at_address(const Document& document, std::string_view address) {
  const BlockFinder finder(document);
  return finder.view(finder.require(address));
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
