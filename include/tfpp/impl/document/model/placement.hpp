// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/argument_check.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/model/name.hpp>

#include <cstddef>
#include <string>
#include <string_view>

/// Checks items against the grammar row of their parent, and assigns rows to nested blocks and
/// readings to arguments.
namespace tfpp {
inline namespace v1 {
namespace detail {

inline bool is_block_of(const char* item, std::string_view type) noexcept {
  return read_node(item).tag == Tag::block && text_of(type_of_block(item)) == type;
}

/// Returns the grammar row for a nested block. Throws `Error` if `parent` does not allow the block.
inline const grammar::BlockType& nested_row(const grammar::BlockType& parent, const Name& type,
                                            Labels labels) {
  const bool unlisted = !type.is_listed() && parent.content != grammar::Content::closed;
  if (!unlisted) {
    if (const grammar::BlockType* row = grammar::find_block(parent, type.view())) {
      if (row == &grammar::provisioner_block && labels.size() == 1) {
        return grammar::provisioner_block_of(labels[0]);
      }
      return *row;
    }
  }
  const grammar::BlockType* row = grammar::unlisted_block(parent);
  const bool reserved = !unlisted && (grammar::is_reserved(parent, type.view()) ||
                                      grammar::find_argument(parent, type.view()) != nullptr);
  if (row == nullptr || reserved) fail_unknown(parent, "block", type.view());
  check_name(*row, type.view(), type.key().is_identifier());
  return *row;
}

/// Returns whether `parent` lists exactly this row for nested blocks without labels. This is faster
/// than a search by name.
inline bool is_listed_row(const grammar::BlockType& parent,
                          const grammar::BlockType& row) noexcept {
  for (const grammar::NestedBlock& place : parent.blocks)
    if (place.type == &row) return row.labels.empty();
  return false;
}

/// Returns whether the nested block may appear at most once.
inline bool is_single(const grammar::NestedBlock& place) noexcept {
  return place.occurrence == grammar::Occurrence::optional_once ||
         place.occurrence == grammar::Occurrence::exactly_once;
}

/// Throws if a block in [first_block, block) has the same type as `block`.
inline void check_occurrence(const char* first_block, const char* block) {
  const std::string_view type = text_of(type_of_block(block));
  for (const char* item = first_block; item != block; item = after_item(item)) {
    if (!is_block_of(item, type)) continue;
    fail({"only one ", type, " block is allowed here, but there are two, created at ",
          to_text(read_head(item).where), " and at ", to_text(read_head(block).where)});
  }
}

/// Throws if an item in [first, end) has one of the space-separated names in `excludes`.
inline void check_excludes(std::string_view excludes, const char* first, const char* end) {
  while (!excludes.empty()) {
    const std::string_view word = grammar::take_word(excludes);
    for (const char* item = first; item != end; item = after_item(item)) {
      const Node node = read_node(item);
      const bool same = node.tag == Tag::block
                            ? is_block_of(item, word)
                            : node.tag == Tag::argument && text_of(item, node) == word;
      if (same) {
        fail({"cannot be combined with ", word, "; use only one of them"});
      }
    }
  }
}

/// Throws if `block` conflicts with an earlier item or repeats a block that may appear only once.
/// `first` is the body's first item, and `first_block` is its first block.
inline void check_siblings(const grammar::BlockType& parent, const char* first,
                           const char* first_block, const char* block) {
  const grammar::NestedBlock* place =
      grammar::find_nested_block(parent, text_of(type_of_block(block)));
  if (place == nullptr) return;
  if (is_single(*place)) check_occurrence(first_block, block);
  check_excludes(place->excludes, first, block);
}

/// Returns whether an argument in [first, end) has one of the space-separated `names`.
inline bool has_argument_of(std::string_view names, const char* first, const char* end) noexcept {
  while (!names.empty()) {
    const std::string_view name = grammar::take_word(names);
    for (const char* item = first; item != end; item = after_item(item)) {
      if (read_node(item).tag == Tag::argument && text_of(item) == name) return true;
    }
  }
  return false;
}

/// Returns whether an escape block (`_`) in [first, end) sets `argument` or an alternative to it.
inline bool escape_has_argument_of(const grammar::Argument& argument, const char* first,
                                   const char* end) noexcept {
  for (const char* item = first; item != end; item = after_item(item)) {
    if (!is_block_of(item, grammar::argument_escape_block.name)) continue;
    const char* inner = item + read_head(item).items;
    if (has_argument_of(argument.name, inner, after_item(item)) ||
        has_argument_of(argument.excludes, inner, after_item(item)))
      return true;
  }
  return false;
}

/// Finds the required items that are missing from [first, end). Calls
/// `report_argument(const Argument&)` for each argument, then `report_block(const NestedBlock&)`
/// for each block.
template <class ReportArgument, class ReportBlock>
void for_each_missing(const grammar::BlockType& row, const char* first, const char* end,
                      const ReportArgument& report_argument, const ReportBlock& report_block) {
  for (const grammar::Argument& argument : row.arguments) {
    if (argument.required && !has_argument_of(argument.name, first, end) &&
        !has_argument_of(argument.excludes, first, end) &&
        !(row.escape_may_hold_required && escape_has_argument_of(argument, first, end)))
      report_argument(argument);
  }
  for (const grammar::NestedBlock& place : row.blocks) {
    if (!grammar::is_required(place)) continue;
    const char* item = first;
    while (item != end && !is_block_of(item, place.type->name)) item = after_item(item);
    if (item == end) report_block(place);
  }
}

inline void adopt_row(char* block, const grammar::BlockType& row);

/// Updates the reading of an argument and validates it, now that its row is known.
inline void adopt_argument(const char* first, char* item, const grammar::BlockType& row) {
  Node node = read_node(item);
  const std::string_view name = text_of(item, node);
  try {
    check_name(row, name, true);
    const grammar::Argument* listed = grammar::find_argument(row, name);
    const grammar::Reading reading = listed != nullptr ? listed->reading : row.rest;
    node.aux = static_cast<std::uint16_t>((node.aux & 0xFF00U) | static_cast<unsigned>(reading));
    write_node(item, node);
    check_argument(row, name, listed, item);
    if (listed != nullptr) check_excludes(listed->excludes, first, item);
  } catch (const Error& error) {
    fail({name, ": ", error.what()});
  }
}

/// Validates the items of a body, now that its row is known.
inline void adopt_items(char* first, const char* end, const grammar::BlockType& row) {
  const char* first_block = nullptr;
  for (char* item = first; item != end; item += after_item(item) - item) {
    const Node node = read_node(item);
    if (node.tag == Tag::argument) adopt_argument(first, item, row);
    if (node.tag != Tag::block) continue;
    if (first_block == nullptr) first_block = item;
    try {
      std::string_view labels[max_labels];
      const char* label = type_of_block(item);
      for (std::size_t i = 0; i < node.aux; ++i) labels[i] = text_of(label = after_value(label));
      const std::string_view type = text_of(type_of_block(item));
      const Name name(type);
      const grammar::BlockType& nested = nested_row(row, name, {labels, node.aux});
      check_labels(nested, type, {labels, node.aux});
      check_siblings(row, first, first_block, item);
      adopt_row(item, nested);
    } catch (const Error& error) {
      fail({describe_with_place(item), ": ", error.what()});
    }
  }
}

/// Assigns `row` to a block and validates its items against it.
inline void adopt_row(char* block, const grammar::BlockType& row) {
  BlockHead head = read_head(block);
  head.row = &row;
  write_head(block, head);
  adopt_items(block + head.items, after_item(block), row);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
