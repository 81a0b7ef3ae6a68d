// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/json.hpp>

#include <boost/json/value_to.hpp>

#include <concepts>
#include <string>
#include <type_traits>
#include <utility>

namespace greedy {

template <class T>
concept String =
    std::is_constructible_v<T, std::string> && std::same_as<typename T::value_type, char>;

/// A type that JSON libraries offer to convert to.
template <class T>
concept Target = std::is_arithmetic_v<T> || String<T> || String<typename T::value_type>;

/// Stands in for a JSON type whose implicit conversion asks questions about each target type.
class Json {
 public:
  explicit Json(boost::json::value value) : value_(std::move(value)) {}

  template <Target T>
  operator T() const {  // NOLINT(google-explicit-constructor)
    return boost::json::value_to<T>(value_);
  }
  friend void emit_value(tfpp::ValueSink& sink, const Json& json) { sink.value(json.value_); }

 private:
  boost::json::value value_;
};

}  // namespace greedy
