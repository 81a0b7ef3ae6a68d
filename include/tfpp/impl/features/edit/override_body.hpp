// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/block_view.hpp>
#include <tfpp/api/features/edit/override_problem.hpp>
#include <tfpp/impl/document/model/unlisted_blocks.hpp>
#include <tfpp/impl/language/grammar/override_rules.hpp>

#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Merges one block of an override file into its base block.
namespace tfpp::detail {

/// The result of overriding one block with another. The escape block `"_"` is treated as part of
/// the enclosing body.
class OverriddenBody {
 public:
  OverriddenBody(BodyStore base, const BlockView& over, std::vector<OverrideProblem>& problems);

  [[nodiscard]] BodyStore take() && { return std::move(body_); }

 private:
  [[nodiscard]] bool is_listed(std::string_view name) const {
    return grammar::find_argument(body_.row(), name) != nullptr;
  }
  /// Returns whether a nested block is defined by the provider rather than by the language.
  [[nodiscard]] bool is_open(BlockRef block) const {
    return (allows_unlisted_blocks(body_.row()) &&
            unlisted_row(body_.row(), block.type()) == block.row()) ||
           block.row() == grammar::dynamic_block;
  }

  // Provider-defined blocks, where the override replaces all blocks of the same type.

  void replace_blocks(const BlockView& over);

  /// Removes the blocks of one type, and optionally an argument that may represent such blocks.
  void remove_type(std::string_view type, bool argument_too);

  [[nodiscard]] bool has_blocks(std::string_view type) const;

  // Items of the override.

  void apply(ItemRef item);

  void apply_escaped(ItemRef item);

  void apply_argument(ArgumentRef argument);

  static void set(BodyStore& body, ArgumentRef argument);

  void apply_lifecycle(const BlockView& over);

  [[nodiscard]] bool is_escaped(std::string_view name) const {
    return escape_.is_block() && escape_.find_value(Name(name));
  }

  /// Returns the escape block, creating it if necessary.
  BodyStore& escape();

  void reject_condition(std::string_view type);

  void report(std::string_view summary, std::string detail, std::string_view item);

  BodyStore body_;
  /// The escape block, or an empty body if neither side has one.
  BodyStore escape_{};
  const BlockView& over_;
  std::vector<OverrideProblem>& problems_;
  /// The types of nested blocks that have already been removed from the base.
  std::set<std::string_view> replaced_types_{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/edit/override_body.ipp>
#endif
