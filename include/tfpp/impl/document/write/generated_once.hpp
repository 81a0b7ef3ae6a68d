// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/attribute_positions.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// For an attribute that looks like a block, JSON has a `dynamic` block with one element in place
/// of each block. Unlike a list, that needs no nulls, and Terraform rejects a misspelled member:
///
///     "dynamic": {"ingress": {"for_each": [0], "iterator": "tfpp_once", "content": {...}}}
///
/// This iterator hides no other name, and tells the loader that a plain block was meant.
inline constexpr std::string_view once_iterator = "tfpp_once";

inline bool is_generated_once(BlockRef block) noexcept {
  const ValueRef iterator = is_dynamic_block(block) ? block.items().value("iterator") : ValueRef();
  return iterator && iterator.text() == once_iterator;
}

/// Gives nested blocks that form, unless their JSON is a valid list of complete objects anyway.
class OnceSpelling {
 public:
  /// @param lists_single_block whether the writer puts a single nested block in an array
  explicit OnceSpelling(bool lists_single_block) noexcept
      : shortest_list_(lists_single_block ? 1 : 2) {}

  /// Returns whether `append` may change `block`, which is at the position `at`.
  [[nodiscard]] bool may_change(BlockRef block, const AttributeBlocks& at) const {
    for (AttributeBlocks inner = at.first_inside(); !inner.empty(); inner = at.after(inner))
      if (!inner.first_inside().empty() || needs_form(block, inner)) return true;
    return false;
  }

  /// Appends a copy of `block` in that spelling.
  void append(Tape& out, BlockRef block, const AttributeBlocks& at) const {
    finish(out, TapeBuilder(out).open_like(block), block, at);
  }

 private:
  /// Appends the items of `block` to the block that is open at the offset `start`, and closes that.
  void finish(Tape& out, std::size_t start, BlockRef block, const AttributeBlocks& at) const {
    NameNumbers types;
    for (AttributeBlocks inner = at.first_inside(); !inner.empty(); inner = at.after(inner))
      if (needs_form(block, inner)) types.add(inner.name());
    for (const ItemRef item : block.items()) {
      const BlockRef nested = item.as_block();
      if (!nested) {
        out.append(item);
      } else if (types.contains(nested.type())) {
        append_generator(out, nested, at[nested.type()]);
      } else {
        append(out, nested, attributes_of(nested, at));
      }
    }
    TapeBuilder(out).close_block(start);
  }

  void append_generator(Tape& out, BlockRef block, const AttributeBlocks& at) const {
    const grammar::BlockType& dynamic = grammar::dynamic_block;
    const grammar::BlockType& content = grammar::dynamic_content_block;
    const std::string_view type = block.type();
    TapeBuilder builder(out);
    const std::size_t start = builder.open_block(dynamic, dynamic.name, {&type, 1}, block.where());
    builder.argument("for_each", grammar::Reading::expression);
    builder.list_of_number("0");
    builder.argument("iterator", grammar::Reading::expression);
    builder.text(once_iterator);
    finish(out, builder.open_block(content, content.name, {}, block.where()), block, at);
    builder.close_block(start);
  }

  /// Returns whether `parent` has blocks for `attribute` that do not make a valid list.
  [[nodiscard]] bool needs_form(BlockRef parent, const AttributeBlocks& attribute) const {
    if (!attribute.is_attribute()) return false;
    std::size_t count = 0;
    bool is_list = true;
    for (BlockRef block = parent.items().blocks().front(); block; block = block.next_block()) {
      if (!text::same_name(provided_type(block), attribute.name())) continue;
      if (is_dynamic_block(block)) {
        is_list = false;
        continue;
      }
      if (block.is_known() || block.label_count() != 0) return false;
      ++count;
      is_list = is_list && is_complete(block, attribute);
    }
    return count != 0 && (!is_list || count < shortest_list_);
  }

  /// Returns whether `block` has all members, and no comment, which would become one more.
  [[nodiscard]] bool is_complete(BlockRef block, const AttributeBlocks& attribute) const {
    // Names are distinct, so their total length shows whether one is missing. If one is misspelled
    // instead, Terraform rejects the list.
    std::size_t length = 0;
    for (const ItemRef item : block.items()) {
      if (item.tag() != Tag::argument) {
        if (item.as_comment() || is_dynamic_block(item)) return false;
        if (block.items().find(item.name()) != item) continue;
        if (needs_form(block, attribute[item.name()])) return false;
      }
      length += item.name().size() + 1;
    }
    const std::string_view members = attribute.members();
    return length == members.size() + 1 || is_completed_with_nulls(block.items(), members);
  }

  /// Where versions differ, a block may have the members of another version than the user's by
  /// chance. Only a null shows that the program has completed it on purpose.
  static bool is_completed_with_nulls(Items items, std::string_view versions) {
    bool has_null = false;
    for (const ArgumentRef argument : items.arguments())
      has_null = has_null || argument.value().is_null();
    for (std::size_t end = 0; has_null && end != std::string_view::npos;
         versions.remove_prefix(end + 1)) {
      end = versions.find('|');
      std::string_view members = versions.substr(0, end);
      while (items.find(grammar::take_word(members)))
        if (members.empty()) return true;
    }
    return false;
  }

  std::size_t shortest_list_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
