// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/similar_names.hpp>
#include <tfpp/document.hpp>
#include <tfpp/view/block_address.hpp>
#include <tfpp/view/block_view.hpp>

#include <cstdint>
#include <initializer_list>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Looks up the top-level blocks of a document.
///
/// Each lookup returns the `BlockTree` entry of the first match, or `BlockTree::none`. It takes
/// constant time on average, plus a linear search among the configurations of one provider, the
/// unlabeled blocks of one type, or blocks whose order matters.
class BlockFinder {
 public:
  explicit BlockFinder(const Document& document) noexcept
      : document_(document), base_(document.tape().data()), tree_(document.tree()) {}

  [[nodiscard]] std::uint32_t find(const BlockAddress& address) const {
    if (address.local) return find_local(*address.local);
    const std::vector<std::string_view> labels(address.labels.begin(), address.labels.end());
    return find(address.type, labels, address.identity);
  }

  /// Finds a block by the parts of its address, without copying them.
  [[nodiscard]] std::uint32_t find(std::string_view type, std::span<const std::string_view> labels,
                                   std::string_view identity = {}) const {
    const std::uint32_t found = find_in_tree(type, labels, identity);
    if (found != BlockTree::none || type != grammar::resource_block.name) return found;
    // `a.b` is also the address of a block of the unknown type `a` with the label `b`.
    if (find_top_level(labels[0]) != nullptr) return BlockTree::none;
    return find_in_tree(labels[0], labels.subspan(1), {});
  }
  [[nodiscard]] std::uint32_t find(std::string_view type,
                                   std::initializer_list<std::string_view> labels,
                                   std::string_view identity = {}) const {
    return find(type, std::span(labels.begin(), labels.size()), identity);
  }

  /// Finds the `locals` block that declares a local value.
  [[nodiscard]] std::uint32_t find_local(std::string_view name) const {
    return DocumentAccess::declarations(document_).find(joined({"locals value \"", name, "\""}));
  }

  [[nodiscard]] const char* block(std::uint32_t entry) const {
    return base_ + tree_.entry(entry).block;
  }
  /// Returns a view of the entry's block, or an absent view for `BlockTree::none`.
  [[nodiscard]] BlockView view(std::uint32_t entry) const {
    return entry == BlockTree::none ? BlockView() : BlockView(block(entry));
  }

  /// Throws the error for a missing address and suggests a similar address. Takes linear time.
  [[noreturn]] void fail_missing(std::string_view address) const {
    std::string hint;
    SimilarNames similar(address);
    const auto consider = [&](const BlockAddress& candidate) {
      const std::string spelled = candidate.text();
      if (similar.consider(spelled)) hint = joined({"; did you mean ", spelled, "?"});
    };
    for (const BlockTree::Entry& entry : tree_.entries()) {
      const char* node = base_ + entry.block;
      if (read_head(node).row != &grammar::locals_block) {
        consider(BlockAddress::of(node));
        continue;
      }
      for (const ArgumentView& local : BlockView(node).arguments())
        consider(BlockAddress::of_local(local.name));
    }
    fail({"there is no ", address, " in the document", hint});
  }

 private:
  [[nodiscard]] std::uint32_t find_in_tree(std::string_view type,
                                           std::span<const std::string_view> labels,
                                           std::string_view identity) const {
    std::uint32_t at = child(0, type);
    for (const std::string_view label : labels) {
      // The tree groups ordered blocks by type alone.
      if (at == BlockTree::none || tree_.node(at).first_entry != BlockTree::none) break;
      at = child(at, label);
    }
    if (at == BlockTree::none) return at;
    const std::uint32_t first = tree_.node(at).first_entry;
    for (std::uint32_t entry = first; entry != BlockTree::none; entry = tree_.entry(entry).next) {
      const char* node = block(entry);
      if (has_labels(node, labels) && identity_of(node, after_item(node)) == identity) return entry;
    }
    return labels.empty() && identity.empty() ? first_entry_below(at) : BlockTree::none;
  }

  /// Resolves a bare type such as `moved` to its first block. Diagnostics also name blocks of
  /// unknown types this way, because the loader cannot recognize their labels.
  [[nodiscard]] std::uint32_t first_entry_below(std::uint32_t at) const {
    while (tree_.node(at).first_entry == BlockTree::none &&
           tree_.node(at).first_child != BlockTree::none)
      at = tree_.node(at).first_child;
    return tree_.node(at).first_entry;
  }

  static bool has_labels(const char* block, std::span<const std::string_view> labels) {
    if (read_node(block).aux != labels.size()) return false;
    const char* name = type_of_block(block);
    for (const std::string_view label : labels) {
      name = after_value(name);
      if (text_of(name) != label) return false;
    }
    return true;
  }

  [[nodiscard]] std::uint32_t child(std::uint32_t parent, std::string_view name) const {
    return tree_.find_child(base_, parent, name);
  }

  const Document& document_;
  const char* base_;
  const BlockTree& tree_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
