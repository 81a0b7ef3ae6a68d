// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/document/view/block_finder.hpp>

#include <string>
#include <vector>

namespace tfpp::detail {

TFPP_INLINE std::uint32_t BlockFinder::find(const BlockAddress& address) const {
  if (address.local) return find_local(*address.local);
  const std::vector<std::string_view> labels(address.labels.begin(), address.labels.end());
  return find(address.type, labels, address.identity);
}

TFPP_INLINE std::uint32_t BlockFinder::find(std::string_view type,
                                            std::span<const std::string_view> labels,
                                            std::string_view identity) const {
  const std::uint32_t found = find_in_tree(type, labels, identity);
  if (found != BlockTree::none || type != grammar::resource_block.name) return found;
  // `a.b` is also the address of a block of the unknown type `a` with the label `b`.
  if (find_top_level(labels[0]) != nullptr) return BlockTree::none;
  return find_in_tree(labels[0], labels.subspan(1), {});
}

TFPP_INLINE std::uint32_t BlockFinder::find(std::string_view type,
                                            std::initializer_list<std::string_view> labels,
                                            std::string_view identity) const {
  return find(type, std::span(labels.begin(), labels.size()), identity);
}

TFPP_INLINE std::uint32_t BlockFinder::find_local(std::string_view name) const {
  return DocumentAccess::declarations(document_).find(joined({"locals value \"", name, "\""}));
}

TFPP_INLINE void BlockFinder::fail_missing(std::string_view address) const {
  std::string hint;
  SimilarNames similar(address);
  const auto consider = [&](const BlockAddress& candidate) {
    const std::string spelled = candidate.text();
    if (similar.consider(spelled)) hint = joined({"; did you mean ", spelled, "?"});
  };
  for (const BlockTree::Entry& entry : tree_.entries()) {
    const BlockRef node = block_of(document_, entry);
    if (node.row() != grammar::locals_block) {
      consider(BlockAddress::of(node));
      continue;
    }
    for (const ArgumentView& local : BlockView(node).arguments())
      consider(BlockAddress::of_local(local.name));
  }
  fail({"there is no ", address, " in the document", hint});
}

TFPP_INLINE std::uint32_t BlockFinder::find_in_tree(std::string_view type,
                                                    std::span<const std::string_view> labels,
                                                    std::string_view identity) const {
  std::uint32_t at = child(0, type);
  for (const std::string_view label : labels) {
    // The tree groups ordered blocks by type alone.
    if (at == BlockTree::none || tree_.group(at).first_entry != BlockTree::none) break;
    at = child(at, label);
  }
  if (at == BlockTree::none) return at;
  const std::uint32_t first = tree_.group(at).first_entry;
  for (std::uint32_t entry = first; entry != BlockTree::none; entry = tree_.entry(entry).next) {
    const BlockRef node = block(entry);
    if (has_labels(node, labels) && identity_of(node.row(), node.items()) == identity) return entry;
  }
  return labels.empty() && identity.empty() ? first_entry_below(at) : BlockTree::none;
}

TFPP_INLINE std::uint32_t BlockFinder::first_entry_below(std::uint32_t at) const {
  while (tree_.group(at).first_entry == BlockTree::none &&
         tree_.group(at).first_child != BlockTree::none)
    at = tree_.group(at).first_child;
  return tree_.group(at).first_entry;
}

TFPP_INLINE bool BlockFinder::has_labels(BlockRef block, std::span<const std::string_view> labels) {
  if (block.label_count() != labels.size()) return false;
  auto expected = labels.begin();
  for (const ValueRef label : block.labels())
    if (label.text() != *expected++) return false;
  return true;
}

}  // namespace tfpp::detail
