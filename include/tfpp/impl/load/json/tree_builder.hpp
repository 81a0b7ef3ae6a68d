// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/value_sink.hpp>
#include <tfpp/error.hpp>
#include <tfpp/impl/base/text/nearest_double.hpp>

#include <boost/json/value.hpp>
#include <boost/json/value_stack.hpp>

#include <charconv>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

namespace tfpp::detail {

/// The message does not quote the expression, whose literal text may be a secret.
[[noreturn]] inline void fail_expression_in_json(std::string_view advice = {}) {
  fail(
      {"an expression has no value before Terraform evaluates it; a value for Boost.JSON must not "
       "contain expressions",
       advice});
}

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
      const std::optional<double> real = detail::text::nearest_double(digits);
      if (!real)
        fail({"the number ", digits, " does not fit a double, so Boost.JSON cannot store it"});
      stack_.push_double(*real);
    });
  }
  void text(std::string_view value, bool is_raw) override {
    if (is_raw && (value.contains("${") || value.contains("%{"))) fail_expression_in_json();
    add([&] { stack_.push_string({value.data(), value.size()}); });
  }
  void expression(ExprView /*value*/) override { fail_expression_in_json(); }
  void begin_list() override { sizes_.push_back(0); }
  void end_list() override {
    const std::size_t size = take_size();
    add([&] { stack_.push_array(size); });
  }
  void begin_object() override {
    sizes_.push_back(0);
    keys_.emplace_back();
  }
  using ValueSink::key;
  void key(std::string_view name, bool is_raw) override {
    if (is_raw && (name.contains("${") || name.contains("%{"))) fail_expression_in_json();
    if (!keys_.back().emplace(name).second) {
      fail({"the key \"", name,
            "\" appears twice in one object, and Boost.JSON would drop one of its values; join the "
            "two in the file, or use the text from to_json"});
    }
    stack_.push_key({name.data(), name.size()});
  }
  void key(ExprView /*name*/) override { fail_expression_in_json(); }
  void end_object() override {
    keys_.pop_back();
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
  boost::json::value_stack stack_{};
  /// The number of values added so far to each open list or object.
  std::vector<std::size_t> sizes_{};
  /// The keys of each open object.
  std::vector<std::set<std::string>> keys_{};
};

}  // namespace tfpp::detail
