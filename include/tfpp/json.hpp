// SPDX-License-Identifier: BSL-1.0
#pragma once

/// Converts between Boost.JSON values and tfpp values.
///
///     #include <tfpp/json.hpp>
///     const boost::json::value tags = boost::json::parse(R"({"Name": "web", "n": 1})");
///     Resource("aws_instance", "web").set("tags", tags);
///
///     "tags": { "Name": "web", "n": 1 }
///
/// @see https://developer.hashicorp.com/terraform/language/syntax/json#expression-mapping

#include <tfpp/error.hpp>
#include <tfpp/expr/value_sink.hpp>
#include <tfpp/expr/value_view.hpp>
#include <tfpp/impl/base/text/nearest_double.hpp>
#include <tfpp/value.hpp>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/string.hpp>
#include <boost/json/value.hpp>
#include <boost/json/value_stack.hpp>

#include <charconv>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <system_error>
#include <vector>

namespace tfpp {
inline namespace v1 {

namespace detail {

/// Requires the exact types, because almost anything converts to `boost::json::value`.
template <class T>
concept BoostJson = std::same_as<T, boost::json::value> || std::same_as<T, boost::json::object> ||
    std::same_as<T, boost::json::array> || std::same_as<T, boost::json::string>;

}  // namespace detail

/// Lets arguments accept `boost::json::value`, `object`, `array` and `string`. Strings are literal,
/// so `${` has no special meaning. Integers keep all their digits, and a `double` is written with
/// enough digits to round-trip.
/// @param sink receives the contents of `json`
/// @throws Error for NaN and infinity.
template <detail::BoostJson T>
void emit_value(ValueSink& sink, const T& json) {
  if constexpr (std::same_as<T, boost::json::string>) {
    sink.text({json.data(), json.size()}, false);
  } else if constexpr (std::same_as<T, boost::json::array>) {
    sink.begin_list();
    for (const boost::json::value& element : json) emit_value(sink, element);
    sink.end_list();
  } else if constexpr (std::same_as<T, boost::json::object>) {
    sink.begin_object();
    for (const boost::json::key_value_pair& member : json) {
      const auto key = member.key();
      sink.key(std::string_view(key.data(), key.size()));
      emit_value(sink, member.value());
    }
    sink.end_object();
  } else {
    switch (json.kind()) {
      case boost::json::kind::null:
        return sink.null();
      case boost::json::kind::bool_:
        return sink.boolean(json.get_bool());
      case boost::json::kind::int64:
        return sink.value(json.get_int64());
      case boost::json::kind::uint64:
        return sink.value(json.get_uint64());
      case boost::json::kind::double_:
        return sink.value(json.get_double());
      case boost::json::kind::string:
        return emit_value(sink, json.get_string());
      case boost::json::kind::array:
        return emit_value(sink, json.get_array());
      case boost::json::kind::object:
        return emit_value(sink, json.get_object());
    }
  }
}

namespace detail {

/// Builds a `boost::json::value` from sink events.
class BoostJsonBuilder final : public ValueSink {
 public:
  void null() override {
    add([&] { stack_.push_null(); });
  }
  void boolean(bool value) override {
    add([&] { stack_.push_bool(value); });
  }
  void number(std::string_view digits) override {
    add([&] {
      if (std::int64_t integer = 0; read(digits, integer)) return stack_.push_int64(integer);
      if (std::uint64_t large = 0; read(digits, large)) return stack_.push_uint64(large);
      double real = 0;
      if (!read(digits, real))
        fail({"the number ", digits, " does not fit a double, so Boost.JSON cannot store it"});
      stack_.push_double(real);
    });
  }
  void text(std::string_view value, bool is_raw) override {
    if (is_raw &&
        (value.find("${") != std::string_view::npos || value.find("%{") != std::string_view::npos))
      fail_expression(value);
    add([&] { stack_.push_string({value.data(), value.size()}); });
  }
  void expression(ExprView value) override { fail_expression(value.text); }
  void begin_list() override { sizes_.push_back(0); }
  void end_list() override {
    const std::size_t size = take_size();
    add([&] { stack_.push_array(size); });
  }
  void begin_object() override { sizes_.push_back(0); }
  using ValueSink::key;
  void key(std::string_view name, bool is_raw) override {
    if (is_raw &&
        (name.find("${") != std::string_view::npos || name.find("%{") != std::string_view::npos))
      fail_expression(name);
    stack_.push_key({name.data(), name.size()});
  }
  void key(ExprView name) override { fail_expression(name.text); }
  void end_object() override {
    const std::size_t size = take_size();
    add([&] { stack_.push_object(size); });
  }

  [[nodiscard]] boost::json::value take() { return stack_.release(); }

 private:
  template <class Push>
  void add(const Push& push) {
    push();
    if (!sizes_.empty()) ++sizes_.back();
  }
  std::size_t take_size() {
    const std::size_t size = sizes_.back();
    sizes_.pop_back();
    return size;
  }
  template <class T>
  static bool read(std::string_view digits, T& value) noexcept {
    const char* end = digits.data() + digits.size();
    const auto [stop, error] = std::from_chars(digits.data(), end, value);
    return error == std::errc() && stop == end;
  }
  static bool read(std::string_view digits, double& value) {
    const std::optional<double> nearest = detail::text::nearest_double(digits);
    value = nearest.value_or(0);
    return nearest.has_value();
  }
  [[noreturn]] static void fail_expression(std::string_view text) {
    fail({"the expression `", text,
          "` has no value before Terraform evaluates it; a value for "
          "Boost.JSON must not contain expressions"});
  }

  boost::json::value_stack stack_{};
  /// The number of values added so far to each open list or object.
  std::vector<std::size_t> sizes_{};
};

}  // namespace detail

/// Converts a tfpp value to a Boost.JSON value.
///
///     to_boost_json(Object{{"ports", List{80, 443}}})    // {"ports":[80,443]}
///     to_boost_json(doc.at("aws_instance.web").get("tags").to_value())
///
/// Members keep their order. Integers that fit in 64 bits are exact; other numbers become the
/// nearest `double`. Linear.
/// @throws Error if the value contains an expression, or a number too large for a `double`.
[[nodiscard]] inline boost::json::value to_boost_json(const ValueView& value) {
  const Value stored(value);
  detail::BoostJsonBuilder builder;
  ValueView(stored).send(builder);
  return builder.take();
}

}  // namespace v1
}  // namespace tfpp
