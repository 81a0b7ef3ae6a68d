// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/value_view.hpp>
#include <tfpp/impl/base/included.hpp>
#include <tfpp/impl/document/expr/own_json.hpp>

#include <concepts>

/// Lets `boost::json::value_from` convert values. The header of `ValueReader` includes this one,
/// because Boost.JSON would otherwise take a reader for a range, and write `[[],[]]` for
/// `[80,443]`. That header must not need Boost, so this one includes none of it.
namespace tfpp {
namespace detail {

class StoredValue;

/// The tag parameter of tfpp's `tag_invoke` functions. Passing a tag or a value to them takes an
/// implicit conversion, so a program's own `tag_invoke` for the same type is the better match.
struct AnyTag {
  template <class Tag>
  AnyTag(const Tag& /*tag*/) noexcept {}  // NOLINT(google-explicit-constructor)
};

/// A `Value`, `Literal`, `List`, `Object`, `ValueReader` or `JsonValue`.
struct AnyValue {
  template <class T>
    requires std::derived_from<T, StoredValue> || std::derived_from<T, ValueReader>
  AnyValue(const T& value) : view(value) {}  // NOLINT(google-explicit-constructor)

  ValueView view;  // NOLINT(misc-non-private-member-variables-in-classes)
};

/// A modifiable `boost::json::value`.
template <class Json>
concept JsonTarget = std::same_as<Json, boost::json::value>;

template <class Json, Included Header = BoostJsonHeader>
void assign_json(Json& json, const ValueView& value) {
  json = Header::convert(value);
}

}  // namespace detail

/// Lets `boost::json::value_from` store `to_boost_json(value)` in `json`. Requires <tfpp/json.hpp>.
///
///     boost::json::value_from(web.get("ports"))  // [80,443]
template <detail::JsonTarget Json>
void tag_invoke(detail::AnyTag /*tag*/, Json& json, const detail::AnyValue& value) {
  detail::assign_json(json, value.view);
}

}  // namespace tfpp
