// SPDX-License-Identifier: BSL-1.0
#pragma once

// In release 0.1, the values in plans, states and outputs were of type `boost::json::value`.

#include <tfpp/access.hpp>

#include <boost/json/parse.hpp>
#include <boost/json/value.hpp>

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <stdexcept>
#include <string_view>

namespace tfpp {
inline namespace v1 {

namespace detail {

/// Gives `JsonValue` the common ways to read a `boost::json::value`. It has no data, and returns
/// no references into temporaries.
template <class Json>
class BoostJsonMembers {
 public:
  [[nodiscard]] Json at(std::string_view name) const { return existing(self()[name]); }
  [[nodiscard]] Json at(std::size_t index) const { return existing(self()[index]); }
  [[nodiscard]] bool contains(std::string_view name) const { return self()[name].exists(); }
  [[nodiscard]] bool is_array() const { return self().is_list(); }
  [[nodiscard]] bool is_bool() const { return self().kind() == ValueKind::boolean; }
  [[nodiscard]] bool is_number() const { return self().kind() == ValueKind::number; }
  [[nodiscard]] std::int64_t as_int64() const { return self().as_int(); }
  [[nodiscard]] Json as_object() const { return checked(self().is_object(), "not an object"); }
  [[nodiscard]] Json as_array() const { return checked(is_array(), "not an array"); }

  // NOLINTNEXTLINE(google-explicit-constructor): it stands in for that type.
  operator boost::json::value() const {
    return self().exists() ? boost::json::parse(self().json()) : boost::json::value();
  }

  template <class T>
  requires std::convertible_to<const T&, boost::json::value>
  friend bool operator==(const Json& a, const T& b) { return is_equal(a, b); }

 private:
  static bool is_equal(const boost::json::value& a, const boost::json::value& b) { return a == b; }

  [[nodiscard]] const Json& self() const { return static_cast<const Json&>(*this); }
  [[nodiscard]] Json existing(const ValueReader& part) const {
    if (!part) throw std::out_of_range("no such member or element");
    return self().share(part);
  }
  [[nodiscard]] Json checked(bool is_of_kind, const char* message) const {
    if (!is_of_kind) throw std::invalid_argument(message);
    return self();
  }
};

}  // namespace detail

}  // namespace v1
}  // namespace tfpp
