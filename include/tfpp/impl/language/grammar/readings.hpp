// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>

#include <string_view>

/// What a `Reading` implies for the parts of a value, and for its spelling in native syntax.
namespace tfpp::detail {

/// Returns whether the latest Terraform evaluates a string with this reading as a template.
constexpr bool is_live(grammar::Reading reading) noexcept {
  return grammar::reading_for(reading, {}) == grammar::Reading::expression;
}

/// Returns whether a string with this reading is native syntax, written without `${ }`.
constexpr bool is_native(grammar::Reading reading) noexcept {
  using grammar::Reading;
  return reading == Reading::traversal || reading == Reading::traversal_list ||
         reading == Reading::native_expression || reading == Reading::native_expression_list;
}

/// The name of a JSON property that is a comment.
inline constexpr std::string_view comment_property = "//";

/// Returns the reading of the elements of a list with the given reading.
constexpr grammar::Reading element_reading(grammar::Reading reading) noexcept {
  using grammar::Reading;
  switch (reading) {
    case Reading::traversal_list:
    case Reading::all_or_relative_traversals:
      return Reading::traversal;
    case Reading::native_expression_list:
      return Reading::native_expression;
    case Reading::keyword_list:
      return Reading::keyword;
    default:
      return reading;
  }
}

/// Returns whether Terraform treats a list with this reading as a set. `Argument::ordered` marks
/// the exceptions.
constexpr bool reads_sets(grammar::Reading reading) noexcept {
  return element_reading(reading) != reading;
}

/// Returns the reading of an object member. Members inherit the object's reading, except in an
/// entry of `required_providers`.
constexpr grammar::Reading member_reading(grammar::Reading reading, std::string_view key) noexcept {
  if (reading != grammar::Reading::provider_requirement) return reading;
  const grammar::Argument* listed =
      grammar::find_argument(grammar::provider_requirement_arguments, key);
  return listed != nullptr ? listed->reading : grammar::Reading::literal_data;
}

/// Returns whether the product and version decide if a string is a template or a literal.
constexpr bool is_gated(grammar::Reading reading) noexcept {
  using grammar::Reading;
  return reading == Reading::module_address || reading == Reading::module_version ||
         reading == Reading::backend_argument || reading == Reading::lifecycle_bool ||
         reading == Reading::mock_data;
}

/// Returns whether native syntax omits the quotes around the strings of a value with this reading:
/// references, keywords and types.
constexpr bool is_unquoted(const grammar::BlockType& row, grammar::Reading reading) noexcept {
  using enum grammar::Reading;
  const grammar::Reading element = element_reading(reading);
  // An iterator is a bare name, but an alias is a string.
  if (element == literal_identifier) return row == grammar::dynamic_block;
  return element == traversal || element == keyword || element == native_expression ||
         element == type_expression || element == provider_reference ||
         element == provider_references;
}

/// Returns whether native syntax still accepts the quotes that Terraform 0.11 required around the
/// references or the keyword of this argument.
constexpr bool tolerates_quotes(const grammar::BlockType& row,
                                const grammar::Argument& argument) noexcept {
  using enum grammar::Reading;
  return argument.role == grammar::Role::dependencies ||
         argument.reading == all_or_relative_traversals || argument.reading == provider_reference ||
         argument.reading == provider_references ||
         (argument.reading == keyword && row.name == grammar::provisioner_block.name);
}

/// Returns today's spelling of a variable's type, if it is spelled as in Terraform 0.11.
constexpr std::string_view modern_type(std::string_view type) noexcept {
  constexpr const char* spellings[][2] = {{"list", "list(any)"},        {"map", "map(any)"},
                                          {"set", "set(any)"},          {"\"string\"", "string"},
                                          {"\"list\"", "list(string)"}, {"\"map\"", "map(string)"}};
  for (const auto& [old, modern] : spellings)
    if (type == old) return modern;
  return type;
}

}  // namespace tfpp::detail
