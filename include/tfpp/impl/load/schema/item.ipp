// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/schema/item.hpp>
#include <tfpp/impl/base/inline.hpp>

#include <utility>

namespace tfpp {

TFPP_INLINE bool SchemaItem::is_attribute_as_blocks() const noexcept {
  return !has(Record::block | Record::nested) && type().kind() != Record::Kind::map &&
         type().element().kind() == Record::Kind::object;
}

TFPP_INLINE NestingMode SchemaItem::nesting() const noexcept {
  if (type().kind() == Record::Kind::list) return NestingMode::list;
  if (type().kind() == Record::Kind::set) return NestingMode::set;
  if (type().kind() == Record::Kind::map) return NestingMode::map;
  return has(Record::group) ? NestingMode::group : NestingMode::single;
}

TFPP_INLINE std::size_t SchemaItem::max_items() const noexcept {
  if (!is_block()) return 0;
  return type().is_collection() ? notes().word(Record::maximum) : 1;
}

TFPP_INLINE SchemaItem SchemaType::operator[](std::string_view name) const noexcept {
  const SchemaRange<SchemaItem> all = attributes();
  for (std::size_t first = 0, end = all.size(); first != end;) {
    const std::size_t middle = first + (end - first) / 2;
    const int order = all[middle].name().compare(name);
    if (order == 0) return all[middle];
    if (order < 0) {
      first = middle + 1;
    } else {
      end = middle;
    }
  }
  return {};
}

TFPP_INLINE std::string SchemaType::text() const {
  std::string out;
  append_to(out, /*is_brief=*/false);
  return out;
}

TFPP_INLINE std::string SchemaType::brief_text() const {
  std::string out;
  append_to(out, /*is_brief=*/true);
  return out;
}

TFPP_INLINE void SchemaType::append_to(std::string& out, bool is_brief) const {
  out += kind() == Kind::signature ? "function" : grammar::type_word(detail::value_kind(kind()));
  std::string_view separator;
  if (is_collection()) {
    element().append_to(out += '(', is_brief);
    out += ')';
  } else if (kind() == Kind::tuple) {
    out += "([";
    for (const SchemaType each : elements())
      each.append_to(out += std::exchange(separator, ", "), is_brief);
    out += "])";
  } else if (kind() == Kind::object && !is_brief) {
    out += "({";
    for (const SchemaItem each : attributes()) {
      out.append(std::exchange(separator, ", ")).append(each.name());
      each.type().append_to(out += each.is_required() ? " = " : " = optional(", is_brief);
      if (!each.is_required()) out += ')';
    }
    out += "})";
  }
}

}  // namespace tfpp
