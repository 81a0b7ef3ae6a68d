// SPDX-License-Identifier: BSL-1.0
#pragma once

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
                          const T& object) {
  tag_invoke(tag, json, object);
};

template <class Tag>
concept ReadsWith = requires(const Tag& tag, const boost::json::value& json) {
  tag_invoke(tag, json);
};

template <class T>
concept Reads =
    ReadsWith<boost::json::value_to_tag<T>> || ReadsWith<boost::json::try_value_to_tag<T>>;

/// Fails to compile if `T` has its own conversion to JSON.
template <class T>
constexpr void reject_writer() noexcept {
  static_assert(!Writes<T>,
                "this type has its own tag_invoke, which tfpp does not call: include "
                "<tfpp/json.hpp> and pass boost::json::value_from(x), or define "
                "emit_value(tfpp::ValueSink&, const T&) in its namespace");
}

}  // namespace tfpp::detail::own_json
