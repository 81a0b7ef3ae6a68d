// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/block_view.hpp>
#include <tfpp/document.hpp>
#include <tfpp/impl/document/view/block_address.hpp>

#include <cstdint>
#include <initializer_list>
#include <span>
#include <string_view>

namespace tfpp::detail {

/// Looks up the top-level blocks of a document.
///
/// Each lookup returns the `BlockTree` entry of the first match, or `BlockTree::none`. It takes
/// constant time on average, plus a linear search among the configurations of one provider, the
/// unlabeled blocks of one type, or blocks whose order matters.
class BlockFinder {
 public:
  explicit BlockFinder(const Document& document) : document_(document), tree_(tree_of(document)) {}

  [[nodiscard]] std::uint32_t find(const BlockAddress& address) const;

  /// Finds a block by the parts of its address, without copying them.
  [[nodiscard]] std::uint32_t find(std::string_view type, std::span<const std::string_view> labels,
                                   std::string_view identity = {}) const;
  [[nodiscard]] std::uint32_t find(std::string_view type,
                                   std::initializer_list<std::string_view> labels,
                                   std::string_view identity = {}) const;

  /// Finds the `locals` block that declares a local value.
  [[nodiscard]] std::uint32_t find_local(std::string_view name) const;

  [[nodiscard]] BlockRef block(std::uint32_t entry) const { return block_of(document_, entry); }
  /// Returns a view of the entry's block, or an absent view for `BlockTree::none`.
  [[nodiscard]] BlockView view(std::uint32_t entry) const {
    return entry == BlockTree::none ? BlockView()
                                    : BlockView(block(entry), tape_of(document_).share());
  }

  /// Throws the error for a missing address and suggests a similar address. Takes linear time.
  [[noreturn]] void fail_missing(std::string_view address) const;

 private:
  [[nodiscard]] std::uint32_t find_in_tree(std::string_view type,
                                           std::span<const std::string_view> labels,
                                           std::string_view identity) const;

  /// Resolves a bare type such as `moved` to its first block. Diagnostics also name blocks of
  /// unknown types this way, because the loader cannot recognize their labels.
  [[nodiscard]] std::uint32_t first_entry_below(std::uint32_t at) const;

  static bool has_labels(BlockRef block, std::span<const std::string_view> labels);

  [[nodiscard]] std::uint32_t child(std::uint32_t parent, std::string_view name) const {
    return tree_.find_child(tape_of(document_), parent, name);
  }

  const Document& document_;
  const BlockTree& tree_;
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/view/block_finder.ipp>
#endif
