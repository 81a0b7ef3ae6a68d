// SPDX-License-Identifier: BSL-1.0
// Evaluates a guard on the JSON of Terraform's plan. It shares no logic with the library.
#pragma once

#include "guard.hpp"
#include "schema_shape.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace laws_guards_tests {

/// In this order, "and" is the minimum and "or" is the maximum.
enum class Truth : std::uint8_t { no, unknown, yes };

inline Truth truth(bool holds) { return holds ? Truth::yes : Truth::no; }
inline Truth negated(Truth given) { return static_cast<Truth>(2 - static_cast<int>(given)); }

inline constexpr const char* unknown_marker = "(known after apply)";
inline bool is_unknown(const json::value& value) {
  return value.is_string() && value.get_string() == unknown_marker;
}

struct Instance {
  const Shape* type = nullptr;
  std::string name{};
  json::value values{};  ///< with `unknown_marker` for each unknown value
};

inline void mark_unknown(json::value& after, const json::value& unknown) {
  if (is_true(unknown)) {
    after = unknown_marker;
  } else if (unknown.is_object() && after.is_object()) {
    for (const auto& member : unknown.get_object())
      mark_unknown(after.get_object()[member.key()], member.value());
  } else if (unknown.is_array() && after.is_array()) {
    for (std::size_t i = 0; i < unknown.get_array().size(); ++i)
      mark_unknown(after.get_array().at(i), unknown.at(i));
  }
}

inline std::vector<Instance> instances_of(const json::value& plan,
                                          const std::vector<Shape>& types) {
  std::vector<Instance> out;
  for (const json::value& change : plan.at("resource_changes").as_array()) {
    const std::string_view type = change.at("type").as_string();
    Instance& instance = out.emplace_back();
    instance.type = &*std::ranges::find(types, type, &Shape::name);
    instance.name = std::string_view(change.at("name").as_string());
    instance.values = change.at("change").at("after");
    mark_unknown(instance.values, change.at("change").at("after_unknown"));
  }
  return out;
}

/// Converts an expected scalar as Terraform converts an argument. Returns null if it cannot.
inline json::value converted(const json::value& value, const Shape& shape) {
  if (shape.kind == Shape::Kind::string)
    return value.is_string() ? value : json::value(json::string(json::serialize(value)));
  if (shape.kind == Shape::Kind::boolean) {
    if (value.is_bool()) return value;
    if (value == "true" || value == "1") return true;
    return value == "false" || value == "0" ? json::value(false) : json::value();
  }
  if (value.is_number()) return value;
  if (!value.is_string()) return nullptr;
  const std::string text(value.get_string());
  if (text.find_first_not_of("0123456789") != std::string::npos) return nullptr;
  return std::stoi(text);
}

/// Judges a test on a value. A shape is null inside JSON text, and for a member that a type lacks.
class Judge {
 public:
  static Truth of(const Guard& guard, const std::vector<Instance>& instances) {
    Truth holds = Truth::yes;
    for (const Instance& instance : instances) {
      if (!guard.selects(instance.type->name, instance.name)) continue;
      const Truth matches = every(guard.expectations, instance.values, instance.type);
      holds =
          std::min(holds, guard.quantifier == Guard::Quantifier::all ? matches : negated(matches));
    }
    return holds;
  }

  static Truth of(const Test& test, const json::value& value, const Shape* shape) {
    const bool has_no_blocks =
        shape != nullptr && shape->is_block && value.is_array() && value.get_array().empty();
    // The configurations set nothing to an unknown value, so only the provider can have done that.
    if (test.is_about_presence())
      return truth((value.is_null() || has_no_blocks || is_unknown(value)) ==
                   (test.kind == Kind::absent));
    if (is_unknown(value)) return Truth::unknown;
    if (test.is_step()) return step(test, value, shape);
    if (shape == nullptr && confuses_list_and_element(test, value)) return either_way(test, value);
    if (test.kind == Kind::equal) return equal(test.value, value, shape);
    if (test.kind == Kind::not_) return negated(of(test.part(), value, shape));
    if (test.kind == Kind::all_of) return every(test.parts, value, shape);
    if (test.kind == Kind::one_of)
      return std::max(of(test.parts[0], value, shape), of(test.parts[1], value, shape));
    if (value.is_null() || has_no_blocks) return Truth::no;
    if (test.is_about_number()) return truth(compare(test, value.to_number<int>()));
    if (test.is_about_text()) return search(test, value);
    if (test.kind == Kind::json_text)
      return of(test.part(), json::parse(value.as_string()), nullptr);
    if (test.kind == Kind::superset) return every(test.parts, value, shape);
    if (value.is_array()) return sequence(test, value.get_array(), element_of(shape));
    return test.kind == Kind::is_or_contains ? of(test.part(), value, shape) : Truth::unknown;
  }

 private:
  using Kind = Test::Kind;

  static const Shape* element_of(const Shape* shape) {
    return shape != nullptr ? &shape->element() : nullptr;
  }

  static bool confuses_list_and_element(const Test& test, const json::value& value) {
    if (!value.is_array()) return test.kind == Kind::contains && !value.is_null();
    return test.kind == Kind::superset || test.is_about_text() ||
           (test.kind == Kind::equal && test.value.is_string());
  }

  /// A policy may have one action or statement, or a list. A test for the other form is decided
  /// only if it fails for each of them. On a string, `contains` may also mean a substring.
  static Truth either_way(const Test& test, const json::value& value) {
    if (!value.is_array()) {
      const Test& part = test.part();
      const bool is_text = part.kind == Kind::equal && part.value.is_string();
      return std::min(Truth::unknown, is_text ? search(part, value) : of(part, value, nullptr));
    }
    const auto fails = [&](const json::value& one) { return of(test, one, nullptr) == Truth::no; };
    return std::ranges::all_of(value.get_array(), fails) ? Truth::no : Truth::unknown;
  }

  static Truth every(const std::vector<Test>& tests, const json::value& value, const Shape* shape) {
    Truth out = Truth::yes;
    for (const Test& test : tests) out = std::min(out, of(test, value, shape));
    return out;
  }

  static Truth step(const Test& test, const json::value& value, const Shape* shape) {
    const json::value nothing;
    const auto element = [&](std::size_t i) -> const json::value& {
      return value.is_array() && i < value.get_array().size() ? value.at(i) : nothing;
    };
    if (test.kind == Kind::index)
      return of(test.part(), element(test.position()), element_of(shape));
    const json::value& parent = shape != nullptr && shape->is_single_block() ? element(0) : value;
    if (!parent.is_null() && !parent.is_object()) return Truth::unknown;
    return of(test.part(), member_of(parent, test.name),
              shape != nullptr ? shape->member(test.name) : nullptr);
  }

  static Truth sequence(const Test& test, const json::array& values, const Shape* shape) {
    if (test.kind != Kind::elements) {
      Truth out = Truth::no;
      for (const json::value& value : values) out = std::max(out, of(test.part(), value, shape));
      return out;
    }
    Truth out = truth(values.size() == test.parts.size());
    for (std::size_t i = 0; out != Truth::no && i < values.size(); ++i)
      out = std::min(out, of(test.parts[i], values[i], shape));
    return out;
  }

  static Truth equal(const json::value& expected, const json::value& value, const Shape* shape) {
    if (expected.is_null() || value.is_null()) return truth(expected == value);
    if (shape == nullptr)
      return expected.kind() == value.kind() ? truth(expected == value) : Truth::unknown;
    if (shape->is_scalar()) return truth(converted(expected, *shape) == value);
    json::value wanted = expected;
    if (wanted.is_object()) {
      for (auto& member : wanted.get_object())
        member.value() = converted(member.value(), shape->element());
      return truth(wanted == value);
    }
    for (json::value& element : wanted.as_array()) element = converted(element, shape->element());
    if (shape->kind == Shape::Kind::list) return truth(wanted == value);
    const auto is_within = [](const json::array& some, const json::array& others) {
      return std::ranges::all_of(some, [&](const json::value& one) {
        return std::ranges::find(others, one) != others.end();
      });
    };
    return truth(is_within(wanted.as_array(), value.as_array()) &&
                 is_within(value.as_array(), wanted.as_array()));
  }

  static Truth search(const Test& test, const json::value& value) {
    if (!value.is_string()) return Truth::unknown;
    const std::string_view text = value.get_string();
    const std::string_view word = test.value.as_string();
    if (word.starts_with('^')) return truth(text.starts_with(word.substr(1)));
    return truth(text.contains(word));
  }

  static bool compare(const Test& test, int number) {
    if (test.kind == Kind::satisfies) return number % 2 == 0;
    const int bound = test.value.to_number<int>();
    if (test.kind == Kind::close_to) return number >= bound - 1 && number <= bound + 1;
    if (test.kind == Kind::less_than) return number < bound;
    if (test.kind == Kind::at_most) return number <= bound;
    return test.kind == Kind::greater_than ? number > bound : number >= bound;
  }
};

}  // namespace laws_guards_tests
