// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/value.hpp>
#include <tfpp/impl/base/empty.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/normalization.hpp>
#include <tfpp/impl/evaluate/number_operations.hpp>

#include <algorithm>

namespace tfpp {

TFPP_INLINE EvaluatedValue EvaluatedValue::count(std::size_t value) {
  return number(EvaluatedNumber(static_cast<std::int32_t>(value)));
}

TFPP_INLINE bool EvaluatedValue::as_bool() const { return std::get<bool>(data_); }

TFPP_INLINE const EvaluatedNumber& EvaluatedValue::as_number() const {
  return std::get<EvaluatedNumber>(data_);
}

TFPP_INLINE const std::string& EvaluatedValue::as_string() const {
  return *std::get<std::shared_ptr<const std::string>>(data_);
}

TFPP_INLINE EvaluatedValue EvaluatedValue::with_marks(detail::EvaluatedMarks marks) const {
  EvaluatedValue out = *this;
  out.marks_ = out.marks_ | marks;
  return out;
}

TFPP_INLINE EvaluatedValue EvaluatedValue::unmarked() const {
  EvaluatedValue out = *this;
  out.marks_ = detail::EvaluatedMarks::none;
  return out;
}

TFPP_INLINE EvaluatedValue EvaluatedValue::deeply_unmarked() const {
  EvaluatedValue out = unmarked();
  if (items().marks == detail::EvaluatedMarks::none) return out;
  Items plain = items();
  plain.marks = detail::EvaluatedMarks::none;
  for (EvaluatedValue& value : plain.values) value = value.deeply_unmarked();
  out.data_ = std::make_shared<const Items>(std::move(plain));
  return out;
}

TFPP_INLINE EvaluatedValue EvaluatedValue::with_open_kind() const {
  EvaluatedValue out = *this;
  out.has_open_kind_ = true;
  return out;
}

TFPP_INLINE const EvaluatedValue::Items& EvaluatedValue::items() const noexcept {
  const auto* items = std::get_if<std::shared_ptr<const Items>>(&data_);
  return items == nullptr ? detail::lasting_empty<Items>() : **items;
}

TFPP_INLINE const EvaluatedValue* EvaluatedValue::content(
    std::optional<Content> kind) const noexcept {
  const auto* held = std::get_if<std::shared_ptr<const PartialText>>(&data_);
  return held == nullptr || (kind && (*held)->kind != *kind) ? nullptr : &(*held)->content;
}

TFPP_INLINE const EvaluatedValue* EvaluatedValue::known_content() const noexcept {
  return content(Content::elements) == nullptr ? content() : nullptr;
}

TFPP_INLINE const EvaluatedValue* EvaluatedValue::json_content() const noexcept {
  return content(Content::json);
}

TFPP_INLINE const EvaluatedValue* EvaluatedValue::text_parts() const noexcept {
  return content(Content::text_parts);
}

TFPP_INLINE EvaluatedValue EvaluatedValue::with_json_content(const EvaluatedValue& content) const {
  return with_content(content, Content::json);
}

TFPP_INLINE EvaluatedValue EvaluatedValue::with_text_parts(const EvaluatedValue& parts) const {
  return with_content(parts, Content::text_parts);
}

TFPP_INLINE EvaluatedValue EvaluatedValue::with_content(const EvaluatedValue& content,
                                                        Content kind) const {
  // The content counts towards the limits of each value that holds the string, so it must stay far
  // below them.
  if (content.depth() > max_depth / 4 || content.weight() > max_weight / 1024) return *this;
  EvaluatedValue out = *this;
  out.data_ =
      std::make_shared<const PartialText>(PartialText{std::string(known_prefix()), content, kind});
  return out;
}

TFPP_INLINE std::size_t EvaluatedValue::depth() const noexcept {
  if (const EvaluatedValue* const held = content()) return held->depth();
  return (std::max)(type_.depth(), items().depth);
}

TFPP_INLINE std::size_t EvaluatedValue::own_weight() const noexcept {
  if (const EvaluatedValue* const parts = content()) return parts->weight();
  if (const auto* held = std::get_if<EvaluatedNumber>(&data_))
    return 1 + detail::Numbers::cost(*held);
  const auto* text = std::get_if<std::shared_ptr<const std::string>>(&data_);
  return text == nullptr ? items().weight : 1 + (*text)->size() / 16;
}

TFPP_INLINE EvaluatedValue EvaluatedValue::string(std::string_view value) {
  if (value.size() / 16 > max_weight) return unknown(EvaluatedType::string());
  return {EvaluatedType::string(), State::known,
          std::make_shared<const std::string>(detail::text::normalize(value))};
}

TFPP_INLINE EvaluatedValue EvaluatedValue::with_items(EvaluatedType type, Items items) {
  const bool may_be_mixed = type.is_collection() && type.has_dynamic();
  for (const EvaluatedValue& value : items.values) {
    items.has_known_type = items.has_known_type && value.has_known_type() &&
                           (!may_be_mixed || value.type() == type.element());
    items.is_wholly_known = items.is_wholly_known && value.is_wholly_known();
    items.marks = items.marks | detail::deep_marks_of(value);
    items.weight += value.own_weight();
    items.depth = (std::max)(items.depth, value.depth() + 1);
  }
  for (const std::string& key : items.keys) items.weight += 1 + key.size() / 16;
  if ((std::max)(items.depth, type.depth()) > max_depth || items.weight > max_weight ||
      type.weight() > max_weight)
    return {};
  return {std::move(type), State::known, std::make_shared<const Items>(std::move(items))};
}

TFPP_INLINE EvaluatedValue EvaluatedValue::tuple(std::vector<EvaluatedValue> elements) {
  std::vector<EvaluatedType> types;
  types.reserve(elements.size());
  for (const EvaluatedValue& element : elements) types.push_back(element.type());
  return with_items(EvaluatedType::tuple(std::move(types)), {.values = std::move(elements)});
}

namespace detail {

/// Sorts members by name. The last duplicate wins.
inline void sort_members(std::vector<EvaluatedValue::Member>& members) {
  using Member = EvaluatedValue::Member;
  for (Member& member : members) {
    if (!text::is_surely_normal(member.name)) member.name = text::normalize(member.name);
  }
  std::ranges::stable_sort(members,
                           [](const Member& a, const Member& b) { return a.name < b.name; });
  std::size_t size = 0;
  for (Member& member : members) {
    if (size != 0 && members[size - 1].name == member.name) --size;
    if (&members[size] != &member) members[size] = std::move(member);
    ++size;
  }
  members.resize(size);
}

}  // namespace detail

TFPP_INLINE EvaluatedValue EvaluatedValue::object(std::vector<Member> members) {
  detail::sort_members(members);
  std::vector<EvaluatedType::Attribute> attributes;
  Items items;
  attributes.reserve(members.size());
  items.values.reserve(members.size());
  for (Member& member : members) {
    attributes.push_back({std::move(member.name), member.value.type(), false});
    items.values.push_back(std::move(member.value));
  }
  return with_items(EvaluatedType::object(std::move(attributes)), std::move(items));
}

TFPP_INLINE EvaluatedValue EvaluatedValue::list(EvaluatedType element,
                                                std::vector<EvaluatedValue> elements) {
  return with_items(EvaluatedType::list(std::move(element)), {.values = std::move(elements)});
}

TFPP_INLINE EvaluatedValue EvaluatedValue::map(EvaluatedType element, std::vector<Member> members) {
  detail::sort_members(members);
  Items items;
  for (Member& member : members) {
    items.keys.push_back(std::move(member.name));
    items.values.push_back(std::move(member.value));
  }
  return with_items(EvaluatedType::map(std::move(element)), std::move(items));
}

TFPP_INLINE std::size_t EvaluatedValue::find(std::string_view key) const {
  if (!has_content()) return size();
  if (kind() == EvaluatedKind::object) return type_.find(key);
  const std::vector<std::string>& keys = items().keys;
  const auto found = std::ranges::lower_bound(keys, key);
  const bool is_found = found != keys.end() && *found == key;
  return is_found ? static_cast<std::size_t>(found - keys.begin()) : size();
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/evaluate/equality.ipp>
#include <tfpp/impl/evaluate/refinements.ipp>
#include <tfpp/impl/evaluate/set_order.ipp>
#endif
