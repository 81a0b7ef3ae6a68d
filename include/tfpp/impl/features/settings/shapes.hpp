// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/expr/value_shape.hpp>
#include <tfpp/impl/features/settings/reflection.hpp>
#include <tfpp/type.hpp>
#include <tfpp/value.hpp>

#include <concepts>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>

/// Maps C++ types to tables and type constraints.
namespace tfpp::detail {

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

template <class M>
ValueView view_of(const void* member) {
  return *static_cast<const M*>(member);
}

template <class T, class Types = MemberTypes<T>>
class MembersOf;

/// Compares part by part, because a type that is only read need not be a value.
template <class M>
bool are_alike(const M& a, const M& b) {
  if constexpr (PlainStruct<M>) {
    return MembersOf<M>(a).are_like(MembersOf<M>(b));
  } else if constexpr (is_std_optional<M>) {
    return a && b ? are_alike(*a, *b) : !a && !b;
  } else if constexpr (PairLike<M> && !EmitsValue<M>) {
    return are_alike(a.first, b.first) && are_alike(a.second, b.second);
  } else if constexpr (Range<M> && !OnlyIterable<M> && !EmitsValue<M>) {
    auto other = b.begin();
    for (const auto& element : a)
      if (other == b.end() || !are_alike<ElementOf<M>>(element, *other++)) return false;
    return other == b.end();
  } else if constexpr (Viewable<M, true>) {
    return have_same_value(view_of<M>, &a, &b);
  } else if constexpr (std::equality_comparable<M>) {
    return a == b;
  } else {
    return true;
  }
}

template <class M>
bool is_blank([[maybe_unused]] const void* member) {
  if constexpr (std::default_initializable<M>) {
    return are_alike(*static_cast<const M*>(member), M{});
  } else {
    return false;
  }
}

/// Zero and `false` are values, so they are not empty.
template <class M>
bool has_no_content([[maybe_unused]] const void* member) {
  [[maybe_unused]] const M& value = *static_cast<const M*>(member);
  // NOLINTNEXTLINE(bugprone-branch-clone): the order of the conditions matters.
  if constexpr (std::is_scalar_v<M> || std::same_as<M, Number>) {
    return false;
  } else if constexpr (std::derived_from<M, StoredValue>) {
    return value.kind() != ValueKind::boolean && node_of(value).empty();
  } else if constexpr (is_std_optional<M>) {
    return !value.has_value();
  } else if constexpr (PlainStruct<M>) {
    return with_members(value, []<class... Part>(const Part&... parts) {
      return (has_no_content<Part>(&reinterpret_cast<const char&>(parts)) && ...);
    });
  } else if constexpr (requires { value.empty(); } && (Range<M> || TextLike<M>)) {
    return value.empty();
  } else {
    return is_blank<M>(member);
  }
}

template <class T>
std::string type_text_of();

/// Fills in the tables for one object. Each array has a spare element, so that none is empty.
template <class T, class... M>
class MembersOf<T, boost::mp11::mp_list<M...>> {
 public:
  explicit MembersOf(const T& object) {
    with_members(object, [next = &addresses_[0]](const M&... members) mutable {
      ((*next++ = &reinterpret_cast<const char&>(members)), ...);
    });
  }

  [[nodiscard]] StructMembers all() const {
    static constexpr ViewOf views[] = {view_of<std::remove_const_t<M>>..., nullptr};
    return {member_names<T>(), views, addresses_};
  }

  [[nodiscard]] bool are_like([[maybe_unused]] const MembersOf& other) const {
    [[maybe_unused]] std::size_t i = 0;
    return (
        (++i, are_alike<std::remove_const_t<M>>(*static_cast<const M*>(addresses_[i - 1]),
                                                *static_cast<const M*>(other.addresses_[i - 1]))) &&
        ...);
  }

  /// @pre The object is new.
  [[nodiscard]] InitialMembers initial() {
    InitialMembers members = for_reading();
    members.views = all().views;
    return members;
  }
  /// Like `initial`, but without `views`.
  [[nodiscard]] InitialMembers for_reading() {
    [[maybe_unused]] MemberDefault* next = defaults_;
    ((*next++ = {is_blank<std::remove_const_t<M>>, has_no_content<std::remove_const_t<M>>,
                 is_std_optional<std::remove_const_t<M>>}),
     ...);
    const InitialMembers members{{member_names<T>(), nullptr, addresses_}, defaults_};
    if constexpr (requires { static_cast<const void*>(&T::optional_members); }) {
      static_assert(!TextLike<std::remove_cv_t<decltype(T::optional_members)>>,
                    "optional_members is a list, even of one name; put braces around it");
      for (const std::string_view name : T::optional_members) members.list_as_optional(name);
    }
    if constexpr (requires { static_cast<const void*>(&T::required_members); }) {
      static_assert(!TextLike<std::remove_cv_t<decltype(T::required_members)>>,
                    "required_members is a list, even of one name; put braces around it");
      for (std::size_t i = 0; i < sizeof...(M); ++i) defaults_[i].is_listed = true;
      for (const std::string_view name : T::required_members) members.list_as_required(name);
    }
    return members;
  }

  static const TypeTextOf* types() noexcept {
    static_assert(std::default_initializable<T>, "the struct must be default-constructible");
    static_assert(!own_json::Writes<T>,
                  "this struct has its own tag_invoke, so its members may not be what value_from "
                  "or emit_value writes: spell out its type with types::object");
    static constexpr TypeTextOf texts[] = {type_text_of<std::remove_const_t<M>>..., nullptr};
    return texts;
  }

  static bool is_set_initially([[maybe_unused]] std::size_t index) {
    if constexpr ((OptionalLike<std::remove_const_t<M>> || ...)) {
      if constexpr (std::default_initializable<T>) {
        const T object{};
        const MembersOf members(object);
        return !members.all().views[index](members.addresses_[index]).is_absent();
      }
    }
    return false;
  }

 private:
  const void* addresses_[sizeof...(M) + 1]{};
  MemberDefault defaults_[sizeof...(M) + 1]{};
};

template <class T>
std::string type_text_of() {
  if constexpr (std::same_as<T, bool>) {
    return "bool";
  } else if constexpr (text::Integer<T> || text::Real<T> || std::same_as<T, Number>) {
    return "number";
  } else if constexpr (std::derived_from<T, StoredValue> || std::derived_from<T, Expr> ||
                       (OnlyIterable<T> && EmitsValue<T>)) {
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
    if constexpr (PlainStruct<T>) {
      const T object{};
      return object_type_text(MembersOf<T>(object).initial(), MembersOf<T>::types());
    }
  }
}

}  // namespace tfpp::detail
