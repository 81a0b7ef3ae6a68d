// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/generated_content.hpp>
#include <tfpp/impl/document/model/path_step.hpp>
#include <tfpp/impl/document/view/value_path.hpp>
#include <tfpp/impl/document/view/walk.hpp>

#include <cstddef>
#include <optional>
#include <string_view>
#include <type_traits>
#include <vector>

namespace tfpp::detail {

/// Returns whether `parent` is a `dynamic` block whose iterator is in scope in `nested`.
inline bool sees_iterator(BlockRef parent, BlockRef nested) noexcept {
  return parent.row() == grammar::dynamic_block && nested.row() == grammar::dynamic_content_block;
}
/// `labels` is evaluated once per generated block, so it can use the iterator too.
inline bool sees_iterator(BlockRef parent, ArgumentRef argument) {
  return parent.row() == grammar::dynamic_block &&
         grammar::role_of(grammar::dynamic_block, argument.name()) ==
             grammar::Role::generated_labels;
}

/// Traverses a block depth-first and tracks the current position.
/// @tparam Path `ValuePath`, or `NoPath` if the visitor does not read the path.
template <class Visitor, class Path = ValuePath>
class BlockWalk {
 public:
  BlockWalk(const BlockView& block, Visitor& visitor) : block_(block), visitor_(visitor) {}

  void walk() { walk_items(node_of(block_)); }

 private:
  void walk_items(BlockRef block) {
    BlockNumbers numbers;
    for (const ItemRef item : block.items()) {
      const std::size_t length = path_.text().size();
      if (const ArgumentRef argument = item.as_argument()) {
        walk_argument(block, argument);
      } else if (const BlockRef nested = item.as_block()) {
        path_.append_block(block.row(), nested, numbers);
        const bool iterates = sees_iterator(block, nested);
        if (iterates) names_.push_back(iterator_of(block));
        nested_.emplace_back(nested, Access::owner(block_));
        walk_items(nested);
        nested_.pop_back();
        if (iterates) names_.pop_back();
      }
      path_.cut(length);
    }
  }

  void walk_argument(BlockRef block, ArgumentRef argument) {
    const bool is_expression = argument.reading() == grammar::Reading::expression;
    if (std::is_same_v<Path, NoPath> && is_expression && !may_refer_to_anything(argument.value()))
      return;
    path_.append_name(argument.name());
    argument_ = block.items().from(argument).before(block.items().after(argument).front());
    may_generate_blocks_.reset();
    const bool iterates = is_expression && sees_iterator(block, argument);
    if (iterates) names_.push_back(iterator_of(block));
    walk_value(argument.value(), place_of(block, argument, Access::owner(block_)));
    if (iterates) names_.pop_back();
  }

  void walk_value(ValueRef value, const ValuePlace& place) {
    visit(value, place, false);
    const std::size_t length = path_.text().size();
    std::size_t index = 0;
    for (const ValueRef element : value.elements()) {
      path_.append_index(index++);
      walk_value(element, place);
      path_.cut(length);
    }
    for (const auto [key, member] : value.members()) {
      path_.append_name(key.text());
      visit(key, place, true);
      const std::size_t names = names_.size();
      if (key.text() == grammar::dynamic_block.name && may_generate_blocks(place))
        add_iterators(member);
      walk_value(member, place);
      names_.resize(names);
      path_.cut(length);
    }
  }

  /// Returns whether a `dynamic` member in the current argument might be a block.
  [[nodiscard]] bool may_generate_blocks(const ValuePlace& place) {
    const grammar::BlockType& row = place.block.row();
    if (!may_generate_blocks_) {
      may_generate_blocks_ = row.content == grammar::Content::provider_schema &&
                             resolve_step(row, place.name, argument_).may_hold_blocks;
    }
    return *may_generate_blocks_;
  }
  /// Adds the iterators that a `dynamic` member would define if it were a block. Only the provider
  /// knows whether it is one, so this overestimates the names in scope.
  void add_iterators(ValueRef labels) {
    for (const ValueRef object : labels.elements_or_self()) {
      for (const auto [label, bodies] : object.members()) {
        names_.push_back(label.text());
        for (const ValueRef body : bodies.elements_or_self()) {
          for (const auto [name, value] : body.members())
            if (name.text() == "iterator" && value.is_text()) names_.push_back(value.text());
        }
      }
    }
  }

  void visit(ValueRef node, const ValuePlace& place, bool is_key) {
    if constexpr (std::is_same_v<Path, NoPath>) {
      const bool has_text = node.is_text() || node.is_expression();
      if (!has_text || role_of(node, place.reading, is_key) == TextRole::data) return;
    }
    visitor_(
        ValuePosition{block_, path_.text(), ValueReader(node, place), is_key, names_, nested_});
  }

  const BlockView& block_;
  Visitor& visitor_;
  Path path_{};
  /// The current argument, as the only item.
  Items argument_{};
  std::optional<bool> may_generate_blocks_{};
  std::vector<std::string_view> names_{};
  std::vector<BlockView> nested_{};
};

/// Calls `visitor(const ValuePosition&)` with every value and key of a block.
template <class Visitor>
void walk_block(BlockRef block, Visitor&& visitor, const TapeShare& owner = {}) {
  BlockWalk<std::remove_reference_t<Visitor>>(BlockView(block, owner), visitor).walk();
}

/// Like `walk_block`, but faster: leaves the path empty and skips values that are plain data.
template <class Visitor>
void walk_expressions(BlockRef block, Visitor&& visitor) {
  BlockWalk<std::remove_reference_t<Visitor>, NoPath>(BlockView(block), visitor).walk();
}

}  // namespace tfpp::detail
