// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/compare/body_parts.hpp>
#include <tfpp/impl/document/write/backend_arguments.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>

namespace tfpp::detail {

TFPP_INLINE bool BodyPart::is_ordered_in(const grammar::BlockType& row) const noexcept {
  if (!reads_sets(reading)) return false;
  const grammar::Argument* listed = grammar::find_argument(row, name);
  return listed != nullptr && listed->ordered;
}

TFPP_INLINE void BodyParts::add_item(ItemRef item, const grammar::BlockType& row) {
  if (const ArgumentRef argument = item.as_argument()) {
    add_argument({argument.name(), BodyPart::Kind::value, argument.reading(), argument.value(),
                  argument.is_never_blocks()},
                 row);
  } else if (const BlockRef block = item.as_block()) {
    if (block.row() == grammar::dynamic_block && block.label_count() == 1) {
      parts_.push_back({block.label(0), BodyPart::Kind::generator, {}, block});
    } else {
      parts_.push_back({block.type(), BodyPart::Kind::block, {}, block});
    }
  } else if (with_comments_) {
    comments_.add_item(item.as_comment());
  }
}

TFPP_INLINE void BodyParts::add_items(Items items, const grammar::BlockType& row) {
  for (const ItemRef item : items) add_item(item, row);
}

TFPP_INLINE void BodyParts::add_block(BlockRef block) {
  const bool is_backend = block.row().rest == grammar::Reading::backend_argument;
  for (const ItemRef item : block.items()) {
    add_item(item, block.row());
    if (is_backend && is_argument_of_backend(block, item.as_block()))
      parts_.back().is_written_as_argument = true;
  }
}

TFPP_INLINE void BodyParts::add_value(ValueRef value, const grammar::BlockType& row) {
  for (const ValueRef element : value.elements()) add_value(element, row);
  for (const auto [key, member] : value.members()) add_member(key.text(), member, row);
}

TFPP_INLINE void BodyParts::add_member(std::string_view name, ValueRef value,
                                       const grammar::BlockType& row) {
  if (name == comment_property) {
    if (with_comments_) comments_.add_value(value);
  } else {
    add_argument({name, BodyPart::Kind::value, grammar::reading_of(row, name), value}, row);
  }
}

TFPP_INLINE void BodyParts::add_argument(const BodyPart& part, const grammar::BlockType& row) {
  if (part.name == grammar::dynamic_block.name && !part.is_data &&
      row.content == grammar::Content::provider_schema)
    return add_generators(part.at.as_value());
  parts_.push_back(part);
}

TFPP_INLINE void BodyParts::add_generators(ValueRef value) {
  if (!value.is_compound())
    parts_.push_back({grammar::dynamic_block.name, BodyPart::Kind::value, {}, value});
  for (const ValueRef element : value.elements()) add_generators(element);
  for (const auto [key, member] : value.members())
    parts_.push_back({key.text(), BodyPart::Kind::generator_value, {}, member});
}

TFPP_INLINE void BodyElement::add_to(BodyParts& parts) const {
  if (is_block()) {
    parts.add_block(at.as_block());
  } else {
    parts.add_value(at.as_value(), *row);
  }
}

TFPP_INLINE BodyElement element_of(BlockRef block) noexcept {
  BodyElement element{.at = block, .row = &block.row()};
  for (const ValueRef label : block.labels()) element.labels[element.label_count++] = label;
  return element;
}

inline bool is_plain_label(ValueRef label) noexcept {
  return !label || (label.is_text() && !label.needs_template_escape());
}

TFPP_INLINE std::string written_label(const BodyElement& element, std::size_t label) {
  const ValueRef key = element.labels[label];
  std::string out;
  if (element.is_block() || is_plain_label(key) || key.is_verbatim() || key.is_template()) {
    out = element.label(label);
  } else if (key.is_expression()) {
    out.append("${").append(key.text()).append("}");
  } else {
    text::append_template_escaped(out, key.text());
  }
  return out;
}

TFPP_INLINE int compare_labels(const BodyElement& a, const BodyElement& b) {
  for (std::size_t i = 0; i < a.label_count && i < b.label_count; ++i) {
    const int order = is_plain_label(a.labels[i]) && is_plain_label(b.labels[i])
                          ? a.label(i).compare(b.label(i))
                          : written_label(a, i).compare(written_label(b, i));
    if (order != 0) return order;
  }
  return int{a.label_count} - int{b.label_count};
}

TFPP_INLINE bool BodyElements::add(const BodyPart& part) {
  switch (part.kind) {
    case BodyPart::Kind::value:
      return !part.is_data && add_labeled(part.at.as_value(), {.row = row_});
    case BodyPart::Kind::generator_value:
      return add_bodies(part.at.as_value(), {.row = &grammar::dynamic_block, .generates = true});
    case BodyPart::Kind::generator:
      elements_.push_back({.at = part.at, .row = &grammar::dynamic_block, .generates = true});
      break;
    case BodyPart::Kind::block:
      return add_block(part.at.as_block());
  }
  return true;
}

/// Returns whether the names of the arguments of `block` may be labels. If JSON repeats the key in
/// `"disk": {"x": {}}`, it loads as a block `disk` without labels that has an argument `x`.
inline bool may_hold_labels(BlockRef block) noexcept {
  for (const ItemRef item : block.items())
    if (!item.as_argument() || item.as_argument().is_decided()) return false;
  return block.label_count() == 0 && !block.items().empty();
}

TFPP_INLINE bool BodyElements::add_block(BlockRef block) {
  if (labels_ == 0 || !may_hold_labels(block)) {
    elements_.push_back(element_of(block));
    return true;
  }
  for (const ArgumentRef label : block.items().arguments()) {
    if (!add_labeled(label.value(), {.row = row_, .label_count = 1, .first_label = label}))
      return false;
  }
  return true;
}

TFPP_INLINE bool BodyElements::add_labeled(ValueRef value, const BodyElement& element) {
  if (element.label_count == labels_) return add_bodies(value, element);
  for (const ValueRef part : value.elements()) {
    if (!part.is_object() || !add_labeled(part, element)) return false;
  }
  for (const auto [key, member] : value.members()) {
    BodyElement labeled = element;
    labeled.labels[labeled.label_count++] = key;
    if (row_ == grammar::provisioner_block)
      labeled.row = &grammar::provisioner_block_of(key.text());
    if (!add_labeled(member, labeled)) return false;
  }
  return value.is_compound();
}

TFPP_INLINE bool BodyElements::add_bodies(ValueRef value, BodyElement element) {
  if (value.is_null()) return true;
  for (const ValueRef body : value.elements_or_self()) {
    if (!is_body(body)) return false;
    element.at = body;
    elements_.push_back(element);
  }
  return true;
}

TFPP_INLINE bool BodyElements::is_body(ValueRef value) noexcept {
  for (const ValueRef part : value.elements()) {
    if (!part.is_object()) return false;
  }
  return value.is_compound() || value.is_null();
}

}  // namespace tfpp::detail
