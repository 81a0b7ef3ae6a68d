// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/document/view/block_finder.hpp>
#include <tfpp/impl/document/view/combined_block.hpp>

#include <algorithm>
#include <string>
#include <vector>

namespace tfpp::detail {

TFPP_INLINE NamedObjects BlockFinder::find_all(const BlockAddress& address) const {
  const std::uint32_t first = find(address);
  if (first == BlockTree::none) return {};
  const BlockRef found = block(first);
  if (address.local) return {{first, found, found.items().argument(*address.local)}};
  NamedObjects out{{first, found}};
  const std::string_view identity = found.row().identity;
  const bool is_type_alone = address.identity != identity_of(found.row(), found.items());
  for (std::uint32_t at = tree_.entry(first).next; at != BlockTree::none;
       at = tree_.entry(at).next) {
    const BlockRef other = block(at);
    if (argument_text_of(other, identity) == argument_text_of(found, identity) &&
        same_labels(other, found)) {
      out.push_back({at, other});
    } else if (is_type_alone) {
      fail({"there are several ", address.type, " blocks; name one, such as ",
            out.front().address(), ", or list them with blocks(\"", address.type, "\")"});
    }
  }
  return out;
}

TFPP_INLINE NamedObjects BlockFinder::require(std::string_view address) const {
  NamedObjects found = find_all(BlockAddress::parse(address));
  if (found.empty()) fail_missing(address);
  return found;
}

TFPP_INLINE NamedObjects BlockFinder::find_all(const ObjectPattern& pattern) const {
  NamedObjects out;
  if (pattern.type().empty() || pattern.type() == local_value_type) append_locals(out, pattern);
  if (pattern.type() == local_value_type || document_.empty()) return out;
  std::uint32_t at = pattern.type().empty() ? 0 : child(0, pattern.type());
  for (const std::string& part : pattern.parts()) {
    // Below a group that has entries, the tree does not distinguish labels.
    if (at == 0 || at == BlockTree::none || tree_.group(at).first_entry != BlockTree::none ||
        has_glob_wildcards(part))
      break;
    at = child(at, part);
  }
  if (at != BlockTree::none) append_matches(out, at, pattern);
  const auto is_before = [](const NamedObject& a, const NamedObject& b) {
    return a.entry != b.entry ? a.entry < b.entry : a.local < b.local;
  };
  std::ranges::sort(out, is_before);
  return out;
}

TFPP_INLINE NamedObjects BlockFinder::find_declared(const ObjectPattern& pattern) const {
  NamedObjects out = find_all(pattern);
  if (pattern.type() != grammar::data_block.name) return out;
  for (const NamedObject& check : find_all(ObjectPattern(grammar::check_block.name))) {
    for (const BlockRef nested : check.block.items().blocks())
      if (nested.row() == grammar::scoped_data_block && pattern.matches(nested))
        out.push_back({check.entry, nested});
  }
  return out;
}

TFPP_INLINE void BlockFinder::append_matches(NamedObjects& out, std::uint32_t at,
                                             const ObjectPattern& pattern) const {
  const BlockTree::Group& group = tree_.group(at);
  for (std::uint32_t one = group.first_entry; one != BlockTree::none; one = tree_.entry(one).next) {
    // A pattern for any type gets the local values instead of their block.
    if (pattern.type().empty() && block(one).row() == grammar::locals_block) return;
    if (pattern.matches(block(one))) out.push_back({one, block(one)});
  }
  for (std::uint32_t below = group.first_child; below != BlockTree::none;
       below = tree_.group(below).next_sibling)
    append_matches(out, below, pattern);
}

TFPP_INLINE void BlockFinder::append_locals(NamedObjects& out, const ObjectPattern& pattern) const {
  if (pattern.is_address()) {
    out = find_all(BlockAddress::of_local(pattern.parts().front()));
    return;
  }
  for (NamedObject one : find_all(ObjectPattern(grammar::locals_block.name))) {
    for (const ArgumentRef local : one.block.items().arguments()) {
      one.local = local;
      if (pattern.matches_address(one.address())) out.push_back(one);
    }
  }
}

TFPP_INLINE BlockView BlockFinder::view(const NamedObjects& objects) const {
  if (objects.empty()) return {};
  const NamedObject& first = objects.front();
  for (Items rest = first.local ? first.block.items() : Items(); !rest.empty();) {
    const CommentedItem next = take_item(rest);
    if (next.item != first.local) continue;
    const BlockView alone = BodyStore::copy_of(first.block.row(), first.block, next.items);
    return Access::make<BlockView>(alone, Access::items(alone).argument(first.local.name()));
  }
  // Other blocks share an address only by mistake, and a diagnostic must still lead to one of them.
  if (objects.size() == 1 || !first.block.row().merges)
    return BlockView(first.block, tape_of(document_).share());
  std::vector<BlockRef> blocks;
  for (const NamedObject& one : objects) blocks.push_back(one.block);
  return combined_block(blocks);
}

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
  for (const NamedObject& one : find_all(ObjectPattern::of_any_type("*"))) {
    const std::string spelled = one.address();
    if (similar.consider(spelled)) hint = joined({"; did you mean ", spelled, "?"});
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
