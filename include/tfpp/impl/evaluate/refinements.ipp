// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/value.hpp>
#include <tfpp/impl/base/inline.hpp>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

/// What Terraform knows about an unknown value: that it is not null, how it starts, and its bounds.
/// @see https://github.com/zclconf/go-cty/blob/main/docs/refinements.md
namespace tfpp {

TFPP_INLINE EvaluatedValue EvaluatedValue::starting_with(std::string_view text) {
  constexpr std::string_view separators = "-_:;/\\,.(){}[]|?!~ \t@#$%^&*+\"'";
  text = text.substr(0, 128);
  if (!text.empty() && !separators.contains(text.back())) {
    // Characters beyond ASCII may all be marks on the letter before them.
    while (text.size() > 1 && static_cast<unsigned char>(text.back()) >= 0x80)
      text.remove_suffix(1);
    text.remove_suffix(1);
  }
  EvaluatedValue out = text.empty() ? unknown(EvaluatedType::string()) : string(text);
  out.state_ = State::unknown;
  out.is_never_null_ = true;
  return out;
}

TFPP_INLINE std::string_view EvaluatedValue::known_prefix() const noexcept {
  if (const auto* partial = std::get_if<std::shared_ptr<const PartialText>>(&data_))
    return (*partial)->prefix;
  const auto* text = std::get_if<std::shared_ptr<const std::string>>(&data_);
  return text == nullptr ? std::string_view() : std::string_view(**text);
}

TFPP_INLINE EvaluatedValue EvaluatedValue::never_null() const {
  if (is_known() || type_.is_dynamic()) return *this;
  EvaluatedValue out = *this;
  out.is_never_null_ = true;
  return out.settled();
}

TFPP_INLINE std::optional<EvaluatedValue::Bounds> EvaluatedValue::bounds() const {
  if (is_null()) return std::nullopt;
  if (kind() == EvaluatedKind::tuple || kind() == EvaluatedKind::object) {
    const std::size_t parts = type_.elements().size() + type_.attributes().size();
    return Bounds{parts, parts};
  }
  if (low_ != no_bound) return Bounds{low_, high_ == no_bound ? Bounds::unbounded : high_};
  if (type_.is_collection())
    return is_known() ? Bounds{has_known_size() ? size() : 1, size()} : Bounds();
  if (!is_known() || kind() != EvaluatedKind::number) return std::nullopt;
  const std::optional<std::int64_t> whole = as_number().integer();
  if (!whole || !std::in_range<std::size_t>(*whole)) return std::nullopt;
  return Bounds{static_cast<std::size_t>(*whole), static_cast<std::size_t>(*whole)};
}

TFPP_INLINE EvaluatedValue EvaluatedValue::within(Bounds range) const {
  if (is_known() || (kind() != EvaluatedKind::number && !type_.is_collection())) return *this;
  EvaluatedValue out = *this;
  out.low_ = static_cast<std::uint16_t>(range.low < no_bound ? range.low : no_bound - 1U);
  out.high_ = static_cast<std::uint16_t>(range.high < no_bound ? range.high : no_bound);
  return out.settled();
}

/// Returns the known value that the refinements of an unknown one leave, if there is only one.
TFPP_INLINE EvaluatedValue EvaluatedValue::settled() const {
  if (!is_never_null_ || low_ == no_bound || low_ != high_) return *this;
  if (kind() == EvaluatedKind::number) return detail::with_marks(count(low_), marks_);
  // The keys of a map are unknown, and so is which elements of a set are equal.
  if (kind() == EvaluatedKind::map ? low_ > 0 : kind() == EvaluatedKind::set && low_ > 1)
    return *this;
  Items parts;
  parts.values.resize(low_, unknown(type_.element()));
  return detail::with_marks(with_items(type_, std::move(parts)), marks_);
}

namespace detail {

/// Returns true if every number that `a` can be is less than every number that `b` can be.
inline bool is_always_less(const EvaluatedValue& a, const EvaluatedValue& b) {
  const auto end =
      [](const EvaluatedValue& value,
         std::size_t EvaluatedValue::Bounds::* which) -> std::optional<EvaluatedNumber> {
    if (value.kind() != EvaluatedKind::number) return std::nullopt;
    if (value.has_content()) return value.as_number();
    const std::optional<EvaluatedValue::Bounds> range = value.bounds();
    if (!range || (*range).*which == EvaluatedValue::Bounds::unbounded) return std::nullopt;
    return EvaluatedNumber(static_cast<std::int32_t>((*range).*which));
  };
  const std::optional<EvaluatedNumber> high = end(a, &EvaluatedValue::Bounds::high);
  const std::optional<EvaluatedNumber> low = end(b, &EvaluatedValue::Bounds::low);
  return high && low && *high < *low;
}

TFPP_INLINE int compare_bounds(const EvaluatedValue& a, const EvaluatedValue& b) {
  if (is_always_less(a, b)) return -1;
  return is_always_less(b, a) ? 1 : 0;
}

}  // namespace detail

}  // namespace tfpp
