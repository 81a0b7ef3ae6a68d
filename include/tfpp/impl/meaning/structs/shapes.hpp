// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/expr/value_shape.hpp>
#include <tfpp/impl/meaning/structs/reflection.hpp>
#include <tfpp/type.hpp>
#include <tfpp/value.hpp>

#include <concepts>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

/// Maps C++ types to type constraints.
namespace tfpp {
inline namespace v1 {
namespace detail {

class TypedObject;

/// A struct whose members become attributes.
template <class T>
concept PlainStruct = std::is_class_v<T> && !Range<T> && !TextLike<T> &&
                      (boost::describe::has_describe_members<T>::value ||
                       (std::is_aggregate_v<T> && !std::is_empty_v<T> && !OptionalLike<T> &&
                        !Referable<T> && !std::is_base_of_v<TypedObject, T>));

template <class T>
inline constexpr bool is_std_optional = false;
template <class T>
inline constexpr bool is_std_optional<std::optional<T>> = true;

/// Returns the value of `member`, unless that is absent or cannot be written.
template <class M>
std::optional<Value> try_value(const M& member) {
  try {
    if (!ValueView(member).is_absent()) return Value(member);
  } catch (const Error&) {  // NOLINT(bugprone-empty-catch): an enum may have no name for 0.
  }
  return std::nullopt;
}

using MemberNames = std::vector<std::string_view>;

inline bool has_name(const MemberNames& names, std::string_view name) noexcept {
  for (const std::string_view each : names)
    if (each == name) return true;
  return false;
}

template <class T>
const MemberNames& member_names() {
  static const MemberNames all = [] {
    MemberNames names;
    for_each_field<T>([&](std::string_view name, const auto& /*get*/) { names.push_back(name); });
    return names;
  }();
  return all;
}

/// Returns the names in `T::optional_members`, if `T` has that static member.
template <class T>
const MemberNames& listed_as_optional() {
  static const MemberNames all = [] {
    MemberNames names;
    if constexpr (requires { static_cast<const void*>(&T::optional_members); }) {
      static_assert(!TextLike<std::remove_cv_t<decltype(T::optional_members)>>,
                    "optional_members is a list, even of one name; put braces around it");
      for (const std::string_view name : T::optional_members) {
        names.push_back(without_underscore(name));
        if (!has_name(member_names<T>(), names.back()))
          fail({"optional_members lists \"", name, "\", but the struct has no such member"});
      }
    }
    return names;
  }();
  return all;
}

/// Returns the default of the member `name`, given its value in a default-constructed `T`. C++
/// cannot tell `int n = 0;` from `int n;`, so a value that equals `M{}` counts only if `T` lists
/// the member. Constant evaluation could tell, but not next to a `std::map`, nor, with clang, next
/// to a `std::string`.
template <class T, class M>
std::optional<Value> default_of(std::string_view name, const M& initial) {
  std::optional<Value> value = try_value(initial);
  if (has_name(listed_as_optional<T>(), name)) return value;
  if constexpr (std::default_initializable<M>) {
    const std::optional<Value> blank = try_value(M{});
    if (value && blank && to_native(*value) == to_native(*blank)) return std::nullopt;
  }
  return value;
}

/// Returns whether the member that `get` selects is an optional whose default is not empty.
template <class T, class Get>
bool has_optional_default(const Get& get) {
  if constexpr (OptionalLike<std::remove_cvref_t<decltype(get(std::declval<const T&>()))>>) {
    if constexpr (std::default_initializable<T>) {
      const T initial{};
      return get(initial).has_value();
    }
  }
  return false;
}

/// Calls `f(name, get, default_value)` for each member of `T`; see `for_each_field`.
template <class T, class F>
void for_each_attribute(const F& f) {
  static_assert(std::default_initializable<T>, "the struct must be default-constructible");
  const T initial{};
  for_each_field<T>([&](std::string_view name, const auto& get) {
    f(name, get, default_of<T>(name, get(initial)));
  });
}

template <class T>
std::string type_text_of();

template <class T>
std::string object_type_text() {
  std::string attributes;
  for_each_attribute<T>([&](std::string_view name, const auto& get, const auto& default_value) {
    using Member = std::remove_cvref_t<decltype(get(std::declval<T&>()))>;
    std::string type = type_text_of<Member>();
    if (default_value) type += joined({", ", to_native(*default_value)});
    if (default_value || is_std_optional<Member>) type = joined({"optional(", type, ")"});
    const std::string_view comma = attributes.empty() ? "" : ", ";
    // A leading `for` would start a for expression.
    attributes = attributes.starts_with("for =") ? joined({name, " = ", type, comma, attributes})
                                                 : joined({attributes, comma, name, " = ", type});
  });
  if (attributes.starts_with("for ="))
    fail(
        {"Terraform cannot read an object type whose only attribute is \"for\"; rename the "
         "member"});
  return joined({"object({", attributes, "})"});
}

template <class T>
std::string type_text_of() {
  if constexpr (std::same_as<T, bool>) {
    return "bool";
  } else if constexpr (text::Integer<T> || text::Real<T> || std::same_as<T, Number>) {
    return "number";
  } else if constexpr (std::derived_from<T, StoredValue> || std::derived_from<T, Expr>) {
    return "any";
  } else if constexpr (TextLike<T> || PathLike<T> || std::is_enum_v<T>) {
    return "string";
  } else if constexpr (is_std_optional<T>) {
    return type_text_of<typename T::value_type>();
  } else if constexpr (KeyedRange<T>) {
    return joined({"map(", type_text_of<MappedOf<T>>(), ")"});
  } else if constexpr (Range<T>) {
    constexpr bool is_set = requires { typename T::key_type; };
    return joined({is_set ? "set(" : "list(", type_text_of<ElementOf<T>>(), ")"});
  } else {
    static_assert(
        PlainStruct<T>,
        "this type has no type constraint: use bool, numbers, strings, enums, optionals, "
        "containers, Value and plain structs of these; a map needs string or integer keys");
    if constexpr (PlainStruct<T>) return object_type_text<T>();
  }
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
