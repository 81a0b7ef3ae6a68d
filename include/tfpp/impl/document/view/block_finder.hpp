// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/block_view.hpp>
#include <tfpp/document.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/impl/document/view/object_pattern.hpp>

#include <cstdint>
#include <initializer_list>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// A block or a local value that an address or a pattern names.
struct NamedObject {
  /// The `BlockTree` entry of the top-level block that it is, or that has it.
  std::uint32_t entry = BlockTree::none;
  BlockRef block{};
  /// The local value in `block`, or a null cursor for the whole block.
  ArgumentRef local{};

  [[nodiscard]] std::string address() const {
    return (local ? BlockAddress::of_local(local.name()) : BlockAddress::of(block)).text();
  }
};
/// In the order of the document.
using NamedObjects = std::vector<NamedObject>;

/// Resolves addresses and patterns. Every lookup, edit and predicate gets its objects here, so that
/// a name means the same in all of them.
///
/// A lookup of an address takes constant time on average, plus a linear search among the
/// configurations of one provider, the unlabeled blocks of one type, or blocks whose order matters.
class BlockFinder {
 public:
  explicit BlockFinder(const Document& document) : document_(document), tree_(tree_of(document)) {}

  /// Returns everything that has the address. There may be several blocks, as for `terraform`.
  /// @throws Error for a type alone, such as `moved`, if its blocks have different addresses.
  [[nodiscard]] NamedObjects find_all(const BlockAddress& address) const;
  /// Like `find_all`, but throws `Error` if there is nothing, and suggests a similar address.
  [[nodiscard]] NamedObjects require(std::string_view address) const;
  /// Reads only the blocks that have the labels before the first wildcard.
  [[nodiscard]] NamedObjects find_all(const ObjectPattern& pattern) const;
  /// Like `find_all`, but the data sources in `check` blocks count too.
  [[nodiscard]] NamedObjects find_declared(const ObjectPattern& pattern) const;

  /// Shows the objects of one address as one block: a local value without its neighbors, and
  /// several `terraform` or `locals` blocks combined. The view of nothing is absent.
  [[nodiscard]] BlockView view(const NamedObjects& objects) const;

  /// Returns the `BlockTree` entry of the first block with the address, or `BlockTree::none`.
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

 private:
  [[noreturn]] void fail_missing(std::string_view address) const;

  /// Appends the blocks in the group `at` and below it that match.
  void append_matches(NamedObjects& out, std::uint32_t at, const ObjectPattern& pattern) const;
  void append_locals(NamedObjects& out, const ObjectPattern& pattern) const;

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
