// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/expr/own_functions.hpp>

/// @cond
namespace boost::json {
class value;            // NOLINT(readability-identifier-naming)
struct value_from_tag;  // NOLINT(readability-identifier-naming)
template <class T>
struct value_to_tag;  // NOLINT(readability-identifier-naming)
template <class T>
struct try_value_to_tag;  // NOLINT(readability-identifier-naming)
}  // namespace boost::json
/// @endcond

/// Detects the conversions that a program has written for Boost.JSON. They may rename or omit
/// members, so tfpp must not convert such a type by its own rules.
namespace tfpp::detail::own_json {

/// Hides tfpp's overloads from all but argument-dependent lookup.
void tag_invoke() = delete;

template <class T>
concept Writes = requires(const boost::json::value_from_tag& tag, boost::json::value& json,
                          const T& object) { tag_invoke(tag, json, object); };

// These convert to the first two arguments, but do not lead the lookup to `boost::json`.
// NOLINTBEGIN(google-explicit-constructor)
struct TagArgument {
  operator const boost::json::value_from_tag&() const;
};
struct JsonArgument {
  operator boost::json::value&() const;
};
// NOLINTEND(google-explicit-constructor)

/// Like `Writes`, without Boost.JSON's own overloads, which accept every optional and variant.
template <class T>
concept WritesInOwnNamespace =
    requires(const T& object) { tag_invoke(TagArgument(), JsonArgument(), object); };

template <class Tag>
concept ReadsWith =
    requires(const Tag& tag, const boost::json::value& json) { tag_invoke(tag, json); };

template <class T>
concept Reads =
    ReadsWith<boost::json::value_to_tag<T>> || ReadsWith<boost::json::try_value_to_tag<T>>;

/// Fails to compile if `T` has its own conversion, which tfpp would skip.
template <class T, bool HasWriter = Writes<T>>
constexpr auto reject_writer() noexcept {  // With `auto`, this error comes before any other.
  own_functions::reject_misplaced_writer<T>();
  static_assert(!HasWriter,
                "this type has its own tag_invoke, which tfpp does not call: include "
                "<tfpp/json.hpp> and pass boost::json::value_from(x), or define "
                "emit_value(tfpp::ValueSink&, const T&) in its namespace");
}

}  // namespace tfpp::detail::own_json
