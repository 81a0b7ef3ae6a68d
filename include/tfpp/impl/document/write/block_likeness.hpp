// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar/built_ins.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>

#include <cstdint>
#include <string_view>

/// Guesses from its name and shape whether a JSON value stands for nested blocks.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns the type of a resource or backend.
inline std::string_view type_label_of(const char* block) noexcept {
  return read_node(block).aux == 0 ? std::string_view()
                                   : text_of(after_value(type_of_block(block)));
}

inline bool is_built_in_resource(const char* block) noexcept {
  return grammar::find_built_in_resource(*read_head(block).row, type_label_of(block)) != nullptr;
}

/// Returns whether the argument `item` of `block` is at a position that a provider defines.
inline bool needs_schema(const char* block, const char* item) noexcept {
  const grammar::BlockType& row = *read_head(block).row;
  return grammar::unlisted_block(row) != nullptr && !is_built_in_resource(block) &&
         row.rest != grammar::Reading::backend_argument &&
         grammar::find_argument(row, text_of(item)) == nullptr;
}

/// What a value looks like, from least to most like blocks.
enum class BlockLikeness : std::uint8_t { impossible, unlikely, likely };

inline BlockLikeness likeness_of(const char* value) {
  using enum BlockLikeness;
  const Node node = read_node(value);
  const char* end = after_value(value);
  if (node.tag == Tag::list) {
    for (const char* p = value + sizeof node; p != end; p = after_value(p))
      if (likeness_of(p) == impossible) return impossible;
    return node.size == 0 ? impossible : likely;
  }
  if (node.tag != Tag::object) return impossible;
  // Nearly all maps in providers' schemas are maps of strings.
  bool has_only_strings = true;
  for (const char* key = value + sizeof node; key != end; key = after_value(after_value(key))) {
    const std::string_view name = text_of(key);
    const bool is_name =
        text::is_identifier(name) &&
        name.find_first_not_of("abcdefghijklmnopqrstuvwxyz_0123456789") == std::string_view::npos;
    if (read_node(key).tag != Tag::text || !(is_name || name == comment_property))
      return impossible;
    const Tag tag = read_node(after_value(key)).tag;
    has_only_strings = has_only_strings && is_name && (tag == Tag::text || tag == Tag::expression);
  }
  return has_only_strings ? unlikely : likely;
}

/// Returns whether an undecided argument is written as nested blocks.
inline bool is_assumed_blocks(const char* item) {
  const BlockLikeness likeness = likeness_of(value_of_argument(item));
  if (likeness == BlockLikeness::impossible) return false;
  const std::string_view name = text_of(item);

  if (grammar::has_word("annotations data keepers labels parameters tags triggers variables vars",
                        name) &&
      read_node(value_of_argument(item)).tag == Tag::object)
    return false;
  return likeness == BlockLikeness::likely || grammar::has_word("features timeouts", name);
}

/// For an argument from native syntax that would be taken for blocks in JSON, returns its first
/// key, or its first object if that is empty. Writing this node as a template rules out blocks.
/// Returns null for any other argument.
inline const char* node_to_mark(const char* block, const char* item) {
  if (block == nullptr || (read_node(item).flags & never_blocks) == 0 || !is_assumed_blocks(item) ||
      !needs_schema(block, item))
    return nullptr;
  const char* value = value_of_argument(item);
  while (read_node(value).tag == Tag::list) value += sizeof(Node);
  return read_node(value).size == 0 ? value : value + sizeof(Node);
}

/// Returns `a` for the key `${"a"}`, which `node_to_mark` explains. Otherwise returns nothing.
inline std::string_view marked_name(const char* key) noexcept {
  const std::string_view source = text_of(key);
  if (read_node(key).tag != Tag::expression || source.size() <= 5 || !source.starts_with("${\"") ||
      !source.ends_with("\"}"))
    return {};
  const std::string_view name = source.substr(3, source.size() - 5);
  return text::is_identifier(name) || name == comment_property ? name : std::string_view();
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
