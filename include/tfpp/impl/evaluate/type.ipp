// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/type.hpp>
#include <tfpp/impl/base/inline.hpp>

#include <algorithm>

namespace tfpp {

TFPP_INLINE void EvaluatedType::Inner::count(const EvaluatedType& part) noexcept {
  has_dynamic = has_dynamic || part.has_dynamic();
  has_optional = has_optional || (part.inner_ && part.inner_->has_optional);
  weight += part.weight();
  depth = (std::max)(depth, part.depth() + 1);
}

TFPP_INLINE EvaluatedType::EvaluatedType(EvaluatedKind kind, Inner inner) : kind_(kind) {
  for (const EvaluatedType& element : inner.elements) inner.count(element);
  for (const Attribute& attribute : inner.attributes) {
    inner.count(attribute.type);
    inner.has_optional = inner.has_optional || attribute.is_optional;
    inner.weight += attribute.name.size() / 16;
  }
  inner_ = std::make_shared<const Inner>(std::move(inner));
}

TFPP_INLINE EvaluatedType EvaluatedType::collection(EvaluatedKind kind, EvaluatedType element) {
  Inner inner;
  inner.elements.push_back(std::move(element));
  return {kind, std::move(inner)};
}

TFPP_INLINE EvaluatedType EvaluatedType::tuple(std::vector<EvaluatedType> elements) {
  return {EvaluatedKind::tuple, Inner{.elements = std::move(elements)}};
}

TFPP_INLINE EvaluatedType EvaluatedType::object(std::vector<Attribute> attributes) {
  const auto is_before = [](const Attribute& a, const Attribute& b) { return a.name < b.name; };
  if (!std::ranges::is_sorted(attributes, is_before))
    std::ranges::stable_sort(attributes, is_before);
  attributes.erase(std::ranges::unique(attributes, {}, &Attribute::name).begin(), attributes.end());
  return {EvaluatedKind::object, Inner{.attributes = std::move(attributes)}};
}

TFPP_INLINE std::size_t EvaluatedType::find(std::string_view name) const noexcept {
  const std::vector<Attribute>& all = attributes();
  const auto found = std::ranges::lower_bound(all, name, {}, &Attribute::name);
  const bool is_found = found != all.end() && found->name == name;
  return is_found ? static_cast<std::size_t>(found - all.begin()) : all.size();
}

TFPP_INLINE EvaluatedType EvaluatedType::shared_element() const {
  if (elements().empty() && attributes().empty()) return {};
  const EvaluatedType& first = elements().empty() ? attributes().front().type : element();
  for (const EvaluatedType& other : elements())
    if (other != first) return {};
  for (const Attribute& other : attributes())
    if (other.type != first) return {};
  return first;
}

TFPP_INLINE EvaluatedType EvaluatedType::without_optional() const {
  if (!inner_ || !inner_->has_optional) return *this;
  Inner inner;
  for (const EvaluatedType& element : inner_->elements)
    inner.elements.push_back(element.without_optional());
  for (const Attribute& attribute : inner_->attributes)
    inner.attributes.push_back({attribute.name, attribute.type.without_optional(), false});
  return {kind_, std::move(inner)};
}

TFPP_INLINE std::string EvaluatedType::name_where(Naming naming) const {
  const bool is_constraint = naming == Naming::constraint;
  if (is_dynamic()) return is_constraint ? "any type" : "dynamic";
  std::string out(grammar::type_word(kind_));
  if (!is_collection()) return out;
  out += " of ";
  if (is_constraint && element().is_dynamic()) return out.append("any single type");
  return out.append(element().name_where(naming));
}

TFPP_INLINE bool operator==(const EvaluatedType& a, const EvaluatedType& b) noexcept {
  if (a.kind_ != b.kind_) return false;
  if (a.inner_ == b.inner_) return true;
  return a.inner_->weight == b.inner_->weight && a.inner_->elements == b.inner_->elements &&
         a.inner_->attributes == b.inner_->attributes;
}

}  // namespace tfpp
