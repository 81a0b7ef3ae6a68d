// SPDX-License-Identifier: BSL-1.0
// A plain reading of `terraform providers schema -json` that does not use the library.
#pragma once

#include <boost/json/value.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace laws_guards_tests {

namespace json = boost::json;

/// The type of a resource, an argument, a group of nested blocks, or an element of one of these.
struct Shape {
  enum class Kind : std::uint8_t { string, number, boolean, list, set, map, object };

  std::string name{};
  Kind kind = Kind::object;
  /// The members of an object, or the one element type of a collection.
  std::vector<Shape> parts{};
  /// The names of meta-arguments, and of the members that are read-only or write-only.
  std::vector<std::string> other_members{};
  bool is_block = false;
  bool is_required = false;
  bool is_computed = false;
  /// An object type, as opposed to nested attributes. A literal must have all its members.
  bool needs_all_members = false;
  std::size_t min_items = 0;
  std::size_t max_items = 0;  ///< 0 if there is no limit

  bool is_scalar() const { return kind <= Kind::boolean; }
  bool is_sequence() const { return kind == Kind::list || kind == Kind::set; }
  /// Returns whether this is a list or set of at most one block, which needs no `[0]`.
  bool is_single_block() const { return is_block && is_sequence() && max_items == 1; }
  bool holds_json() const {
    return kind == Kind::string && (name.ends_with("policy") || name.ends_with("document") ||
                                    name.ends_with("definitions") || name.ends_with("schema"));
  }
  const Shape& element() const { return parts.front(); }
  /// Returns the type of a member of an object, a map or a single block, or null.
  const Shape* member(std::string_view key) const {
    if (kind == Kind::map) return &element();
    if (is_single_block()) return element().member(key);
    if (kind != Kind::object) return nullptr;
    for (const Shape& part : parts)
      if (part.name == key) return &part;
    return nullptr;
  }
};

inline Shape nested_in(std::string_view mode, Shape element) {
  if (mode == "single") return element;
  Shape out{.kind = mode == "list" ? Shape::Kind::list : Shape::Kind::map};
  if (mode == "set") out.kind = Shape::Kind::set;
  out.parts.push_back(std::move(element));
  return out;
}

inline Shape shape_of_type(const json::value& type) {
  if (type == "number") return {.kind = Shape::Kind::number};
  if (type == "bool") return {.kind = Shape::Kind::boolean};
  if (type.is_string()) return {.kind = Shape::Kind::string};
  if (type.at(0) != "object") return nested_in(type.at(0).as_string(), shape_of_type(type.at(1)));
  Shape out{.needs_all_members = true};
  for (const auto& member : type.at(1).as_object()) {
    out.parts.push_back(shape_of_type(member.value()));
    out.parts.back().name = member.key();
  }
  return out;
}

/// Returns a member of a JSON object, or null.
inline const json::value& member_of(const json::value& object, std::string_view key) {
  static const json::value nothing;
  const json::value* found = object.is_object() ? object.get_object().if_contains(key) : nullptr;
  return found != nullptr ? *found : nothing;
}

inline bool is_true(const json::value& value) { return value.is_bool() && value.get_bool(); }

inline std::size_t number_or_zero(const json::value& value) {
  return value.is_null() ? 0 : value.to_number<std::size_t>();
}

/// Reads the arguments and blocks that a configuration can set and a plan shows.
inline Shape shape_of_block(const json::value& block) {
  Shape out;
  if (const json::value& attributes = member_of(block, "attributes"); attributes.is_object()) {
    for (const auto& attribute : attributes.get_object()) {
      const auto is = [&](const char* flag) { return is_true(member_of(attribute.value(), flag)); };
      // Many schemas declare `id` as optional, although the provider always sets it.
      const bool is_argument = is("required") || (is("optional") && attribute.key() != "id");
      if (!is_argument || is("write_only")) {
        out.other_members.emplace_back(attribute.key());
        continue;
      }
      const json::value& nested = member_of(attribute.value(), "nested_type");
      Shape part = nested.is_null()
                       ? shape_of_type(attribute.value().at("type"))
                       : nested_in(nested.at("nesting_mode").as_string(), shape_of_block(nested));
      part.name = attribute.key();
      part.is_required = is("required");
      part.is_computed = is("computed");
      out.parts.push_back(std::move(part));
    }
  }
  if (const json::value& blocks = member_of(block, "block_types"); blocks.is_object()) {
    for (const auto& nested : blocks.get_object()) {
      const json::value& row = nested.value();
      Shape part = nested_in(row.at("nesting_mode").as_string(), shape_of_block(row.at("block")));
      part.name = nested.key();
      part.is_block = true;
      part.min_items = number_or_zero(member_of(row, "min_items"));
      part.max_items = part.is_sequence() ? number_or_zero(member_of(row, "max_items")) : 1;
      part.is_required = part.min_items > 0;
      out.parts.push_back(std::move(part));
    }
  }
  return out;
}

/// Returns the resource types of the first provider in a schema file.
inline std::vector<Shape> resource_types(const json::value& schemas) {
  std::vector<Shape> out;
  const json::value& provider = schemas.at("provider_schemas").as_object().begin()->value();
  for (const auto& type : provider.at("resource_schemas").as_object()) {
    out.push_back(shape_of_block(type.value().at("block")));
    out.back().name = type.key();
    for (const char* meta : {"count", "for_each", "provider"})
      out.back().other_members.emplace_back(meta);
  }
  return out;
}

}  // namespace laws_guards_tests
