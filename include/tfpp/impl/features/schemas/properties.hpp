// SPDX-License-Identifier: BSL-1.0
// The words of the format that `terraform providers schema -json` prints.
#pragma once

#include <tfpp/impl/load/schema/image.hpp>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string_view>

namespace tfpp::detail {

/// What a JSON value means in a schema document.
enum class SchemaField : std::uint8_t {
  ignored,
  // Objects.
  document,
  providers,
  versions,
  provider,
  section,
  item,
  block,
  nested_type,
  attributes,
  block_types,
  variadic_parameter,
  /// The second element of `["object", {...}]`.
  attribute_types,
  // Arrays.
  parameters,
  /// The second element of `["tuple", [...]]`.
  element_types,
  /// The third element of `["object", {...}, [...]]`.
  optional_names,
  // A string or an array.
  type,
  // Strings.
  format_version,
  provider_version,
  type_keyword,
  optional_name,
  name,
  note,
  description_kind,
  nesting_mode,
  // Others.
  number,
  flag,
};

/// A property of an attribute, block, resource, function or parameter.
struct SchemaProperty {
  SchemaField field = SchemaField::ignored;
  /// The flag to set, or the index of the note or number.
  SchemaWord detail = 0;
};

/// Looks up a property. Unknown properties are ignored, because minor versions of the format may
/// add some. The most frequent names come first.
inline SchemaProperty schema_property(std::string_view key) noexcept {
  using enum SchemaField;
  const auto is = [key]<std::size_t N>(const char (&word)[N]) {
    return key.size() == N - 1 && std::memcmp(key.data(), word, N - 1) == 0;
  };
  if (is("type") || is("return_type")) return {type};
  if (is("description_kind")) return {description_kind};
  if (is("optional") || is("optional_for_import")) return {flag, SchemaRecord::optional};
  if (is("computed")) return {flag, SchemaRecord::computed};
  if (is("required") || is("required_for_import")) return {flag, SchemaRecord::required};
  if (is("description")) return {note, SchemaRecord::description};
  if (is("block")) return {block};
  if (is("attributes")) return {attributes};
  if (is("block_types")) return {block_types};
  if (is("nesting_mode")) return {nesting_mode};
  if (is("nested_type")) return {nested_type};
  if (is("max_items")) return {number, SchemaRecord::maximum};
  if (is("min_items") || is("version")) return {number, SchemaRecord::minimum};
  if (is("sensitive")) return {flag, SchemaRecord::sensitive};
  if (is("write_only")) return {flag, SchemaRecord::write_only};
  if (is("deprecated")) return {flag, SchemaRecord::deprecated};
  if (is("deprecation_message")) return {note, SchemaRecord::deprecation};
  if (is("summary")) return {note, SchemaRecord::summary};
  if (is("name")) return {name};
  if (is("is_nullable")) return {flag, SchemaRecord::nullable};
  if (is("parameters")) return {parameters};
  if (is("variadic_parameter")) return {variadic_parameter};
  return {};
}

/// Returns the kind of type that a keyword such as `string` or `list` names.
inline std::optional<SchemaRecord::Kind> schema_type_kind(std::string_view word) noexcept {
  const grammar::TypeKind kind = grammar::type_kind(word);
  // The format spells `any` as `dynamic`.
  if (kind == grammar::TypeKind::any && word != "dynamic") return std::nullopt;
  return stored_kind(kind);
}

/// Describes the JSON value that a field needs.
constexpr std::string_view expected_json(SchemaField field) noexcept {
  if (field <= SchemaField::attribute_types) return "an object";
  if (field <= SchemaField::optional_names) return "an array";
  if (field == SchemaField::type || field == SchemaField::type_keyword)
    return R"(a type, such as "string" or ["list", "string"])";
  if (field == SchemaField::nesting_mode) return "one of single, group, list, set and map";
  if (field == SchemaField::format_version) return "a format version of 0.x or 1.x";
  if (field == SchemaField::number) return "a whole number that is not negative";
  return field == SchemaField::flag ? "true or false" : "a string";
}

}  // namespace tfpp::detail
