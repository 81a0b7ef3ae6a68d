// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/body_store.hpp>
#include <tfpp/impl/document/model/placement.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>
#include <tfpp/impl/meaning/compare/body_parts.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE void BodyParts::add_items(const char* item, const char* end,
                                      const grammar::BlockType& row) {
  for (; item != end; item = after_item(item)) {
    const Node node = read_node(item);
    if (node.tag == Tag::comment) {
      if (with_comments_) comments_.add_item(item);
    } else if (node.tag == Tag::argument) {
      add_argument({text_of(item, node), BodyPart::Kind::value,
                    static_cast<grammar::Reading>(node.aux & 0xFFU), value_of_argument(item),
                    (node.flags & never_blocks) != 0},
                   row);
    } else if (read_head(item).row == &grammar::dynamic_block && node.aux == 1) {
      const char* generated = after_value(type_of_block(item));
      parts_.push_back({text_of(generated), BodyPart::Kind::generator, {}, item});
    } else {
      parts_.push_back({text_of(type_of_block(item)), BodyPart::Kind::block, {}, item});
    }
  }
}

TFPP_INLINE void BodyParts::add_block(const char* block) {
  const BlockHead head = read_head(block);
  add_items(block + head.items, after_item(block), *head.row);
}

TFPP_INLINE void BodyParts::add_value(const char* value, const grammar::BlockType& row) {
  const Node node = read_node(value);
  if (node.tag == Tag::list) {
    for (const char* p = value + sizeof node; p != after_value(value); p = after_value(p))
      add_value(p, row);
  }
  if (node.tag != Tag::object) return;
  for (const char* key = value + sizeof node; key != after_value(value);) {
    const char* member = after_value(key);
    add_member(text_of(key), member, row);
    key = after_value(member);
  }
}

TFPP_INLINE void BodyParts::add_member(std::string_view name, const char* value,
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
    return add_generators(part.at);
  parts_.push_back(part);
}

TFPP_INLINE void BodyParts::add_generators(const char* value) {
  const Node node = read_node(value);
  if (node.tag == Tag::list) {
    for (const char* p = value + sizeof node; p != after_value(value); p = after_value(p))
      add_generators(p);
  } else if (node.tag == Tag::object) {
    for (const char* key = value + sizeof node; key != after_value(value);) {
      const char* member = after_value(key);
      parts_.push_back({text_of(key), BodyPart::Kind::generator_value, {}, member});
      key = after_value(member);
    }
  } else {
    parts_.push_back({grammar::dynamic_block.name, BodyPart::Kind::value, {}, value});
  }
}

TFPP_INLINE void BodyElement::add_to(BodyParts& parts) const {
  if (is_block) {
    parts.add_block(at);
  } else {
    parts.add_value(at, *row);
  }
}

TFPP_INLINE std::string written_label(const BodyElement& element, std::size_t label) {
  const Node node = read_node(element.labels[label]);
  const std::string_view text = text_of(element.labels[label], node);
  std::string out;
  const bool is_plain = node.tag == Tag::text && (node.flags & text::template_escape) == 0;
  if (element.is_block || is_plain || (node.flags & (verbatim | is_template)) != 0) {
    out = text;
  } else if (node.tag == Tag::expression) {
    out.append("${").append(text).append("}");
  } else {
    text::append_template_escaped(out, text);
  }
  return out;
}

TFPP_INLINE int compare_labels(const BodyElement& a, const BodyElement& b) {
  const auto is_plain = [](const char* label) {
    const Node node = read_node(label);
    return node.tag == Tag::text && (node.flags & text::template_escape) == 0;
  };
  for (std::size_t i = 0; i < a.label_count && i < b.label_count; ++i) {
    const int order = is_plain(a.labels[i]) && is_plain(b.labels[i])
                          ? text_of(a.labels[i]).compare(text_of(b.labels[i]))
                          : written_label(a, i).compare(written_label(b, i));
    if (order != 0) return order;
  }
  return int{a.label_count} - int{b.label_count};
}

TFPP_INLINE bool BodyElements::add(const BodyPart& part) {
  BodyElement element{.row = row_};
  switch (part.kind) {
    case BodyPart::Kind::value:
      return !part.is_data && add_labeled(part.at, element);
    case BodyPart::Kind::generator_value:
      element.row = &grammar::dynamic_block;
      element.generates = true;
      return add_bodies(part.at, element);
    case BodyPart::Kind::generator:
      element.generates = true;
      break;
    case BodyPart::Kind::block: {
      const char* label = type_of_block(part.at);
      for (; element.label_count != read_node(part.at).aux; ++element.label_count)
        element.labels[element.label_count] = label = after_value(label);
      break;
    }
  }
  element.at = part.at;
  element.row = read_head(part.at).row;
  element.is_block = true;
  elements_.push_back(element);
  return true;
}

TFPP_INLINE bool BodyElements::add_labeled(const char* value, const BodyElement& element) {
  const Node node = read_node(value);
  if (element.label_count == labels_) return add_bodies(value, element);
  if (node.tag == Tag::list) {
    for (const char* p = value + sizeof node; p != after_value(value); p = after_value(p)) {
      if (read_node(p).tag != Tag::object || !add_labeled(p, element)) return false;
    }
    return true;
  }
  if (node.tag != Tag::object) return false;
  for (const char* key = value + sizeof node; key != after_value(value);) {
    const char* member = after_value(key);
    BodyElement labeled = element;
    labeled.labels[labeled.label_count++] = key;
    if (row_ == &grammar::provisioner_block)
      labeled.row = &grammar::provisioner_block_of(text_of(key));
    if (!add_labeled(member, labeled)) return false;
    key = after_value(member);
  }
  return true;
}

TFPP_INLINE bool BodyElements::add_bodies(const char* value, BodyElement element) {
  const Node node = read_node(value);
  if (node.tag == Tag::null) return true;
  if (node.tag == Tag::object) {
    add_body(value, element);
    return true;
  }
  if (node.tag != Tag::list) return false;
  for (const char* p = value + sizeof node; p != after_value(value); p = after_value(p)) {
    if (!is_body(p)) return false;
    add_body(p, element);
  }
  return true;
}

TFPP_INLINE void BodyElements::add_body(const char* value, BodyElement element) {
  element.at = value;
  elements_.push_back(element);
}

TFPP_INLINE bool BodyElements::is_body(const char* value) noexcept {
  const Node node = read_node(value);
  if (node.tag != Tag::list) return node.tag == Tag::object || node.tag == Tag::null;
  for (const char* p = value + sizeof node; p != after_value(value); p = after_value(p)) {
    if (read_node(p).tag != Tag::object) return false;
  }
  return true;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
