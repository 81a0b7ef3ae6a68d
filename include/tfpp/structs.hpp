// SPDX-License-Identifier: BSL-1.0
#pragma once

/// Converts plain structs and enums to values, type constraints and variables, and back.
///
///     enum class Tier { web, database };
///     struct Service { std::string name; int port = 80; Tier tier; };
///
///     .set("input", Service{.name = "api"})  // "input": {"name": "api", "port": 80, "tier": "web"}
///     types::of<Service>()       // object({ name = string, port = optional(number, 80), tier = string })
///     reader.as<Service>()       // throws, for example, "input.port: expected a number, but found a string"
///
/// A plain struct is an aggregate with at most 100 members and without base classes and C arrays,
/// or any class with `BOOST_DESCRIBE_STRUCT`. A trailing underscore is dropped from names, so
/// `default_` becomes `default`. A type's own `emit_value` takes precedence. A type with a
/// `tag_invoke` for Boost.JSON does not convert by its members; see `boost::json::value_from`.
///
/// With `tfpp/load.hpp`, `load_value("teams.json").as<Settings>()` reads a settings file.
///
/// Include this header before you first use such a type as a value. It needs Boost's headers.
///
/// @see https://developer.hashicorp.com/terraform/language/expressions/type-constraints

#include <tfpp/access.hpp>
#include <tfpp/blocks/variable.hpp>
#include <tfpp/impl/features/settings/reading.hpp>
#include <tfpp/variable_values.hpp>

#include <concepts>
#include <source_location>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace tfpp {

namespace detail {
struct StructsHeader {};
}  // namespace detail

/// Writes the struct `object` to `sink`. An empty optional is omitted, or is null if its member has
/// an initial value.
///
///     Value(Service{.name = "api"})  // {"name": "api", "port": 80, "tier": "web"}
template <std::same_as<ValueSink> Sink, detail::PlainStruct T>
void emit_value(Sink& sink, const T& object) {
  detail::own_json::reject_writer<T>();
  using Members = detail::MembersOf<T>;
  detail::emit_struct(sink, Members(object).all(), Members::is_set_initially);
}

/// Returns the name of the enumerator `value`.
///
///     enum_name(Tier::web)  // "web"
///
/// @throws Error if the value has no name. Without `BOOST_DESCRIBE_ENUM`, only the values from -128
///   to 127 have one, or from 0 to 255 if the underlying type is unsigned.
template <class E>
  requires std::is_enum_v<E>
[[nodiscard]] std::string enum_name(E value) {
  return std::string(detail::enumerators<E>().name_of(detail::number_of(value)));
}

/// Writes the enumerator `value` to `sink` as its name: `Value(Tier::web)` is `"web"`.
/// @throws Error if the value has no name, as `enum_name` does.
template <std::same_as<ValueSink> Sink, class E>
  requires std::is_enum_v<E>
void emit_value(Sink& sink, const E& value) {
  detail::own_json::reject_writer<E>();
  sink.text(detail::enumerators<E>().name_of(detail::number_of(value)), false);
}

/// Extends `ValueReader::as` to structs, enums, optionals, paths, `Number`, and containers of
/// these. As in Terraform, a missing or null attribute gets its default, and extra attributes are
/// ignored.
///
///     outputs.at("services").value.as<std::vector<Service>>()
///
/// @param value the value to convert to a `T`
/// @throws Error with the path of the member, such as `services[1].port`, if a value is missing or
///   has the wrong type.
template <std::same_as<ValueReader> Reader, class T>
  requires(detail::needs_struct_reader<T>())
T read_value(const Reader& value, std::type_identity<T> /*type*/) {
  detail::StructReader reader(value);
  return detail::read_as<T>(reader, value);
}

namespace types {

/// Returns the type constraint for values of the C++ type `T`.
///
///     types::of<std::map<std::string, std::vector<int>>>()  // map(list(number))
///
/// A member is optional if it is a `std::optional`, or if it has a default member initializer. An
/// initializer such as `= 0` or `= false` cannot be detected, so the struct lists such members:
/// `static constexpr auto optional_members = {"tls"};`. A struct must not contain itself.
/// @throws Error if a default is an expression, or if the only member of a struct is `for_`.
template <class T>
[[nodiscard]] Type of() {
  return type(detail::type_text_of<T>());
}

}  // namespace types

/// Returns one variable for each member of the struct `T`, with its type and default. The variables
/// accept `VariableValues::from(T{...})`.
///
///     doc.add(variables_of<Service>());  // "variable": {"name": {"type": "string"}, "port": {...
///
/// @throws Error if a default is an expression, or if Terraform reserves the name of a member.
template <detail::PlainStruct T>
[[nodiscard]] std::vector<Variable> variables_of(
    const std::source_location& where = std::source_location::current()) {
  using Members = detail::MembersOf<T>;
  const T object{};
  return detail::variables_for(Members(object).initial(), Members::types(), where);
}

}  // namespace tfpp

#define TFPP_HAS_STRUCTS
#ifdef TFPP_HAS_LOADED_VALUE
#include <tfpp/impl/load/data/open_data.hpp>
#endif
