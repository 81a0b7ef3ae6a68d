// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/base/text/number.hpp>
#include <tfpp/api/document/expr/value_sink.hpp>
#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/document/expr/own_functions.hpp>
#include <tfpp/impl/document/expr/sameness.hpp>

#include <concepts>
#include <optional>
#include <string_view>
#include <type_traits>
#include <utility>

/// Concepts that classify C++ types by the kind of value they convert to. Less common standard
/// types are detected by their members, which avoids including their headers.
namespace tfpp::detail {

template <class T>
concept TextLike = std::convertible_to<const T&, std::string_view>;

template <class T>
concept EmitsValue = requires(ValueSink& sink, const T& t) { emit_value(sink, t); };

/// A string that has no `emit_value` of its own.
template <class T>
concept AlwaysText = TextLike<T> && !own_functions::Emits<ValueSink&, const T>;

/// A value that is already a tape node and can be copied in one piece. `T::emit_stored` emits that
/// node to other sinks.
template <class T>
concept StoresNode =
    requires(ValueSink& sink, const T& t) { Access::emitter<T>()(sink, Access::node(t).id()); };

template <class T>
concept OptionalLike = requires(const T& t) {
  { t.has_value() } -> std::same_as<bool>;
  *t;
};

/// A type like `std::expected`. Without a value it has failed, and is not merely absent.
template <class T>
concept ResultLike = requires(const T& t) { t.error(); } || requires(const T& t) { t.status(); };

/// An element of a `std::vector<bool>` or `std::bitset`.
template <class T>
concept BitReference = requires(T& t) { t.flip(); } && std::convertible_to<const T&, bool>;

/// A type like `std::variant`. Its `visit` is found by argument-dependent lookup.
template <class T>
concept VariantLike = requires(const T& t) {
  { t.valueless_by_exception() } -> std::same_as<bool>;
  t.index();
};

/// A type like `std::filesystem::path`, which converts to a string.
template <class T>
concept PathLike = requires(const T& t) {
  t.generic_u8string();
  t.native();
};

template <class T>
concept ArrayOfElements = std::is_array_v<T> && !text::Character<std::remove_extent_t<T>>;

template <class T>
concept ConstRange = requires(const T& t) {
  *t.begin();
  t.end();
};

/// A range that cannot be iterated when const, such as `std::views::filter` or `std::generator`.
template <class T>
concept ChangingRange = !ConstRange<T> && requires(T& t) {
  *t.begin();
  t.end();
};

/// Returns what to iterate for a parameter `range`. Parameters are const so that they bind
/// anything, and a range that can be neither copied nor iterated as const is used up.
template <class T>
decltype(auto) to_iterate(const T& range) {
  if constexpr (!ChangingRange<T>) {
    return range;
  } else if constexpr (std::copy_constructible<T>) {
    return T(range);
  } else {
    return const_cast<T&>(range);
  }
}

template <class T>
concept Range =
    !TextLike<T> && !PathLike<T> && (ConstRange<T> || ChangingRange<T> || ArrayOfElements<T>);

template <class T>
decltype(auto) first_of(T& range) {
  if constexpr (std::is_array_v<T>) {
    return range[0];
  } else {
    return *range.begin();
  }
}

/// The type through which a range is iterated.
template <class T>
using ReadAs = std::conditional_t<ChangingRange<T>, T, const T>;

template <class T>
using ElementOf = std::remove_cvref_t<decltype(first_of(std::declval<ReadAs<T>&>()))>;

/// A range whose elements are not its value: a UUID, a property tree, or a type that consists of
/// itself, as the paths and JSON values of other libraries do.
template <class T>
concept OnlyIterable = Range<T> &&(
    std::derived_from<ElementOf<T>, T> || requires(const T& t) { t.is_nil(); } ||
    requires(const T& t) { t.get_child(""); });

/// A map with integer keys, which are written as decimal strings.
template <class T>
concept IntegerKeyed = requires {
  typename T::key_type;
  typename T::mapped_type;
  requires text::Integer<typename T::key_type>;
};

/// A map whose keys are enumerators that have names, and whose pairs are not values themselves.
template <class T>
concept EnumKeyed = std::is_enum_v<typename T::key_type> && EmitsValue<typename T::key_type> &&
                    !EmitsValue<typename T::value_type>;

template <class T>
concept PairLike = requires(const T& pair) {
  pair.first;
  pair.second;
};

/// A tuple of two elements, as `std::views::zip` makes them. An array is a list.
template <class T>
concept TupleOfTwo =
    !PairLike<T> && !Range<T> && requires { requires std::tuple_size<T>::value == 2; };

/// Return the two parts of an entry in a map.
template <PairLike T>
const auto& pair_key(const T& entry) noexcept {
  return entry.first;
}
template <PairLike T>
const auto& pair_value(const T& entry) noexcept {
  return entry.second;
}
template <TupleOfTwo T>
const auto& pair_key(const T& entry) noexcept {
  return get<0>(entry);
}
template <TupleOfTwo T>
const auto& pair_value(const T& entry) noexcept {
  return get<1>(entry);
}

struct AnyInitializer {
  template <class T>
  operator T() const&&;  // NOLINT(google-explicit-constructor)
};

/// Returns whether `T` has data other than `first` and `second`.
template <class T>
consteval bool has_third_member() {
  using First = decltype(T::first);
  using Second = decltype(T::second);
  if constexpr (sizeof(T) > sizeof(std::pair<First, Second>)) {
    return true;
  } else if constexpr (std::is_aggregate_v<T> && !std::is_array_v<First> &&
                       !std::is_array_v<Second>) {
    // A small member may fit in the padding.
    return requires { T{AnyInitializer(), AnyInitializer(), AnyInitializer()}; };
  } else {
    return false;
  }
}

template <class T>
using KeyOf = std::remove_cvref_t<decltype(pair_key(std::declval<ElementOf<T>>()))>;
template <class T>
using MappedOf = std::remove_cvref_t<decltype(pair_value(std::declval<ElementOf<T>>()))>;

/// A view that zips numbers with values. A container of such tuples is more likely a table.
template <class T>
concept ZipsIntegerKeys =
    TupleOfTwo<ElementOf<T>> && text::Integer<KeyOf<T>> && !requires { typename T::value_type; };

template <class T>
concept KeyedRange =
    Range<T> && (TupleOfTwo<ElementOf<T>> || (PairLike<ElementOf<T>> && (requires {
                                                typename T::mapped_type;
                                              } || !has_third_member<ElementOf<T>>()))) &&
    (TextLike<KeyOf<T>> || IntegerKeyed<T> || EnumKeyed<T> || ZipsIntegerKeys<T>);

/// A container whose iteration order is unspecified.
template <class T>
concept Hashed = Range<T> && requires { typename T::hasher; };

template <class T, bool Expressions>
struct AlternativesAreViewable : std::false_type {};
template <template <class...> class Variant, class... Alternatives, bool Expressions>
struct AlternativesAreViewable<Variant<Alternatives...>, Expressions>
    : std::bool_constant<(is_viewable<Alternatives, Expressions>() && ...)> {};

template <class T, bool Expressions>
consteval bool is_viewable() {
  // NOLINTNEXTLINE(bugprone-branch-clone): the order of the conditions matters.
  if constexpr (std::derived_from<T, Expr>) {
    return Expressions;
  } else if constexpr (std::same_as<T, bool> || text::Integer<T> || text::Real<T> || TextLike<T> ||
                       std::same_as<T, Number> || EmitsValue<T> || PathLike<T> || BitReference<T>) {
    return true;
  } else if constexpr (Referable<T>) {
    return Expressions;
  } else if constexpr (OptionalLike<T>) {
    return is_viewable<std::remove_cvref_t<decltype(*std::declval<const T&>())>, Expressions>();
  } else if constexpr (VariantLike<T>) {
    return AlternativesAreViewable<T, Expressions>::value;
  } else if constexpr (OnlyIterable<T>) {
    return false;
  } else if constexpr (KeyedRange<T>) {
    return is_viewable<MappedOf<T>, Expressions>();
  } else if constexpr (Range<T>) {
    return is_viewable<ElementOf<T>, Expressions>();
  } else {
    // With `Sameness`, an operator gets as far as the message of `reject_value`.
    return std::same_as<T, std::nullptr_t> || std::same_as<T, std::nullopt_t> ||
           std::same_as<T, Sameness> || std::derived_from<T, BasicView<Expressions>> ||
           std::derived_from<T, LiteralView>;
  }
}

}  // namespace tfpp::detail
