// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/json_string.hpp>
#include <tfpp/impl/load/json/scanner.hpp>
#include <tfpp/impl/load/places/document_places.hpp>

#include <algorithm>
#include <string>

namespace tfpp::detail {

TFPP_INLINE std::uint32_t entry_around(const Document& document, NodeRef node) {
  const PlainArray<BlockTree::Entry>& entries = tree_of(document).entries();
  if (!tape_of(document).holds(node)) return BlockTree::none;
  const auto* after = std::ranges::partition_point(
      entries, [&](const BlockTree::Entry& entry) { return block_of(document, entry) <= node; });
  const bool is_inside =
      after != entries.begin() && block_of(document, *(after - 1)).contains(node);
  return is_inside ? static_cast<std::uint32_t>(after - 1 - entries.begin()) : BlockTree::none;
}

TFPP_INLINE bool is_in_header(const Document& document, NodeRef node) noexcept {
  return header_of(document).holds(node);
}

TFPP_INLINE DocumentPlaces::DocumentPlaces(const Document& document)
    : document_(document),
      text_(DocumentAccess::source(document).text),
      source_(DocumentAccess::source(document).name, text_,
              DocumentAccess::source(document).syntax),
      native_(DocumentAccess::source(document).syntax == Syntax::native
                  ? std::optional<HclItems>(document)
                  : std::nullopt),
      layout_(text_, native_ ? PlainArray<JsonToken>() : scan_json(text_).tokens) {}

TFPP_INLINE std::optional<TextSpan> DocumentPlaces::find(const DocumentPart& part) const {
  if (native_) return find_native(*native_, part);
  if (is_in_header(document_, part.node)) return find_in_header(part);
  const std::uint32_t number = entry_around(document_, part.node);
  if (number == BlockTree::none) return std::nullopt;
  const BlockTree::Entry& entry = tree_of(document_).entry(number);
  const BlockRef block = block_of(document_, entry);
  if (entry.origin == BlockTree::none) return std::nullopt;
  const Id body = layout_.at_token(entry.origin);
  if (body == JsonLayout::none) return std::nullopt;
  return part.node == block ? brace(body, part) : find_in_body(block, body, part);
}

TFPP_INLINE std::uint32_t DocumentPlaces::entry_at(std::size_t offset) const {
  const PlainArray<BlockTree::Entry>& entries = tree_of(document_).entries();
  if (native_) {
    const auto* after = std::ranges::partition_point(
        entries, [offset](const BlockTree::Entry& entry) { return entry.origin <= offset; });
    const bool is_inside = after != entries.begin() &&
                           offset < native_->place(block_of(document_, *(after - 1))).whole.end;
    return is_inside ? static_cast<std::uint32_t>(after - 1 - entries.begin()) : BlockTree::none;
  }
  const auto* found = std::ranges::partition_point(entries, [&](const BlockTree::Entry& entry) {
    const Id body = layout_.at_token(entry.origin);
    return body != JsonLayout::none && layout_.end(body) <= offset;
  });
  const Id body = found == entries.end() ? JsonLayout::none : layout_.at_token(found->origin);
  const bool is_inside = body != JsonLayout::none && layout_.item_begin(body) <= offset;
  return is_inside ? static_cast<std::uint32_t>(found - entries.begin()) : BlockTree::none;
}

TFPP_INLINE TextSpan DocumentPlaces::find_native(const HclItems& items, const DocumentPart& part) {
  const HclPlace place = items.place(part.node);
  if (const ValueRef value = part.node.as_value(); value && part.offset < DocumentPart::first_label)
    return items.within(value, {part.offset, part.offset + part.size});
  const BlockRef block = part.node.as_block();
  if (!block) return part.node.as_argument() ? place.core : place.whole;
  if (part.offset == DocumentPart::closing) return {place.core.begin, place.core.begin + 1};
  if (part.offset != DocumentPart::first_label || block.label_count() == 0)
    return items.head(block);
  return items.place(block.labels().front()).whole;
}

TFPP_INLINE TextSpan DocumentPlaces::brace(Id body, const DocumentPart& part) const {
  if (part.offset == DocumentPart::definition) return brace(member_of_block(layout_, body, 0, 0));
  if (part.offset == DocumentPart::first_label)
    return name(
        member_of_block(layout_, body, static_cast<int>(part.node.as_block().label_count()), 1));
  if (part.offset != DocumentPart::closing) return brace(body);
  return {layout_.end(body) - 1, layout_.end(body)};
}

TFPP_INLINE TextSpan DocumentPlaces::name(Id value) const {
  if (!layout_.is_member(value)) return brace(value);
  return {layout_.name(value).begin, layout_.name(value).end};
}

TFPP_INLINE std::optional<TextSpan> DocumentPlaces::find_in_header(const DocumentPart& part) const {
  const Id root = layout_.at_token(0);
  if (!layout_.is_object(root)) return std::nullopt;
  ArgumentRef around;
  for (const ArgumentRef argument : header_of(document_).items().arguments())
    if (argument.contains(part.node)) around = argument;
  if (!around) return std::nullopt;
  for (Id child = layout_.first(root); child != JsonLayout::none; child = layout_.next(child)) {
    if (!layout_.is_named(child, around.name())) continue;
    if (around == part.node) return name(child);
    return find_in_value(around.value(), child, part);
  }
  return std::nullopt;
}

TFPP_INLINE std::optional<TextSpan> DocumentPlaces::find_in_body(BlockRef block, Id body,
                                                                 const DocumentPart& part) const {
  while (true) {
    const ItemPlace* around = item_around(block, body, part.node);
    if (around == nullptr) return std::nullopt;
    if (const ArgumentRef argument = around->item.as_argument(); argument && argument != part.node)
      return find_in_value(argument.value(), around->value, part);
    block = around->item.as_block();
    body = around->value;
    if (!block) return name(body);
    if (part.node == block) return brace(body, part);
    // The node is the block's type or one of its labels.
    if (block.items().empty() || part.node < block.items().front()) return brace(body);
  }
}

TFPP_INLINE const ItemPlace* DocumentPlaces::item_around(BlockRef block, Id body,
                                                         NodeRef node) const {
  const auto [known, is_new] = bodies_.try_emplace(block);
  std::vector<ItemPlace>& places = known->second;
  if (is_new) {
    const BodyItems items = items_of(block);
    places = BodyPlaces(layout_, body, items).places();
  }
  const auto after = std::ranges::upper_bound(
      places, node, [](NodeRef a, NodeRef b) { return a < b; }, &ItemPlace::item);
  if (after == places.begin() || !(after - 1)->item.contains(node)) return nullptr;
  return &*(after - 1);
}

TFPP_INLINE std::optional<TextSpan> DocumentPlaces::find_in_value(ValueRef value, Id id,
                                                                  const DocumentPart& part) const {
  while (part.node != value) {
    if (!value.is_compound()) return std::nullopt;
    auto inner = value.parts().begin();
    Id child = layout_.first(id);
    for (; child != JsonLayout::none; child = layout_.next(child), ++inner) {
      if (value.is_object()) {
        if (const ValueRef key = *inner++; part.node == key)
          return within(layout_.name(child).begin, layout_.name(child).end, key, part);
      }
      if ((*inner).contains(part.node)) break;
    }
    if (child == JsonLayout::none) return std::nullopt;
    value = *inner;
    id = child;
  }
  if (layout_.is_container(id)) return brace(id);
  return within(layout_.begin(id), layout_.end(id), value, part);
}

TFPP_INLINE TextSpan DocumentPlaces::within(std::size_t begin, std::size_t end, ValueRef node,
                                            const DocumentPart& part) const {
  if (part.offset == DocumentPart::whole || text_[begin] != '"') return {begin, end};
  // The tape may hold an expression without the `${ }` that surrounds it in the source.
  const std::string_view quoted = text_.substr(begin, end - begin);
  const std::size_t shift = decode_json_string(quoted).find(node.text());
  if (shift == std::string::npos) return {begin, end};
  return {begin + offset_in_json_string(quoted, shift + part.offset),
          begin + offset_in_json_string(quoted, shift + part.offset + part.size)};
}

}  // namespace tfpp::detail
