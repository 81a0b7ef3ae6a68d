// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/model/name.hpp>
#include <tfpp/impl/document/model/argument_check.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/model/unlisted_blocks.hpp>
#include <tfpp/impl/document/tape/item_encoder.hpp>

#include <string_view>

/// Checks items against the grammar row of their parent, and assigns rows to nested blocks and
/// readings to arguments.
namespace tfpp::detail {

/// Returns the grammar row for a nested block. Throws `Error` if `parent` does not allow the block.
inline const grammar::BlockType& nested_row(const grammar::BlockType& parent, const Name& type,
                                            Labels labels) {
  const bool unlisted = !type.is_listed() && parent.content != grammar::Content::closed;
  if (!unlisted) {
    if (const grammar::BlockType* row = grammar::find_block(parent, type.view())) {
      if (row == grammar::provisioner_block && labels.size() == 1) {
        return grammar::provisioner_block_of(labels[0]);
      }
      return *row;
    }
  }
  const bool reserved = !unlisted && (grammar::is_reserved(parent, type.view()) ||
                                      grammar::find_argument(parent, type.view()) != nullptr);
  if (reserved) fail_unknown(parent, "block", type.view());
  const grammar::BlockType& row = unlisted_row(parent, type.view());
  check_name(row, type.view(), Access::key(type).is_identifier());
  return row;
}

/// Returns whether `parent` lists exactly this row for nested blocks without labels. This is faster
/// than a search by name.
inline bool is_listed_row(const grammar::BlockType& parent,
                          const grammar::BlockType& row) noexcept {
  for (const grammar::NestedBlock& place : parent.blocks)
    if (place.type == row) return row.labels.empty();
  return false;
}

/// Returns whether the nested block may appear at most once.
inline bool is_single(const grammar::NestedBlock& place) noexcept {
  return place.occurrence == grammar::Occurrence::optional_once ||
         place.occurrence == grammar::Occurrence::exactly_once;
}

/// Throws if one of `earlier` is a block with the same type as `block`.
inline void check_occurrence(Items earlier, BlockRef block) {
  if (const BlockRef other = earlier.block(block.type())) {
    fail({"only one ", block.type(), " block is allowed here, but there are two, created at ",
          block_place(other), " and at ", block_place(block),
          "; to change the first, call edit_blocks(\"", block.type(),
          "\", ...); to replace it, call erase_blocks(\"", block.type(), "\") first"});
  }
}

/// Throws if one of `items` has one of the space-separated names in `excludes`.
inline void check_excludes(std::string_view excludes, Items items) {
  while (!excludes.empty()) {
    const std::string_view word = grammar::take_word(excludes);
    if (items.find(word)) fail({"cannot be combined with ", word, "; use only one of them"});
  }
}

/// Throws if `block` conflicts with one of `earlier`, or repeats a block that may appear only once.
/// @param first_similar Where to start looking for a block of the same type. May be null.
inline void check_siblings(const grammar::BlockType& parent, Items earlier, BlockRef first_similar,
                           BlockRef block) {
  // Comparing rows is faster than comparing names.
  const grammar::NestedBlock* place = parent.blocks.begin();
  while (place != parent.blocks.end() && place->type != block.row()) ++place;
  if (place == parent.blocks.end()) place = grammar::find_nested_block(parent, block.type());
  if (place == nullptr) return;
  if (first_similar && is_single(*place)) check_occurrence(earlier.from(first_similar), block);
  check_excludes(place->excludes, earlier);
}

/// Returns whether `items` has an argument with one of the space-separated `names`.
inline bool has_argument_of(std::string_view names, Items items) noexcept {
  while (!names.empty())
    if (items.argument(grammar::take_word(names))) return true;
  return false;
}

/// Returns whether `items` sets `argument` or an alternative to it.
inline bool sets(Items items, const grammar::Argument& argument) noexcept {
  return has_argument_of(argument.name, items) || has_argument_of(argument.excludes, items);
}

/// Returns whether an escape block (`_`) among `items` sets `argument` or an alternative to it.
inline bool escape_sets(Items items, const grammar::Argument& argument) noexcept {
  for (const BlockRef block : items.blocks())
    if (block.type() == grammar::argument_escape_block.name && sets(block.items(), argument))
      return true;
  return false;
}

/// Finds the required items that `items` lacks. Calls `report_argument(const Argument&)` for each
/// argument, then `report_block(const NestedBlock&)` for each block.
template <class ReportArgument, class ReportBlock>
void for_each_missing(const grammar::BlockType& row, Items items,
                      const ReportArgument& report_argument, const ReportBlock& report_block) {
  for (const grammar::Argument& argument : row.arguments) {
    if (argument.required && !sets(items, argument) &&
        !(row.escape_may_hold_required && escape_sets(items, argument)))
      report_argument(argument);
  }
  for (const grammar::NestedBlock& place : row.blocks)
    if (grammar::is_required(place) && !items.block(place.type->name)) report_block(place);
}

inline void adopt_row(Tape& tape, BlockRef block, const grammar::BlockType& row);

/// Updates the reading of an argument on `tape` and validates it, now that its row is known.
inline void adopt_argument(Tape& tape, Items earlier, ArgumentRef argument,
                           const grammar::BlockType& row) {
  const std::string_view name = argument.name();
  try {
    check_name(row, name, true);
    const grammar::Argument* listed = grammar::find_argument(row, name);
    set_reading(tape, tape.offset_of(argument), listed != nullptr ? listed->reading : row.rest);
    check_argument(row, name, listed, argument.value());
    if (listed != nullptr) check_excludes(listed->excludes, earlier);
  } catch (const Error& error) {
    fail({name, ": ", error.what()});
  }
}

/// Validates the items of a body on `tape`, now that its row is known.
inline void adopt_items(Tape& tape, Items items, const grammar::BlockType& row) {
  BlockRef first_block;
  for (const ItemRef item : items) {
    if (const ArgumentRef argument = item.as_argument())
      adopt_argument(tape, items.before(item), argument, row);
    const BlockRef block = item.as_block();
    if (!block) continue;
    if (!first_block) first_block = block;
    try {
      const LabelTexts labels(block);
      const Name type(block.type());
      const grammar::BlockType& nested = nested_row(row, type, labels);
      check_labels(nested, block.type(), labels);
      check_siblings(row, items.before(block), first_block, block);
      adopt_row(tape, block, nested);
    } catch (const Error& error) {
      fail({describe_with_place(block), ": ", error.what()});
    }
  }
}

/// Assigns `row` to a block on `tape`, and validates its items against it.
inline void adopt_row(Tape& tape, BlockRef block, const grammar::BlockType& row) {
  set_row(tape, tape.offset_of(block), row);
  adopt_items(tape, block.items(), row);
}

}  // namespace tfpp::detail
