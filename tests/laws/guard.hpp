// SPDX-License-Identifier: BSL-1.0
// A guard as plain data, and its spelling in C++.
#pragma once

#include "schema_shape.hpp"

#include <boost/json/serialize.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace laws_guards_tests {

/// A matcher, or a step of the path that leads to one.
struct Test {
  enum class Kind : std::uint8_t {
    member,  ///< applies its part to the member `name`
    index,   ///< applies its part to the element at `value`
    equal,
    anything,
    absent,
    superset,  ///< its parts are members
    elements,
    contains,
    is_or_contains,
    json_text,
    one_of,
    all_of,
    not_,
    regex,  ///< a plain word, which may follow `^`
    substring,
    close_to,
    less_than,
    at_most,
    greater_than,
    at_least,
    satisfies,  ///< an even number
  };

  Kind kind = Kind::anything;
  json::value value{};
  std::string name{};
  std::vector<Test> parts{};
  /// The type that the test was drawn for, or null inside JSON text.
  const Shape* shape = nullptr;

  bool is_step() const { return kind <= Kind::index; }
  bool is_about_presence() const { return kind == Kind::anything || kind == Kind::absent; }
  bool is_combination() const { return kind >= Kind::one_of && kind <= Kind::not_; }
  bool is_about_text() const { return kind == Kind::regex || kind == Kind::substring; }
  bool is_about_number() const { return kind >= Kind::close_to; }
  const Test& part() const { return parts.front(); }
  std::size_t position() const { return value.to_number<std::size_t>(); }
};

inline constexpr std::string_view test_names[] = {
    "member",       "index",    "equal",          "anything",  "absent",    "superset",
    "elements",     "contains", "is_or_contains", "json_text", "one_of",    "all_of",
    "not_",         "regex",    "substring",      "close_to",  "less_than", "at_most",
    "greater_than", "at_least", "satisfies"};

inline Test leaf(Test::Kind kind, json::value value = nullptr) {
  Test out{.kind = kind};
  out.value = std::move(value);
  return out;
}

inline Test around(Test::Kind kind, Test part) {
  Test out{.kind = kind};
  out.parts.push_back(std::move(part));
  return out;
}

inline Test at_member(std::string_view name, Test part) {
  Test out = around(Test::Kind::member, std::move(part));
  out.name = name;
  return out;
}

struct Guard {
  enum class Quantifier : std::uint8_t { none, all, count_is_zero };

  Quantifier quantifier = Quantifier::none;
  std::string type{};    ///< may end with `*`
  std::string name{};    ///< empty for any name
  std::string module{};  ///< what precedes the type in a plan's pattern
  /// Each starts with the steps of its path.
  std::vector<Test> expectations{};

  bool can_select(std::string_view other_type) const {
    if (!type.ends_with('*')) return other_type == type;
    return other_type.starts_with(std::string_view(type).substr(0, type.size() - 1));
  }
  bool selects(std::string_view other_type, std::string_view other_name) const {
    return (name.empty() || name == other_name) && can_select(other_type);
  }
  std::string name_in_document() const { return name.empty() ? type : type + '.' + name; }
  std::string pattern_in_plan() const { return module + name_in_document(); }
};

/// Returns the path of an expectation, and the matcher at its end.
inline std::pair<std::string, const Test*> split_path(const Test& expectation) {
  std::string path;
  const Test* test = &expectation;
  for (; test->is_step(); test = &test->part()) {
    if (test->kind == Test::Kind::index) {
      path += '[' + std::to_string(test->position()) + ']';
    } else if (test->name.find_first_of("-*") != std::string::npos) {
      path += "[\"" + test->name + "\"]";
    } else {
      path += (path.empty() ? "" : ".") + test->name;
    }
  }
  return {path, test};
}

inline std::string text_of(const Test& test) {
  if (test.kind == Test::Kind::equal) return json::serialize(test.value);
  if (test.kind == Test::Kind::member)
    return "{\"" + test.name + "\", " + text_of(test.part()) + '}';
  std::string arguments = test.value.is_null() ? "" : json::serialize(test.value);
  for (const Test& part : test.parts) arguments += (arguments.empty() ? "" : ", ") + text_of(part);
  return std::string(test_names[static_cast<std::size_t>(test.kind)]) + '(' + arguments + ')';
}

inline std::string text_of(const Guard& guard) {
  constexpr const char* quantifiers[] = {"none", "all", "count_is_zero"};
  std::string out = quantifiers[static_cast<std::size_t>(guard.quantifier)];
  out += "(\"" + guard.pattern_in_plan() + '"';
  for (const Test& expectation : guard.expectations) {
    const auto [path, test] = split_path(expectation);
    out += ", with(\"" + path + "\", " + text_of(*test) + ')';
  }
  return out + ')';
}

}  // namespace laws_guards_tests
