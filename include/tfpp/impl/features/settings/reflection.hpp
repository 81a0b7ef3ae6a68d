// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/load/data/tables.hpp>

// The structs layer: finds the members of plain structs and the names of enumerators.
//
// In: a C++ type. Out: its names and members, at compile time. Boost.Describe is used for a type
// that has its annotations. Otherwise structured bindings find the members, and the names come from
// the signature that the compiler prints for a function template.
//
// This layer knows nothing about blocks or documents. See docs/architecture/features.md.

#include <boost/describe/enumerators.hpp>
#include <boost/describe/members.hpp>
#include <boost/mp11/list.hpp>
#include <boost/preprocessor/repetition/enum_params.hpp>
#include <boost/preprocessor/repetition/repeat_from_to.hpp>

#include <cstddef>
#include <string_view>
#include <type_traits>
#include <utility>

namespace tfpp::detail {

template <auto Value>
constexpr const char* signature() noexcept {
  return TFPP_SIGNATURE;
}

// Members. Boost.PFR is not used, because it has no names of members before Boost 1.84.

inline constexpr std::size_t most_members = 100;

/// Converts to any member. `const&&` beats a constructor from `const T&`, such as that of `Value`,
/// and loses to one from `T&&`, such as that of `std::optional`, so neither is ambiguous.
template <std::size_t>
struct AnyMember {
  template <class T>
  operator T() const&&;  // NOLINT(google-explicit-constructor)
};

template <class T, std::size_t... Indexes>
constexpr bool takes_members(std::index_sequence<Indexes...> /*indexes*/) noexcept {
  return requires { T{AnyMember<Indexes>{}...}; };
}

/// Counts downwards, so that no default member initializer is ever instantiated.
template <class T, std::size_t Count = most_members + 1>
constexpr std::size_t member_count() noexcept {
  if constexpr (Count == 0) {
    return 0;
  } else if constexpr (takes_members<T>(std::make_index_sequence<Count>())) {
    static_assert(Count <= most_members,
                  "this struct has too many members; use BOOST_DESCRIBE_STRUCT");
    return Count;
  } else {
    return member_count<T, Count - 1>();
  }
}

/// `bind_members(object, mp_size_t<N>(), f)` calls `f` with the `N` members of `object`.
#define TFPP_BIND_MEMBERS(count, ...)                                                   \
  template <class T, class F>                                                           \
  constexpr auto bind_members(T& object, boost::mp11::mp_size_t<count>, F f) noexcept { \
    auto& [__VA_ARGS__] = object;                                                       \
    return f(__VA_ARGS__);                                                              \
  }
#define TFPP_BIND_COUNT(z, count, unused) \
  TFPP_BIND_MEMBERS(count, BOOST_PP_ENUM_PARAMS_Z(z, count, member))
BOOST_PP_REPEAT_FROM_TO(1, 101, TFPP_BIND_COUNT, ~)
#undef TFPP_BIND_COUNT
#undef TFPP_BIND_MEMBERS

template <class T>
using DescribedMembers = boost::describe::describe_members<T, boost::describe::mod_public |
                                                                  boost::describe::mod_inherited>;

template <class T, template <class...> class List, class... Described, class F>
constexpr auto bind_members([[maybe_unused]] T& object, List<Described...>* /*members*/,
                            F f) noexcept {
  return f(object.*Described::pointer...);
}

/// Returns `f(members...)`.
template <class T, class F>
constexpr auto with_members(T& object, F f) noexcept {
  using Plain = std::remove_const_t<T>;
  if constexpr (boost::describe::has_describe_members<Plain>::value) {
    return bind_members(object, static_cast<DescribedMembers<Plain>*>(nullptr), f);
  } else {
    static_assert(member_count<Plain>() != 0,
                  "the members of this struct cannot be found; use BOOST_DESCRIBE_STRUCT");
    return bind_members(object, boost::mp11::mp_size_t<member_count<Plain>()>(), f);
  }
}

struct ListTypes {
  template <class... M>
  constexpr boost::mp11::mp_list<M...> operator()(M&... /*members*/) const noexcept {
    return {};
  }
};
template <class T>
using MemberTypes = decltype(with_members(std::declval<T&>(), ListTypes()));

/// Storage for a `T` that is never constructed. Only the addresses of its members are used.
template <class T>
union Unconstructed {
  constexpr Unconstructed() noexcept : nothing() {}
  constexpr ~Unconstructed() {}  // NOLINT(modernize-use-equals-default): that would be deleted.
  char nothing;
  T value;
};
template <class T>
inline const Unconstructed<T> unconstructed{};

/// Clang accepts the address of a member as a template argument only inside a class.
template <class M>
struct MemberAddress {
  const M* pointer;
};

template <std::size_t>
struct Skipped {
  template <class M>
  constexpr Skipped(const M& /*member*/) noexcept {}  // NOLINT(google-explicit-constructor)
};

/// Returns the address of the member after the skipped ones.
template <class Before>
struct NextMember;
template <std::size_t... Before>
struct NextMember<std::index_sequence<Before...>> {
  template <class M, class... Rest>
  constexpr MemberAddress<M> operator()(Skipped<Before>... /*before*/, const M& member,
                                        const Rest&... /*rest*/) const noexcept {
    return {&member};
  }
};

template <class T, std::size_t... Indexes>
TFPP_HIDDEN MemberNames member_names_by(std::index_sequence<Indexes...> /*indexes*/) {
  static constexpr const char* signatures[] = {signature<with_members(
      unconstructed<T>.value, NextMember<std::make_index_sequence<Indexes>>())>()...};
  static std::string_view names[sizeof...(Indexes)];
  static const MemberNames found = find_member_names(signatures, sizeof...(Indexes), names);
  return found;
}

template <class T, template <class...> class List, class... Described>
TFPP_HIDDEN MemberNames member_names_by(List<Described...>* /*members*/) {
  static constexpr const char* signatures[] = {Described::name..., ""};
  static std::string_view names[sizeof...(Described) + 1];
  static const MemberNames found = described_names(signatures, sizeof...(Described), names);
  return found;
}

template <class T>
MemberNames member_names() {
  if constexpr (boost::describe::has_describe_members<T>::value) {
    return member_names_by<T>(static_cast<DescribedMembers<T>*>(nullptr));
  } else {
    return member_names_by<T>(std::make_index_sequence<member_count<T>()>());
  }
}

// Enumerators.

/// An enumeration that can hold every value of its underlying type. Trying other values is safe.
template <class E>
concept FixedEnum = std::is_enum_v<E> && requires { E{std::underlying_type_t<E>{}}; };

template <class E>
constexpr unsigned long long number_of(E value) noexcept {
  return static_cast<unsigned long long>(static_cast<std::underlying_type_t<E>>(value));
}

/// The values that may be enumerators. Without Boost.Describe, they are the 256 values around 0.
template <class E, class List>
struct Candidates;
template <class E, int... Offsets>
struct Candidates<E, std::integer_sequence<int, Offsets...>> {
  static constexpr auto find = find_names;
  static constexpr std::size_t count = sizeof...(Offsets);
  static constexpr int lowest = std::is_signed_v<std::underlying_type_t<E>> ? -128 : 0;
  static constexpr const char* signatures[] = {signature<static_cast<E>(lowest + Offsets)>()...};
  static constexpr unsigned long long values[] = {number_of(static_cast<E>(lowest + Offsets))...};
};
template <class E, template <class...> class List, class... Described>
struct Candidates<E, List<Described...>> {
  static constexpr auto find = described_names;
  static constexpr std::size_t count = sizeof...(Described) + 1;
  static constexpr const char* signatures[] = {Described::name..., ""};
  static constexpr unsigned long long values[] = {number_of(Described::value)..., 0};
};

template <class E, class List>
TFPP_HIDDEN const Enumerators& enumerators_among() {
  using All = Candidates<E, List>;
  constexpr std::size_t count = All::count;
  static std::string_view names[count];
  static const Enumerators found{All::find(All::signatures, count, names), All::values,
                                 std::is_signed_v<std::underlying_type_t<E>>};
  return found;
}

template <class E>
const Enumerators& enumerators() {
  if constexpr (boost::describe::has_describe_enumerators<E>::value) {
    return enumerators_among<E, boost::describe::describe_enumerators<E>>();
  } else {
    static_assert(FixedEnum<E>,
                  "the names of a plain enum cannot be found: declare it as enum class, give it "
                  "an underlying type, or add BOOST_DESCRIBE_ENUM");
    return enumerators_among<E,
                             std::conditional_t<FixedEnum<E>, std::make_integer_sequence<int, 256>,
                                                boost::mp11::mp_list<>>>();
  }
}

}  // namespace tfpp::detail
