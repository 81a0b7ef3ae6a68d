// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/impl/document/view/block_walk.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>
#include <tfpp/impl/load/places/document_places.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace tfpp::detail {

// Locations. A rule reports each finding at a `DocumentPart`.

/// @param offset selects a part of the block, such as `DocumentPart::first_label`
inline DocumentPart part_of(const BlockView& block,
                            std::size_t offset = DocumentPart::whole) noexcept {
  return {node_of(block), offset};
}
inline DocumentPart part_of(const ValueReader& value) noexcept { return {node_of(value)}; }
/// Returns the location of a byte range in a string or an expression.
inline DocumentPart part_of(const ValueReader& value, std::size_t offset,
                            std::size_t size) noexcept {
  return {node_of(value), offset, size};
}
/// Returns the location of a node in the syntax tree of `value`.
inline DocumentPart part_of(const ValueReader& value, const SyntaxNode& node) noexcept {
  return part_of(value, node.begin_offset(), node.end_offset() - node.begin_offset());
}
/// Returns the location of a reference in `value`, up to the step `last` or to its last step.
inline DocumentPart part_of(const ValueReader& value, const ReferenceSteps& steps,
                            std::size_t last = SIZE_MAX) noexcept {
  return part_of(value, steps.node().begin_offset(), steps.end(last) - steps.node().begin_offset());
}

/// Returns the location of the name of an argument.
inline DocumentPart name_part_of(const BlockView& block, std::string_view argument) noexcept {
  return {Access::items(block).argument(argument)};
}

/// Returns the block that `part` stands for, or an absent view if it is something else.
inline BlockView block_at(const DocumentPart& part) noexcept {
  const NodeRef node = part.node;
  return node.as_block() ? BlockView(node.as_block()) : BlockView();
}
/// Returns whether `inner` is the block, argument or value at `outer`, or lies within it.
inline bool is_within(const DocumentPart& inner, const DocumentPart& outer) noexcept {
  const NodeRef node = outer.node;
  return node && node.contains(inner.node);
}
/// Like `is_within`, but false for the block itself.
inline bool is_in_body(const DocumentPart& inner, const BlockView& block) noexcept {
  return is_within(inner, part_of(block)) && inner.node != node_of(block);
}

// Blocks.

/// Returns whether two views show one block of one file.
inline bool is_same_block(const BlockView& a, const BlockView& b) noexcept {
  return node_of(a) == node_of(b);
}
inline bool has_argument(const BlockView& block, std::string_view name) noexcept {
  return static_cast<bool>(Access::items(block).argument(name));
}
inline std::string_view alias_of(const BlockView& provider) noexcept {
  return alias_of(node_of(provider));
}
inline std::string_view iterator_of(const BlockView& dynamic) noexcept {
  return iterator_of(node_of(dynamic));
}

/// An argument or a nested block.
class ItemView {
 public:
  ItemView(BlockRef parent, ItemRef item) noexcept : parent_(parent), item_(item) {}

  /// Returns the name of an argument or the type of a block.
  [[nodiscard]] std::string_view name() const noexcept { return item_.name(); }
  [[nodiscard]] bool is_argument() const noexcept { return static_cast<bool>(item_.as_argument()); }
  /// @pre `is_argument()`
  [[nodiscard]] ValueReader value() const noexcept {
    return {item_.as_argument().value(), place_of(parent_, item_.as_argument())};
  }
  /// @pre `!is_argument()`
  [[nodiscard]] BlockView block() const noexcept { return BlockView(item_.as_block()); }
  /// Returns the location of an argument's name, or of a block.
  [[nodiscard]] DocumentPart part() const noexcept { return {item_}; }

 private:
  BlockRef parent_;
  ItemRef item_;
};

/// Calls `f(const ItemView&)` for the arguments and nested blocks in order.
template <class F>
void for_each_item_in(const BlockView& block, const F& f) {
  for (const ItemRef item : Access::items(block))
    if (!item.as_comment()) f(ItemView(node_of(block), item));
}
/// Calls `f(name, value)` for the arguments for which `is_wanted(ArgumentRef)` holds. Making a
/// `ValueReader` costs more than most such tests.
/// @pre `block` is a real block, and not a view of an object.
template <class Test, class F>
void for_each_argument_if(const BlockView& block, const Test& is_wanted, const F& f) {
  for (const ArgumentRef argument : Access::items(block).arguments()) {
    if (!is_wanted(argument)) continue;
    f(argument.name(),
      ValueReader(argument.value(), place_of(node_of(block), argument, Access::owner(block))));
  }
}
/// Calls `f(const BlockView&)` for the nested blocks. Unlike `blocks()`, allocates nothing.
template <class F>
void for_each_block_in(const BlockView& block, const F& f) {
  for (const BlockRef nested : Access::items(block).blocks()) f(BlockView(nested));
}
/// Calls `f(const ValuePosition&)` for every value and key, at any depth.
template <class F>
void for_each_value_in(const BlockView& block, const F& f) {
  walk_block(node_of(block), f);
}

// How a value is written. Unlike `ValueReader::kind`, these never parse it. An absent value has
// none of these forms.

/// Returns whether a value is written as a string, which may be a template.
inline bool is_written_string(const ValueReader& value) noexcept {
  return value.exists() && node_of(value).is_text();
}
inline bool is_written_expression(const ValueReader& value) noexcept {
  return value.exists() && node_of(value).is_expression();
}
inline bool is_written_number(const ValueReader& value) noexcept {
  return value.exists() && node_of(value).tag() == Tag::number;
}
inline bool is_written_bool(const ValueReader& value) noexcept {
  return value.exists() && node_of(value).tag() == Tag::boolean;
}
/// Returns whether a value is written as a string or an expression, whose text `text_in` returns.
inline bool holds_text(const ValueReader& value) noexcept {
  return is_written_string(value) || is_written_expression(value);
}
/// Returns whether the template markers in a value are active.
inline bool is_raw_value(const ValueReader& value) noexcept {
  return value.exists() && node_of(value).is_verbatim();
}
inline bool may_refer_to_anything(const ValueReader& value) noexcept {
  return value.exists() && may_refer_to_anything(node_of(value));
}
/// Returns how Terraform interprets a value. Only one that `holds_text` can be more than data.
inline TextRole text_role_of(const ValueReader& value, bool is_key = false) noexcept {
  return holds_text(value) ? role_of(node_of(value), place_of(value).reading, is_key)
                           : TextRole::data;
}

// Syntax. The loader has already reported the values that do not parse.

/// Calls `found(const SyntaxTree&)` if `role` makes the value an expression or a template that
/// parses. Linear.
template <class Found>
void with_syntax_as(const ValueReader& value, TextRole role, const Found& found) {
  if (role != TextRole::native && role != TextRole::template_text) return;
  const std::string_view text = node_of(value).text();
  const ParsedSyntax parsed =
      role == TextRole::template_text ? parse_template(text) : parse_expression(text);
  if (parsed.ok()) found(parsed.tree());
}

/// Parses a value that Terraform reads as an expression without `${ }`, such as an address.
inline std::optional<ParsedSyntax> parse_bare(const ValueReader& value) {
  if (!holds_text(value)) return std::nullopt;
  ParsedSyntax parsed = parse_expression(text_in(value));
  if (!parsed.ok()) return std::nullopt;
  return parsed;
}
/// Like `parse_bare`, but returns only a reference.
inline std::optional<ParsedSyntax> parse_bare_reference(const ValueReader& value) {
  std::optional<ParsedSyntax> parsed = parse_bare(value);
  if (parsed && parsed->tree().root().kind() != SyntaxKind::reference) parsed.reset();
  return parsed;
}

}  // namespace tfpp::detail
