// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/comment_slots.hpp>
#include <tfpp/impl/document/model/unlisted_blocks.hpp>
#include <tfpp/impl/language/grammar/built_ins.hpp>
#include <tfpp/impl/language/grammar/provider_habits.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>

#include <cstdint>

/// Guesses from its name and shape whether a JSON value stands for nested blocks.
namespace tfpp::detail {

inline bool is_built_in_resource(BlockRef block) noexcept {
  return find_built_in_resource(block.row(), block.label(0)) != nullptr;
}

/// Returns whether `argument` of `block` is at a position that a provider defines.
inline bool needs_schema(BlockRef block, ArgumentRef argument) noexcept {
  const grammar::BlockType& row = block.row();
  return allows_unlisted_blocks(row) && !is_built_in_resource(block) &&
         row.rest != grammar::Reading::backend_argument &&
         grammar::find_argument(row, argument.name()) == nullptr;
}

/// What a value looks like, from least to most like blocks.
enum class BlockLikeness : std::uint8_t { impossible, unlikely, likely };

inline BlockLikeness likeness_of(ValueRef value) {
  using enum BlockLikeness;
  if (value.is_list()) {
    for (const ValueRef element : value.elements())
      if (likeness_of(element) == impossible) return impossible;
    return value.empty() ? impossible : likely;
  }
  if (!value.is_object()) return impossible;
  // Nearly all maps in providers' schemas are maps of strings.
  bool has_only_strings = true;
  for (const auto [key, member] : value.members()) {
    const bool is_name = may_be_provider_name(key.text());
    if (!key.is_text() || !(is_name || key.text() == comment_property)) return impossible;
    has_only_strings = has_only_strings && is_name && (member.is_text() || member.is_expression());
  }
  return has_only_strings ? unlikely : likely;
}

/// Returns whether `value` is `null` or `[]`, which JSON also allows for a type without blocks.
inline bool means_no_blocks(ValueRef value) noexcept {
  return value.is_null() || (value.is_list() && value.empty());
}

/// Returns whether an undecided argument is written as nested blocks.
inline bool is_assumed_blocks(ArgumentRef argument) {
  const BlockLikeness likeness = likeness_of(argument.value());
  if (likeness == BlockLikeness::impossible) return false;
  if (argument.value().is_object() && usually_names_map(argument.name())) return false;
  return likeness == BlockLikeness::likely || usually_names_block(argument.name());
}

/// For an argument from native syntax that would be taken for blocks in JSON, returns its first
/// key, or its first object if that is empty. Writing this node as a template rules out blocks.
/// Returns a null cursor for any other argument.
inline ValueRef node_to_mark(BlockRef block, ArgumentRef argument) {
  if (!block || !argument.is_never_blocks() || !is_assumed_blocks(argument) ||
      !needs_schema(block, argument))
    return {};
  ValueRef value = argument.value();
  while (value.is_list()) value = value.elements().front();
  return value.empty() ? value : value.members().front().key;
}

}  // namespace tfpp::detail
