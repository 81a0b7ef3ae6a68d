// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/document/write/generated_once.hpp>
#include <tfpp/impl/files/load/node_encoder.hpp>
#include <tfpp/impl/files/load/state.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

inline bool may_use_once_iterator(BlockRef content) noexcept {
  static_assert(once_iterator == "tfpp_once");
  // A search stops at each occurrence of its first letter, and `f` is much rarer than `t`.
  return content.may_hold_text("fpp_once.") && content.may_hold_text("tfpp_once.");
}

/// Returns the content of a block that has exactly the form of `once_iterator`, or a null cursor.
inline BlockRef content_generated_once(BlockRef generator) noexcept {
  if (!is_dynamic_block(generator)) return {};
  ValueRef elements;
  ValueRef iterator;
  BlockRef content;
  std::size_t count = 0;
  for (const ItemRef item : generator.items()) {
    ++count;
    if (const ArgumentRef argument = item.as_argument()) {
      if (argument.name() == "for_each") elements = argument.value();
      if (argument.name() == "iterator") iterator = argument.value();
    } else if (item.name() == grammar::dynamic_content_block.name) {
      content = item.as_block();
    }
  }
  const bool is_exact = count == 3 && elements && iterator && content &&
                        iterator.text() == once_iterator && elements.elements().size() == 1 &&
                        elements.elements().front().tag() == Tag::number &&
                        !may_use_once_iterator(content);
  return is_exact ? content : BlockRef();
}

/// Turns a `dynamic` block that has the form of `once_iterator` back into a plain block, in place,
/// when the loader closes it.
class OnceFolder {
 public:
  /// Folds the innermost open block, which must end the tape. Returns whether it had the form.
  TFPP_NOINLINE bool fold(LoadState& state) {
    OpenBody& body = state.bodies().top();
    const BlockRef content = content_generated_once(state.tape().cursor<BlockRef>(body.at));
    if (!content || !is_at_attribute(state)) return false;
    NodeEncoder(state.tape()).replace_with_content(body.at, content);
    body.row = &grammar::provider_nested_block;
    return true;
  }

  /// Returns whether the form may be inside an argument, where only `JsonReading` finds it.
  static bool may_be_in_argument(const Document& document) {
    BlockRef previous;
    bool is_nested = false;
    for (const BlockTree::Entry& entry : document.tree().entries()) {
      const auto block = document.tape().cursor<BlockRef>(entry.block);
      if (!previous || previous.row() != block.row() ||
          !text::same_name(previous.label(0), block.label(0))) {
        previous = block;
        is_nested = may_have_nested_attributes(block);
      }
      if (is_nested && block.may_hold_text(once_iterator)) return true;
    }
    return false;
  }

 private:
  /// Returns whether the innermost open block stands for an attribute.
  bool is_at_attribute(const LoadState& state) {
    const std::size_t depth = state.bodies().size() - 1;
    const auto block = [&](std::size_t i) {
      return state.tape().cursor<BlockRef>(state.bodies()[i].at);
    };
    AttributeBlocks at = positions_(block(1));
    if (depth == 2) {
      const AttributeLookup::Inner* const inner = positions_.find(block(2).label(0));
      return inner != nullptr && inner->at.is_attribute();
    }
    for (std::size_t i = 2; i <= depth; ++i) at = attributes_of(block(i), at);
    return at.is_attribute();
  }

  /// Returns whether a top-level block may have an attribute inside one of its nested blocks.
  static bool may_have_nested_attributes(BlockRef block) {
    if (block.row() == grammar::check_block) return true;
    const AttributeBlocks at = attributes_of(block);
    for (AttributeBlocks inner = at.first_inside(); !inner.empty(); inner = at.after(inner))
      if (!inner.first_inside().empty()) return true;
    return false;
  }

  AttributeLookup positions_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
