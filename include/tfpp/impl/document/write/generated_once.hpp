// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/attribute_positions.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/document/write/data_blocks.hpp>
#include <tfpp/impl/document/write/plain_json_writer.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

inline bool is_generated_once(BlockRef block) noexcept {
  const ValueRef iterator = is_dynamic_block(block) ? block.items().value("iterator") : ValueRef();
  return iterator && iterator.text() == once_iterator;
}

/// Gives nested blocks the form of `once_iterator`, unless their JSON is a valid list of complete
/// objects anyway.
class OnceSpelling {
 public:
  /// @param lists_single_block whether the writer puts a single nested block in an array
  explicit OnceSpelling(bool lists_single_block) noexcept
      : shortest_list_(lists_single_block ? 1 : 2) {}

  /// Lists the types of the blocks in a resource that need the form. Returns false if that is not
  /// all, because the resource has data that must become blocks, or may need the form further down.
  /// One pass instead of several saves 10 % of the benchmark's instructions.
  /// @param positions has found `at` for `resource`
  TFPP_FLATTEN bool survey(BlockRef resource, const AttributeBlocks& at,
                           const AttributeLookup& positions, GeneratedTypes& types) const {
    types.clear();
    bool needs_closer_look = false;
    bool has_comment = false;
    const AttributeLookup::Inner* last_complete = nullptr;
    for (const ItemRef item : resource.items()) {
      if (const ArgumentRef argument = item.as_argument()) {
        if (!may_hold_objects(argument.value())) continue;
        const AttributeLookup::Inner* const inner = positions.find(argument.name());
        if (inner != nullptr && !argument.is_known() &&
            DataBlocks(Syntax::json).is_rejected(argument.value(), inner->at))
          return false;
        continue;
      }
      const BlockRef block = item.as_block();
      const AttributeLookup::Inner* const inner =
          block ? positions.find(provided_type(block)) : nullptr;
      if (inner == nullptr) continue;
      std::size_t count = 0;
      std::size_t letters = 0;
      for (const ItemRef member : block.items()) {
        ++count;
        if (member.tag() == Tag::argument) {
          if (may_hold_objects(member.as_argument().value())) return false;
          letters += member.as_argument().name().size();
        } else if (member.tag() == Tag::block) {
          return false;
        } else {
          has_comment = true;
        }
      }
      if (count < inner->fewest_members && may_have_form(block)) {
        if (!is_one_of(types, inner->at.name())) types.push_back(inner->at.name());
      } else if (may_have_form(block) && has_length_of_members(letters + count, inner->at) &&
                 (inner == last_complete || is_followed_by_its_type(block))) {
        last_complete = inner;
      } else {
        needs_closer_look = true;
      }
    }
    // Complete blocks stay a list, unless a comment or another block prevents it.
    if (last_complete != nullptr && (has_comment || !types.empty())) needs_closer_look = true;
    if (needs_closer_look) list_types(resource, at, types);
    return true;
  }

  /// Appends a copy of `block` in which all blocks that need the form have it.
  void append(Tape& out, BlockRef block, const AttributeBlocks& at) const {
    finish(out, TapeBuilder(out).open_like(block), block, at);
  }

 private:
  /// Lists the types of the blocks directly in `block` that have a row and need the form.
  TFPP_NOINLINE void list_types(BlockRef block, const AttributeBlocks& at,
                                GeneratedTypes& types) const {
    types.clear();
    for (AttributeBlocks inner = at.first_inside(); !inner.empty(); inner = at.after(inner))
      if (needs_form(block, inner)) types.push_back(inner.name());
  }

  /// Appends the items of `block` to the block that is open at the offset `start`, and closes that.
  void finish(Tape& out, std::size_t start, BlockRef block, const AttributeBlocks& at) const {
    GeneratedTypes types;
    list_types(block, at, types);
    for (const ItemRef item : block.items()) {
      const BlockRef nested = item.as_block();
      if (!nested) {
        out.append(item);
        continue;
      }
      const AttributeBlocks inner = attributes_of(nested, at);
      if (is_one_of(types, nested.type()) || (inner.is_implied() && may_have_form(nested))) {
        append_generator(out, nested, inner);
      } else {
        append(out, nested, inner);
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

  static bool may_have_form(BlockRef block) noexcept {
    return !block.is_known() && block.label_count() == 0 &&
           block.row() != grammar::dynamic_content_block;
  }

  static bool is_followed_by_its_type(BlockRef block) noexcept {
    const BlockRef next = block.next_block();
    return next && text::same_name(next.type(), block.type());
  }

  /// Names are distinct, so their total length shows whether one is missing. If one is misspelled
  /// instead, Terraform rejects the list.
  /// @param length that of the names in a block, plus one for each
  static bool has_length_of_members(std::size_t length, const AttributeBlocks& attribute) noexcept {
    return length == attribute.members().size() + 1;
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
      if (!may_have_form(block)) return false;
      ++count;
      is_list = is_list && is_complete(block, attribute);
    }
    return count != 0 && (!is_list || count < shortest_list_);
  }

  /// Returns whether `block` has all members, and no comment, which would become one more.
  [[nodiscard]] bool is_complete(BlockRef block, const AttributeBlocks& attribute) const {
    std::size_t length = 0;
    for (const ItemRef item : block.items()) {
      if (item.tag() != Tag::argument) {
        if (item.as_comment() || is_dynamic_block(item)) return false;
        if (block.items().find(item.name()) != item) continue;
        if (needs_form(block, attribute.block(item.name()))) return false;
      }
      length += item.name().size() + 1;
    }
    return has_length_of_members(length, attribute) ||
           is_completed_with_nulls(block.items(), attribute.members());
  }

  /// Where versions differ, a block may have the members of another version than the user's by
  /// chance. Only a null shows that the program has completed it on purpose.
  static bool is_completed_with_nulls(Items items, std::string_view versions) {
    bool has_null = false;
    for (const ArgumentRef argument : items.arguments())
      has_null = has_null || argument.value().is_null();
    while (has_null && !versions.empty()) {
      std::string_view members = take_version(versions);
      while (items.find(grammar::take_word(members)))
        if (members.empty()) return true;
    }
    return false;
  }

  std::size_t shortest_list_;
};

}  // namespace tfpp::detail
