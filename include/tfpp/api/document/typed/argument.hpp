// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/functions.hpp>
#include <tfpp/api/document/expr/iteration.hpp>
#include <tfpp/api/document/expr/typed.hpp>
#include <tfpp/api/document/typed/nested.hpp>

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string_view>
#include <type_traits>
#include <vector>

/// The parameter types of generated setters for arguments.
///
///     Data& input(Argument<names::input, Any> value) { return store(*this, value); }
///     Data& output(ReadOnly<names::output>) const;
namespace tfpp {
namespace detail {

/// An argument on its way into a body. It owns its value, so a `Required` struct never dangles.
class PendingArgument {
 public:
  /// Sets the argument, or appends to it if this holds one element of a list.
  /// @throws Error if that would drop elements that the program has set.
  void store_in(BodyStore& block) const;
  void store_in(Object& object) const;

  /// Makes the value one entry of a map.
  void set_key(std::string_view key);

  [[nodiscard]] const std::optional<Value>& value() const noexcept { return value_; }
  /// Lets the parts in nested braces form a list.
  friend void emit_value(ValueSink& sink, const PendingArgument& part) { sink.value(part.value_); }

 protected:
  enum class Effect : std::uint8_t {
    replace,
    append,
    set_entry,
    extend_list,  ///< Adds the elements that `dynamic_blocks` generates.
    extend_map,   ///< Adds the entries that it generates.
  };

  PendingArgument(const char* name, typed::Location where) : name_(name), where_(where) {}

  void take(const ValueView& value, Effect effect = Effect::replace);

 private:
  [[noreturn]] void reject(std::string_view why) const;

  [[nodiscard]] bool extends() const noexcept;
  /// Returns whether a call of `concat` or `merge` combines this with the current value.
  [[nodiscard]] bool joins(ValueRef before) const noexcept;
  [[nodiscard]] bool drops_elements(ValueRef before) const;

  /// Returns the argument's new value.
  /// @param before its current value, or a null cursor
  [[nodiscard]] std::optional<Value> result(ValueRef before) const;

  std::string_view name_;
  typed::Location where_;
  std::optional<Value> value_{};
  std::string_view key_{};
  Effect effect_ = Effect::replace;
};

/// Reports at compile time that the argument `Name`, of the type `T`, does not take designators.
template <const char* Name, class T>
struct StrayDesignators {
  static_assert(is_value<typed::Argument<Name, T>>, TFPP_NOT_IN_BRACES);
};
template <const char* Name, AdvisedType T>
struct StrayDesignators<Name, T> : T::Builder::tfpp_advice {};
template <const char* Name, BuiltCollection T>
struct StrayDesignators<Name, T> : StrayDesignators<Name, typename T::Element> {};

/// Fails to compile for inner braces around one `V` that could be the whole element.
template <class V>
struct BracedElement : std::false_type {
  static_assert(is_value<V>,
                "omit the inner braces if this is the whole element; for a list of this one value, "
                "write List{value}");
};

/// One element in the braces for the list or set `Name` of the type `T`. If those braces are an
/// element themselves (`IsInner`), it takes no value that could be a whole `T`.
template <const char* Name, class T, bool IsInner>
struct ListElement {
  template <class V>
    requires(!IsInner || !fits_type<V, T>())
  ListElement(const V& element) : value(element) {  // NOLINT(google-explicit-constructor)
    if constexpr (!SequenceType<T>) typed::not_a_list<Name>();
    if constexpr (!fits_type<V, typename T::Element>()) typed::wrong_type<Name, T, V>();
  }
  // Deduced, because anything converts to this class.
  friend void emit_value(ValueSink& sink, const std::same_as<ListElement> auto& element) {
    sink.value(element.value);
  }
  ValueView value;
};

/// One entry in the braces for a map. Its value has the type `T`, and may be braces or a function.
template <const char* Name, class T>
struct MapEntry : MemberView {
  template <class V>
    requires(!requires(const V& fill, typename T::Builder& object) { fill(object); })
  MapEntry(const BasicKey<true>& name, const V& given) : MemberView{name, given} {}
  MapEntry(const BasicKey<true>& name, const typed::Argument<Name, T>& given)
      : MemberView{name, given.value()} {}
  friend void emit_value(ValueSink& sink, const std::initializer_list<MapEntry>& entries) {
    sink.begin_object();
    for (const MemberView& entry : entries)
      if (!entry.value.is_absent()) Access::send(entry.key, sink), sink.value(entry.value);
    sink.end_object();
  }
};

/// The type of a part in the braces of the argument `Name`, unless these list plain elements.
template <const char* Name, class T>
struct PartOf : std::type_identity<MemberView> {};
template <const char* Name, NestedType T>
struct PartOf<Name, T>
    : std::conditional<SequenceType<T>, typed::Argument<Name, typename T::Element, typed::inner>,
                       MapEntry<Name, typename T::Element>> {};
template <const char* Name, DesignatedList T>
struct PartOf<Name, T> : std::type_identity<typename T::Element::Builder::tfpp_braces> {};

/// Returns an object of the generated class `C` for each list of designators.
template <class C, class Designators>
std::vector<C> built(std::initializer_list<Designators> lists, typed::Location where) {
  std::vector<C> objects;
  for (const Designators& given : lists) objects.emplace_back(given.tfpp_required(where));
  return objects;
}

/// A C++ type that may stand for "not set".
template <class V>
concept MayBeAbsent = std::same_as<V, std::nullopt_t> || (OptionalLike<V> && !EmitsValue<V>);

/// Returns the `for` expression that does for a nested attribute of type `T` what `dynamic` does
/// for blocks.
template <const char* Name, class T, class C, class F>
Expr generated_objects(const DynamicBlocks<F>& blocks, typed::Location where) {
  const auto object = [&](const Expr& key, const Expr& value) {
    return tfpp::to_expr(filled<Name, C>(where, blocks.fill, Iterator(key, value)));
  };
  if constexpr (T::type.is(types::Word::map)) {
    return for_map(blocks.for_each, [&](const Expr& key, const Expr& value) {
      return entry(key, object(key, value));
    });
  } else if constexpr (CollectionType<T>) {
    return for_list(blocks.for_each, object);
  } else {
    return fn::one(for_list(blocks.for_each, object));
  }
}

}  // namespace detail

namespace typed {

/// The value of the argument `Name`, whose Terraform type is `T`. It accepts what `set` accepts,
/// unless the C++ type shows that Terraform would reject the value. For a list or set, braces hold
/// the elements: `{"a", var("b")}`. Braces nest as the type does.
///
/// If `T` is an object or a collection of objects, it also accepts a function that fills the nested
/// class, and `dynamic_blocks`. A single object for a list or set is appended, and so are the
/// objects of `dynamic_blocks`.
///
/// `Owner` is the generated class that reports it if the argument is omitted from braces.
template <const char* Name, class T, unsigned Flags, class Owner>
class Argument : public detail::PendingArgument {
  using Part = typename detail::PartOf<Name, T>::type;
  using Entry = std::conditional_t<detail::NestedType<T>, MemberView, detail::NotAMember>;
  static constexpr bool is_inner = (Flags & inner) != 0 && detail::CollectionType<T>;
  using OtherPart = std::conditional_t<detail::SequenceType<T> || is_inner,
                                       detail::ListElement<Name, T, is_inner>, Entry>;
  using Failure = detail::StrayDesignators<Name, T>;

 public:
  template <class Other>
  using OwnedBy = Argument<Name, T, Flags, Other>;

  // NOLINTBEGIN(google-explicit-constructor): implicit conversion is the purpose of this type.
  template <unsigned OtherFlags, class Other>
  Argument(const Argument<Name, T, OtherFlags, Other>& other, Location = {})
      : PendingArgument(other) {}
  template <class V>
  Argument(const V& value, Location where = Location::current()) : PendingArgument(Name, where) {
    if constexpr (is_required &&
                  (detail::MayBeAbsent<detail::Bare<V>> ||
                   (std::same_as<detail::Bare<V>, std::nullptr_t> && (Flags & nullable) == 0))) {
      not_nullable<Name>();
    } else if constexpr (detail::BuiltType<T>) {
      take_objects<typename T::Builder>(value, where);
    } else if constexpr (detail::BuiltCollection<T>) {
      take_objects<typename T::Element::Builder>(value, where);
    } else {
      take_value(value);
    }
  }
  Argument(std::initializer_list<Part> parts, Location where = Location::current())
      : PendingArgument(Name, where) {
    if constexpr (detail::DesignatedList<T>) {
      take(detail::built<typename T::Element::Builder>(parts, where));
    } else {
      if constexpr (!detail::NestedType<T> && !detail::fits_type<detail::Braces, T>())
        wrong_type<Name, T, detail::Braces>();
      take(parts);
    }
  }
  /// As a template, this yields to the previous constructor.
  template <class = void>
  Argument(std::initializer_list<OtherPart> parts, Location where = Location::current())
      : PendingArgument(Name, where) {
    if constexpr (std::same_as<OtherPart, detail::NotAMember>) {
      not_a_list<Name>();
    } else {
      take(parts);
    }
  }
  /// Takes `first`, `second` and `more` in inner braces, if one of them could be a whole `T`.
  template <class A, class B, class... More>
    requires(is_inner && !std::same_as<B, Location>)
  Argument(const A& first, const B& second, const More&... more) : PendingArgument(Name, {}) {
    take(std::initializer_list<detail::ListElement<Name, T, false>>{first, second, more...});
  }
  /// Handles `{}`, which is also how C++ initializes an omitted member of a `Required` struct.
  Argument(Location where = Location::current()) : PendingArgument(Name, where) {
    if constexpr (!std::is_void_v<Owner>) {
      Owner::tfpp_usage();
    } else if constexpr (is_required) {
      missing<Name>();
    } else {
      take_value(std::conditional_t<detail::SequenceType<T>, tfpp::List<0>, tfpp::Object>());
    }
  }
  /// @cond
  // Only braces make the compiler consider an explicit constructor, and test its constraint.
  template <class V>
    requires(is_inner && detail::fits_type<V, T>() && detail::BracedElement<V>::value)
  explicit Argument(const V& value);
  TFPP_NAMED_REMEDY(TFPP_NOT_IN_BRACES)
  Argument(...) TFPP_REFUSED_BY(PendingArgument(Name, {}), Failure());
  // NOLINTEND(google-explicit-constructor)
  /// @endcond

 private:
  static constexpr bool is_required = (Flags & required) != 0;

  template <class V>
  void take_value(const V& value) {
    if constexpr (detail::fits_type<V, T>() && !detail::is_dynamic_blocks<V>) {
      take(value);
    } else if constexpr (detail::AdvisedType<T> && !std::is_class_v<V>) {
      detail::StrayDesignators<Name, T>();  // The same error as for `{.name = value}`, only once.
    } else {
      wrong_type<Name, T, V>();
    }
  }

  template <class C, class V>
  void take_objects(const V& value, Location where) {
    if constexpr (detail::is_dynamic_blocks<V>) {
      constexpr Effect extend =
          T::type.is(types::Word::map) ? Effect::extend_map : Effect::extend_list;
      take(detail::generated_objects<Name, T, C>(value, where),
           detail::CollectionType<T> ? extend : Effect::replace);
    } else if constexpr (detail::Fills<V, C>) {
      take_objects<C>(detail::filled<Name, C>(where, value), where);
    } else if constexpr (!std::derived_from<detail::Bare<V>, C> || detail::BuiltType<T>) {
      take_value(value);
    } else if constexpr (T::type.is(types::Word::map)) {
      needs_key<Name>();
    } else {
      take(value, Effect::append);
    }
  }
};

/// The parameter of the setter that a read-only attribute has only to explain why it has no setter.
template <const char* Name>
struct ReadOnly {
  // NOLINTBEGIN(google-explicit-constructor): any value must reach the error message.
  template <class V>
  ReadOnly(const V& /*value*/) {
    read_only<Name>();
  }
  ReadOnly(std::initializer_list<MemberView> /*members*/) { read_only<Name>(); }
  // NOLINTEND(google-explicit-constructor)
};

/// Stores `argument` in `owner` and returns `owner`. Implements a setter.
template <class Owner>
Owner& store(Owner& owner, const detail::PendingArgument& argument) {
  argument.store_in(detail::changeable<std::remove_const_t<Owner>>(owner).untyped());
  return owner;
}

/// Stores `entry` under `key` in a map of blocks or objects. Implements a setter.
template <class Owner, class Pending>
Owner& store(Owner& owner, std::string_view key, Pending& entry) {
  entry.set_key(key);
  entry.store_in(detail::changeable<std::remove_const_t<Owner>>(owner).untyped());
  return owner;
}

}  // namespace typed
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/typed/argument.ipp>
#endif
