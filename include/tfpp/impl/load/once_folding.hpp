// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/document/write/generated_once.hpp>
#include <tfpp/impl/load/node_encoder.hpp>
#include <tfpp/impl/load/state.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

inline bool may_use_once_iterator(BlockRef content) noexcept {
  static_assert(once_iterator == "tfpp_once");
  // A search stops at each occurrence of its first letter, and `f` is much rarer than `t`.
  return content.may_hold_text("fpp_once.") && content.may_hold_text("tfpp_once.");
}

/// Returns the content of a `dynamic` block that the writer has made from a plain block, or a null
/// cursor. Such a block has only `for_each = [0]`, `iterator = tfpp_once` and one `content`.
inline BlockRef content_generated_once(BlockRef generator) noexcept {
  if (!is_dynamic_block(generator)) return {};
  ValueRef elements;
  ValueRef iterator;
  BlockRef content;
  std::size_t count = 0;
  for (const ItemRef item : generator.items()) {
    ++count;
    if (const ArgumentRef argument = item.as_argument()) {
      if (text::same_name(argument.name(), "for_each")) elements = argument.value();
      if (text::same_name(argument.name(), "iterator")) iterator = argument.value();
    } else if (text::same_name(item.name(), grammar::dynamic_content_block.name)) {
      content = item.as_block();
    }
  }
  const bool is_exact =
      count == 3 && elements && iterator && content &&
      text::same_name(iterator.text(), once_iterator) && elements.elements().size() == 1 &&
      elements.elements().front().tag() == Tag::number && !may_use_once_iterator(content);
  return is_exact ? content : BlockRef();
}

/// Turns a `dynamic` block that `content_generated_once` accepts back into a plain block, in place,
/// when the loader closes it.
class OnceFolding {
 public:
  /// Folds the innermost open block, which must end the tape. Returns whether it had the form.
  TFPP_NOINLINE TFPP_FLATTEN bool fold(LoadState& state) {
    OpenBody& body = state.bodies().top();
    const BlockRef content = content_generated_once(state.tape().cursor<BlockRef>(body.at));
    if (!content || !is_at_attribute(state)) return false;
    NodeEncoder(state.tape()).replace_with_content(body.at, content);
    body.row = &grammar::provider_nested_block;
    return true;
  }

  /// Returns whether the form may be inside an argument, where only `JsonReading` finds it.
  TFPP_FLATTEN static bool may_be_in_argument(const Document& document) {
    const grammar::BlockType* row = nullptr;
    std::string_view type;
    bool is_nested = false;
    for (const BlockTree::Entry& entry : tree_of(document).entries()) {
      const auto block = tape_of(document).cursor<BlockRef>(entry.block);
      const std::string_view label = block.label(0);
      if (row != &block.row() || !text::same_name(type, label)) {
        row = &block.row();
        type = label;
        is_nested = may_have_nested_attributes(block);
      }
      if (is_nested && block.may_hold_text(once_iterator)) return true;
    }
    return false;
  }

 private:
  /// Returns whether the innermost open block stands for an attribute.
  bool is_at_attribute(const LoadState& state) {
    const AttributeBlocks& top = positions_(open_block(state, 1));
    if (state.bodies().size() > 3) return innermost_position(state, top).is_attribute();
    const AttributeLookup::Inner* const inner = positions_.find(open_block(state, 2).label(0));
    return inner != nullptr && inner->at.is_attribute();
  }

  /// @param at the position of the open top-level block
  TFPP_NOINLINE static AttributeBlocks innermost_position(const LoadState& state,
                                                          AttributeBlocks at) {
    for (std::size_t depth = 2; depth < state.bodies().size(); ++depth)
      at = attributes_of(open_block(state, depth), at);
    return at;
  }

  static BlockRef open_block(const LoadState& state, std::size_t depth) noexcept {
    return state.tape().cursor<BlockRef>(state.bodies()[depth].at);
  }

  /// Returns whether a top-level block may have an attribute inside one of its nested blocks.
  TFPP_NOINLINE static bool may_have_nested_attributes(BlockRef block) {
    if (block.row() == grammar::check_block) return true;
    const AttributeBlocks at = attributes_of(block);
    for (AttributeBlocks inner = at.first_inside(); !inner.empty(); inner = at.after(inner))
      if (!inner.first_inside().empty()) return true;
    return false;
  }

  AttributeLookup positions_{};
};

}  // namespace tfpp::detail
