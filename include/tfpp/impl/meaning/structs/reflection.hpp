// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

// The structs layer: finds the members of plain structs and the names of enumerators.
//
// In: a C++ type. Out: its names and members, at compile time. Boost.Describe is used for a type
// that has its annotations. Otherwise structured bindings find the members, and the names come from
// the signature that the compiler prints for a function template.
//
// This layer knows nothing about blocks or documents. See docs/architecture/meaning.md.

#include <boost/describe/enumerators.hpp>
#include <boost/describe/members.hpp>
#include <boost/mp11/algorithm.hpp>
#include <boost/preprocessor/repetition/enum_params.hpp>
#include <boost/preprocessor/repetition/repeat_from_to.hpp>

#include <cstddef>
#include <limits>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Drops the underscore that sets a name apart from a C++ keyword, as in `default_`.
constexpr std::string_view without_underscore(std::string_view name) noexcept {
  return name.substr(0, name.size() - (name.size() > 1 && name.ends_with('_') ? 1 : 0));
}

template <auto Value>
constexpr const char* signature() noexcept {
  return TFPP_SIGNATURE;
}

/// Returns the last name in a signature, or an empty string if it ends with a number.
constexpr std::string_view last_name_in(std::string_view signature) noexcept {
  signature = signature.substr(0, signature.find_last_not_of("]})") + 1);
  const std::string_view name = signature.substr(signature.find_last_of(" .:()-") + 1);
  return name.empty() || (name[0] >= '0' && name[0] <= '9') ? "" : without_underscore(name);
}

// Members. Boost.PFR is not used, because with g++ 12 it crashes the compiler on a member such as
// `vector<string> zones{"a"}`.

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

/// `tie_members(object, mp_size_t<N>())` returns references to the `N` members of `object`.
#define TFPP_TIE_MEMBERS(count, ...)                                              \
  template <class T>                                                              \
  constexpr auto tie_members(T& object, boost::mp11::mp_size_t<count>) noexcept { \
    auto& [__VA_ARGS__] = object;                                                 \
    return std::tie(__VA_ARGS__);                                                 \
  }
#define TFPP_TIE_COUNT(z, count, unused) \
  TFPP_TIE_MEMBERS(count, BOOST_PP_ENUM_PARAMS_Z(z, count, member))
BOOST_PP_REPEAT_FROM_TO(1, 101, TFPP_TIE_COUNT, ~)
#undef TFPP_TIE_COUNT
#undef TFPP_TIE_MEMBERS

template <std::size_t Index, class T>
constexpr auto& member_at(T& object) noexcept {
  return std::get<Index>(
      tie_members(object, boost::mp11::mp_size_t<member_count<std::remove_const_t<T>>()>()));
}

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

template <class T, std::size_t Index>
std::string_view member_name() noexcept {
  using Member = std::remove_reference_t<decltype(member_at<Index>(std::declval<T&>()))>;
  return last_name_in(
      signature<MemberAddress<Member>{&member_at<Index>(unconstructed<T>.value)}>());
}

/// Calls `f(name, get)` for each member of `T`, in order. `get(object)` returns that member.
template <class T, class F>
void for_each_field(const F& f) {
  namespace describe = boost::describe;
  if constexpr (describe::has_describe_members<T>::value) {
    using Members = describe::describe_members<T, describe::mod_public | describe::mod_inherited>;
    boost::mp11::mp_for_each<Members>([&]<class Member>(Member /*member*/) {
      f(
          without_underscore(Member::name),
          [](auto& object) -> auto& { return object.*Member::pointer; });
    });
  } else {
    static_assert(member_count<T>() != 0,
                  "the members of this struct cannot be found; use BOOST_DESCRIBE_STRUCT");
    using Indexes = boost::mp11::mp_iota_c<member_count<T>()>;
    boost::mp11::mp_for_each<Indexes>([&]<class Index>(Index /*index*/) {
      static const std::string_view name = member_name<T, Index::value>();
      f(
          name, [](auto& object) -> auto& { return member_at<Index::value>(object); });
    });
  }
}

// Enumerators.

/// An enumeration that can hold every value of its underlying type. Trying other values is safe.
template <class E>
concept FixedEnum = std::is_enum_v<E> && requires {
  E{std::underlying_type_t<E>{}};
};

template <class E>
using Enumerators = std::vector<std::pair<E, std::string_view>>;

template <class E, int... Offsets>
Enumerators<E> find_enumerators(std::integer_sequence<int, Offsets...> /*offsets*/) {
  using Number = std::underlying_type_t<E>;
  constexpr int lowest = std::is_signed_v<Number> ? -128 : 0;
  const std::pair<E, const char*> candidates[] = {
      {static_cast<E>(lowest + Offsets), signature<static_cast<E>(lowest + Offsets)>()}...};
  Enumerators<E> found;
  for (const auto& [value, text] : candidates) {
    if (const std::string_view name = last_name_in(text); !name.empty())
      found.emplace_back(value, name);
  }
  return found;
}

/// Returns the enumerators of `E`. Without Boost.Describe, only the 256 values around 0 are tried.
template <class E>
const Enumerators<E>& enumerators() {
  static const Enumerators<E> all = [] {
    Enumerators<E> found;
    if constexpr (boost::describe::has_describe_enumerators<E>::value) {
      boost::mp11::mp_for_each<boost::describe::describe_enumerators<E>>(
          [&](auto each) { found.emplace_back(each.value, without_underscore(each.name)); });
    } else {
      static_assert(FixedEnum<E>,
                    "the names of a plain enum cannot be found: declare it as enum class, give it "
                    "an underlying type, or add BOOST_DESCRIBE_ENUM");
      if constexpr (FixedEnum<E>)
        found = find_enumerators<E>(std::make_integer_sequence<int, 256>());
    }
    return found;
  }();
  return all;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
