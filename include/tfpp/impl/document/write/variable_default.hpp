// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/tape.hpp>
#include <tfpp/impl/language/grammar/type_conversion.hpp>

#include <cstddef>
#include <string_view>

/// A quick check that a variable's default fits its type. It finds only mismatches that Terraform
/// is certain to reject; `check` performs the full conversion.
namespace tfpp::detail {

/// Returns `T` if `type` has the form `word(T)`, and an empty string otherwise.
constexpr std::string_view type_argument(std::string_view type) {
  const std::size_t open = type.find('(');
  if (open == std::string_view::npos || type.size() < open + 2) return {};
  return type.substr(open + 1, type.size() - open - 2);
}

/// Returns the kind of a literal, or `any` for null and for an expression.
constexpr grammar::TypeKind literal_kind(Tag tag) noexcept {
  if (tag == Tag::boolean) return grammar::TypeKind::boolean;
  if (tag == Tag::number) return grammar::TypeKind::number;
  if (tag == Tag::text) return grammar::TypeKind::string;
  if (tag == Tag::list) return grammar::TypeKind::tuple;
  return tag == Tag::object ? grammar::TypeKind::object : grammar::TypeKind::any;
}

/// Describes the literals that convert to `kind`.
constexpr std::string_view literals_of(grammar::TypeKind kind) noexcept {
  if (kind == grammar::TypeKind::boolean) return "true or false";
  if (kind == grammar::TypeKind::number) return "a number";
  if (kind == grammar::TypeKind::string) return "a string";
  return grammar::is_sequence(kind) ? "a list" : "an object";
}

/// Describes the expected value ("a number") if the literal `value` cannot be converted to `type`.
/// Returns an empty string if it might be. `type` must be in the form that `Type` prints.
inline std::string_view expected_instead(std::string_view type, ValueRef value) {
  const std::string_view element = type_argument(type);
  const grammar::TypeKind kind =
      grammar::type_kind(element.empty() ? type : type.substr(0, type.find('(')));
  if (element.empty() != grammar::is_primitive(kind)) return {};
  const bool fits = value.is_text() ? text_converts(value.text(), kind)
                                    : kind_converts(literal_kind(value.tag()), kind);
  if (!fits) return literals_of(kind);
  if (!grammar::is_collection(kind)) return {};
  std::string_view expected;
  for (const ValueRef part : value.elements())
    if (expected.empty()) expected = expected_instead(element, part);
  for (const MemberRef member : value.members())
    if (expected.empty()) expected = expected_instead(element, member.value);
  return expected;
}

}  // namespace tfpp::detail
