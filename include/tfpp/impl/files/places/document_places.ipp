// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/files/json/scanner.hpp>
#include <tfpp/impl/files/json/string.hpp>
#include <tfpp/impl/files/places/document_places.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE std::uint32_t entry_around(const Document& document, const char* node) {
  const PlainArray<BlockTree::Entry>& entries = document.tree().entries();
  const char* base = document.tape().data();
  const bool is_inside = node != nullptr && node >= base && node < base + document.tape().size();
  if (!is_inside) return BlockTree::none;
  std::uint32_t from = 0;
  auto to = static_cast<std::uint32_t>(entries.size());
  while (to - from > 1) {
    const std::uint32_t middle = from + (to - from) / 2;
    (base + entries[middle].block <= node ? from : to) = middle;
  }
  if (from == to) return BlockTree::none;
  const char* block = base + entries[from].block;
  return block <= node && node < after_item(block) ? from : BlockTree::none;
}

TFPP_INLINE bool is_in_header(const Document& document, const char* node) noexcept {
  const Tape& header = document.header();
  return node != nullptr && node >= header.data() && node < header.data() + header.size();
}

TFPP_INLINE DocumentPlaces::DocumentPlaces(const Document& document)
    : document_(document),
      text_(DocumentAccess::source(document).text),
      source_(DocumentAccess::source(document).name, text_,
              DocumentAccess::source(document).syntax),
      native_(DocumentAccess::source(document).syntax == Syntax::native
                  ? std::optional<HclItems>(document)
                  : std::nullopt),
      layout_(text_, native_ ? std::vector<JsonToken>() : scan_json(text_).tokens) {}

TFPP_INLINE std::optional<TextSpan> DocumentPlaces::find(const DocumentPart& part) const {
  if (native_) return find_native(*native_, part);
  if (is_in_header(document_, part.node)) return find_in_header(part);
  const std::uint32_t number = entry_around(document_, part.node);
  if (number == BlockTree::none) return std::nullopt;
  const BlockTree::Entry& entry = document_.tree().entry(number);
  const char* block = document_.tape().at(entry.block);
  if (entry.origin == BlockTree::none) return std::nullopt;
  const Id body = layout_.at_token(entry.origin);
  if (body == JsonLayout::none) return std::nullopt;
  return part.node == block ? brace(body, part) : find_in_body(block, body, part);
}

TFPP_INLINE std::uint32_t DocumentPlaces::entry_at(std::size_t offset) const {
  const PlainArray<BlockTree::Entry>& entries = document_.tree().entries();
  if (native_) {
    const auto* after = std::partition_point(
        entries.begin(), entries.end(),
        [offset](const BlockTree::Entry& entry) { return entry.origin <= offset; });
    const bool is_inside =
        after != entries.begin() &&
        offset < native_->place(document_.tape().at((after - 1)->block)).whole.end;
    return is_inside ? static_cast<std::uint32_t>(after - 1 - entries.begin()) : BlockTree::none;
  }
  std::uint32_t from = 0;
  auto to = static_cast<std::uint32_t>(entries.size());
  while (from != to) {
    const std::uint32_t middle = from + (to - from) / 2;
    const Id body = layout_.at_token(entries[middle].origin);
    if (body != JsonLayout::none && layout_.end(body) <= offset) {
      from = middle + 1;
    } else {
      to = middle;
    }
  }
  if (from == entries.size()) return BlockTree::none;
  const Id body = layout_.at_token(entries[from].origin);
  return body != JsonLayout::none && layout_.item_begin(body) <= offset ? from : BlockTree::none;
}

TFPP_INLINE TextSpan DocumentPlaces::find_native(const HclItems& items, const DocumentPart& part) {
  const HclPlace place = items.place(part.node);
  const Node node = read_node(part.node);
  if (node.tag == Tag::argument) return place.core;
  if (node.tag != Tag::block)
    return part.offset >= DocumentPart::first_label
               ? place.whole
               : items.within(part.node, {part.offset, part.offset + part.size});
  if (part.offset == DocumentPart::closing) return {place.core.begin, place.core.begin + 1};
  if (part.offset != DocumentPart::first_label || node.aux == 0) return items.head(part.node);
  return items.place(after_value(type_of_block(part.node))).whole;
}

TFPP_INLINE TextSpan DocumentPlaces::brace(Id body, const DocumentPart& part) const {
  if (part.offset == DocumentPart::definition) return brace(member_of_block(layout_, body, 0, 0));
  if (part.offset == DocumentPart::first_label)
    return name(member_of_block(layout_, body, read_node(part.node).aux, 1));
  if (part.offset != DocumentPart::closing) return brace(body);
  return {layout_.end(body) - 1, layout_.end(body)};
}

TFPP_INLINE TextSpan DocumentPlaces::name(Id value) const {
  if (!layout_.is_member(value)) return brace(value);
  return {layout_.name(value).begin, layout_.name(value).end};
}

TFPP_INLINE std::optional<TextSpan> DocumentPlaces::find_in_header(const DocumentPart& part) const {
  const Id root = layout_.at_token(0);
  if (root == JsonLayout::none || !layout_.is_object(root)) return std::nullopt;
  const char* around = part.node;
  DocumentAccess::header(document_).view().for_each_item([&](const char* item) {
    if (item <= part.node && part.node < after_item(item)) around = item;
  });
  for (Id child = layout_.first(root); child != JsonLayout::none; child = layout_.next(child)) {
    if (!layout_.is_named(child, text_of(around))) continue;
    if (around == part.node) return name(child);
    return find_in_value(value_of_argument(around), child, part);
  }
  return std::nullopt;
}

TFPP_INLINE std::optional<TextSpan> DocumentPlaces::find_in_body(const char* block, Id body,
                                                                 const DocumentPart& part) const {
  while (true) {
    const ItemPlace* around = item_around(block, body, part.node);
    if (around == nullptr) return std::nullopt;
    const Tag tag = read_node(around->item).tag;
    if (part.node == around->item)
      return tag == Tag::block ? brace(around->value, part) : name(around->value);
    if (tag == Tag::argument)
      return find_in_value(value_of_argument(around->item), around->value, part);
    if (tag != Tag::block) return name(around->value);
    block = around->item;
    body = around->value;
    // The node is the block's type or one of its labels.
    if (part.node < block + read_head(block).items) return brace(body);
  }
}

TFPP_INLINE const ItemPlace* DocumentPlaces::item_around(const char* block, Id body,
                                                         const char* node) const {
  const auto [known, is_new] = bodies_.try_emplace(block);
  std::vector<ItemPlace>& places = known->second;
  if (is_new) {
    const BodyItems items = items_of(block);
    places = BodyPlaces(layout_, body, items).places();
  }
  const auto after =
      std::upper_bound(places.begin(), places.end(), node,
                       [](const char* at, const ItemPlace& place) { return at < place.item; });
  if (after == places.begin() || node >= after_item((after - 1)->item)) return nullptr;
  return &*(after - 1);
}

TFPP_INLINE std::optional<TextSpan> DocumentPlaces::find_in_value(const char* value, Id id,
                                                                  const DocumentPart& part) const {
  while (part.node != value) {
    const Node node = read_node(value);
    const char* next = value + sizeof node;
    Id child = layout_.first(id);
    if (node.tag == Tag::object) {
      for (; child != JsonLayout::none; child = layout_.next(child)) {
        const char* member = after_value(next);
        if (part.node == next)
          return within(layout_.name(child).begin, layout_.name(child).end, next, part);
        if (part.node < after_value(member)) {
          next = member;
          break;
        }
        next = after_value(member);
      }
    } else if (node.tag == Tag::list) {
      for (; child != JsonLayout::none && part.node >= after_value(next);
           child = layout_.next(child))
        next = after_value(next);
    } else {
      return std::nullopt;
    }
    if (child == JsonLayout::none) return std::nullopt;
    value = next;
    id = child;
  }
  if (layout_.is_container(id)) return brace(id);
  return within(layout_.begin(id), layout_.end(id), value, part);
}

TFPP_INLINE TextSpan DocumentPlaces::within(std::size_t begin, std::size_t end, const char* node,
                                            const DocumentPart& part) const {
  if (part.offset == DocumentPart::whole || text_[begin] != '"') return {begin, end};
  // The tape may hold an expression without the `${ }` that surrounds it in the source.
  const std::string_view quoted = text_.substr(begin, end - begin);
  const std::size_t shift = decode_json_string(quoted).find(text_of(node));
  if (shift == std::string::npos) return {begin, end};
  return {begin + offset_in_json_string(quoted, shift + part.offset),
          begin + offset_in_json_string(quoted, shift + part.offset + part.size)};
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
