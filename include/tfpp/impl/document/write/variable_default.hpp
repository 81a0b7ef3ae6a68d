// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar/type_keywords.hpp>
#include <tfpp/impl/document/tape/tape.hpp>

#include <string_view>

/// A quick check that a variable's default fits its type. It finds only mismatches that Terraform
/// is certain to reject; `check` performs the full conversion.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns `T` if `type` has the form `collection(T)`, and an empty string otherwise.
constexpr std::string_view element_type(std::string_view type, std::string_view collection) {
  const std::size_t open = collection.size();
  if (!type.starts_with(collection) || type.size() < open + 2 || type[open] != '(') return {};
  return type.substr(open + 1, type.size() - open - 2);
}

inline bool looks_numeric(std::string_view text) noexcept {
  return text.find_first_of("0123456789") != std::string_view::npos &&
         text.find_first_not_of("0123456789+-.eEpP_") == std::string_view::npos;
}

/// Describes the expected value ("a number") if the literal `value` cannot be converted to `type`.
/// Returns an empty string if it might be. `type` must be in the form that `Type` prints.
inline std::string_view expected_instead(std::string_view type, const char* value) {
  const Node node = read_node(value);
  if (node.tag == Tag::null || node.tag == Tag::expression) return {};
  const bool is_list = node.tag == Tag::list;
  const bool is_object = node.tag == Tag::object;
  const grammar::TypeKeyword word = grammar::type_keyword(type);
  if (word == grammar::TypeKeyword::string) return is_list || is_object ? "a string" : "";
  if (word == grammar::TypeKeyword::number) {
    const bool fits =
        node.tag == Tag::number || (node.tag == Tag::text && looks_numeric(text_of(value, node)));
    return fits ? "" : "a number";
  }
  if (word == grammar::TypeKeyword::boolean) {
    const std::string_view text = node.tag == Tag::text ? text_of(value, node) : "";
    const bool fits = node.tag == Tag::boolean || grammar::converts_to_bool(text);
    return fits ? "" : "true or false";
  }
  std::string_view element = element_type(type, "list");
  if (element.empty()) element = element_type(type, "set");
  if (element.empty() && element_type(type, "tuple").empty()) {
    element = element_type(type, "map");
    if (element.empty() && element_type(type, "object").empty()) return {};
    if (!is_object) return "an object";
  } else if (!is_list) {
    return "a list";
  }
  if (element.empty()) return {};
  const char* end = after_value(value);
  for (const char* p = value + sizeof node; p != end; p = after_value(p)) {
    if (is_object) p = after_value(p);  // its key
    if (const std::string_view expected = expected_instead(element, p); !expected.empty())
      return expected;
  }
  return {};
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
