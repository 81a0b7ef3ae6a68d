// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/output.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/model/joined_requirements.hpp>
#include <tfpp/impl/document/tape/loaded_file.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/impl/document/view/typed_copy.hpp>
#include <tfpp/impl/features/edit/filter.hpp>
#include <tfpp/merge.hpp>

#include <utility>

namespace tfpp {

TFPP_INLINE std::string MergeConflict::message() const {
  std::string first = existing_file;
  if (first.empty()) first = detail::to_text(existing);
  std::string second = incoming_file;
  if (second.empty()) second = detail::to_text(incoming);
  first += existing_settings;
  second += incoming_settings;
  if (conflicts_with.empty())
    return detail::joined({declaration, " is declared twice, at ", first, " and at ", second});
  return detail::joined({declaration, ", at ", second, ", cannot be combined with ", conflicts_with,
                         ", at ", first, "; Terraform allows only one of them"});
}

namespace detail {

/// Adds the blocks of one document to another.
class Merger {
 public:
  explicit Merger(Document& into) noexcept : into_(into) {}

  void add(BlockRef block) {
    const BodyStore store = Access::store(BlockView(block));
    std::vector<MergeConflict> conflicts = conflicts_of(block);
    if (conflicts.empty()) return append(store);
    const grammar::BlockType& row = store.row();
    // Terraform combines blocks of these types, so skip only the conflicting items.
    const bool merges =
        row.uniqueness == grammar::Uniqueness::arguments || row == grammar::terraform_block;
    if (merges) {
      conflicts.clear();
      const BodyStore rest = with_items(store, [&](ItemRef item) {
        if (item.as_comment()) return true;
        std::vector<MergeConflict> own = item_conflicts(store, item);
        if (item.name() == grammar::required_providers_block.name && !own.empty() &&
            !own[0].identical && entry_to_join(into_, block) != BlockTree::none)
          return true;
        for (MergeConflict& conflict : own) conflicts.push_back(std::move(conflict));
        return own.empty();
      });
      if (!rest.items().arguments().empty() || !rest.items().blocks().empty()) append(rest);
    }
    for (MergeConflict& conflict : conflicts) found_.push_back(std::move(conflict));
  }

  [[nodiscard]] std::vector<MergeConflict> conflicts() && { return std::move(found_); }

 private:
  [[nodiscard]] std::vector<MergeConflict> conflicts_of(BlockRef block) const {
    std::vector<MergeConflict> out;
    DocumentAccess::declarations(std::as_const(into_))
        .check(tree_of(into_), tape_of(into_), block, [&](const Collision& collision) {
          // A block can also conflict with itself.
          const bool is_own = collision.earlier == tree_of(into_).entries().size();
          const BlockView earlier(is_own ? block : block_of(into_, collision.earlier));
          out.push_back({std::string(collision.what), std::string(collision.conflicts_with),
                         BlockAddress::of(block).text(), earlier.where(), block.where(),
                         same(earlier, BlockView(block))});
          if (const char* file = loaded_file_of(node_of(earlier))) out.back().existing_file = file;
          if (const char* file = loaded_file_of(block)) out.back().incoming_file = file;
          out.back().existing_settings = from_settings(node_of(earlier));
          out.back().incoming_settings = from_settings(block);
        });
    return out;
  }

  /// Returns the conflicts that `block` would have if it contained only `item`.
  [[nodiscard]] std::vector<MergeConflict> item_conflicts(const BodyStore& block,
                                                          ItemRef item) const {
    const BodyStore single = with_items(block, [&](ItemRef other) { return other == item; });
    return conflicts_of(single.node());
  }

  /// Returns whether `earlier` already contains everything that `later` declares.
  static bool same(const BlockView& earlier, const BlockView& later) {
    if (earlier.row().uniqueness != grammar::Uniqueness::arguments &&
        earlier.row() != grammar::terraform_block)
      return Access::store(earlier) == Access::store(later);
    for (const ArgumentView& argument : later.arguments()) {
      const ValueReader other = earlier.argument(argument.name);
      if (!other.exists() || !(other.to_value() == argument.value.to_value())) return false;
    }
    for (const BlockView& nested : later.blocks()) {
      const BlockView other = earlier.static_block(nested.type());
      if (!other || !(Access::store(other) == Access::store(nested))) return false;
    }
    return true;
  }

  void append(const BodyStore& block) { into_.add(typed_block<Block>(block)); }

  Document& into_;
  std::vector<MergeConflict> found_{};
};

}  // namespace detail

TFPP_INLINE std::vector<MergeConflict> merge(Document& into, const Document& from) {
  detail::DocumentAccess::check_changeable(into);
  using namespace detail;
  if (&into == &from) return merge(into, Document(from));
  if (into.kind() != from.kind() || holds_values(into.kind())) {
    fail({file_row(from.kind()).name, " cannot be merged into ", file_row(into.kind()).name,
          "; merging requires two files of the same kind that contain blocks"});
  }
  Merger merger(into);
  DocumentAccess::append(into, from, [&](const BodyStore& block) { merger.add(block.node()); });
  return std::move(merger).conflicts();
}

}  // namespace tfpp
