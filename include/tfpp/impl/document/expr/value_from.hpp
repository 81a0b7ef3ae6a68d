// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/expr/value_view.hpp>
#include <tfpp/impl/base/included.hpp>

#include <concepts>

/// Lets `boost::json::value_from` convert values. It does not name Boost, so that `ValueReader` can
/// bring it along: without it, Boost.JSON would take a reader for a list of empty lists.
namespace tfpp {
inline namespace v1 {
namespace detail {

class StoredValue;

/// The tag parameter of our `tag_invoke` functions. Like their last parameter, it needs a
/// conversion, so a program's own function for one of our types is always the better match.
struct AnyTag {
  template <class Tag>
  AnyTag(const Tag& /*tag*/) noexcept {}  // NOLINT(google-explicit-constructor)
};

/// A `Value`, `Literal`, `List`, `Object` or `ValueReader`.
struct AnyValue {
  template <class T>
  requires std::derived_from<T, StoredValue> || std::same_as<T, ValueReader> AnyValue(
      const T& value)
      : view(value) {}  // NOLINT(google-explicit-constructor)

  ValueView view;  // NOLINT(misc-non-private-member-variables-in-classes)
};

/// A modifiable `boost::json::value`.
template <class Json>
concept JsonTarget = requires(Json& json) {
  json.emplace_null();
};

template <class Json, Included Header = BoostJsonHeader>
void assign_json(Json& json, const ValueView& value) {
  json = Header::convert(value);
}

}  // namespace detail

/// Lets `boost::json::value_from` return what `to_boost_json` returns. Requires <tfpp/json.hpp>.
///
///     boost::json::value_from(web.get("ports"))  // [80,443]
template <detail::JsonTarget Json>
void tag_invoke(detail::AnyTag /*tag*/, Json& json, const detail::AnyValue& value) {
  detail::assign_json(json, value.view);
}

}  // namespace v1
}  // namespace tfpp
