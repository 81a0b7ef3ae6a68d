// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/functions.hpp>
#include <tfpp/api/document/expr/typed.hpp>
#include <tfpp/api/document/typed/types.hpp>

#include <concepts>
#include <string_view>
#include <type_traits>
#include <utility>

/// References that keep their type through attributes, indexes and splats.
///
///     auto id() const { return refer<String>(*this, "id"); }  // a generated getter
///
/// After a splat, further steps apply to each element. `Splats` counts the splats so far, and `T`
/// is the type that the next step sees.
///
/// @see https://developer.hashicorp.com/terraform/language/expressions/splat
namespace tfpp {
namespace detail {

constexpr KnownType after_splats(KnownType type, int splats) {
  return splats == 0 ? type : collection_type("splat", after_splats(type, splats - 1));
}

/// Returns `object.name`, or `object["name"]` if the name is not an identifier.
inline Expr attribute_of(const Expr& object, std::string_view name) {
  return text::is_identifier(name) ? object.attr(name) : object[name];
}

}  // namespace detail

namespace typed {

/// A reference to an object. A generated mixin adds one getter per attribute.
template <int Splats = 0>
class ObjectRef : public Ref<detail::after_splats(types::any_object, Splats)> {
 public:
  static constexpr int tfpp_splats = Splats;

  /// Declares that `object` has this type: `aws::Subnet::Reference(each::value).id()`.
  explicit ObjectRef(Expr object)
      : Ref<detail::after_splats(types::any_object, Splats)>(std::move(object)) {}
};

template <class T, int Splats>
class CollectionRef;

}  // namespace typed

namespace detail {

template <class T>
inline constexpr bool has_getters = false;
template <class R>
inline constexpr bool has_getters<typed::Attributes<R>> = true;
template <CollectionType T>
inline constexpr bool has_getters<T> = has_getters<typename T::Element>;

template <class T, int Splats>
struct ReferenceClass {
  using type = std::conditional_t<has_getters<T>, typed::CollectionRef<T, Splats>,
                                  Ref<after_splats(T::type, Splats)>>;
};
template <template <class> class Getters, int Splats>
struct ReferenceClass<typed::Attributes<Getters<typed::ObjectRef<>>>, Splats> {
  using type = Getters<typed::ObjectRef<Splats>>;
};

}  // namespace detail

namespace typed {

/// The class of a reference to a `T`. It is a plain `Ref` unless `T` contains objects.
template <class T, int Splats = 0>
using RefTo = typename detail::ReferenceClass<T, Splats>::type;

/// A reference to a list, set or map that contains objects.
template <class T, int Splats>
class CollectionRef : public Ref<detail::after_splats(T::type, Splats)> {
 public:
  explicit CollectionRef(Expr collection)
      : Ref<detail::after_splats(T::type, Splats)>(std::move(collection)) {}

  /// Refers to one element. A set has no indexes, so it is converted to a list, in an order that
  /// Terraform chooses.
  ///
  ///     web.root_block_device()[0].iops()  // aws_instance.web.root_block_device[0].iops
  ///     web.ebs_block_device()[0].iops()   // tolist(aws_instance.web.ebs_block_device)[0].iops
  template <class Key>
  [[nodiscard]] auto operator[](const Key& key) const {
    constexpr bool is_set = T::type.is(types::Word::set);
    static_assert(!is_set || Splats == 0,
                  "a set cannot be indexed after a splat; use .splat() or for_list");
    static_assert(
        detail::takes_key(is_set ? types::any_tuple : T::type, detail::static_type<Key>()),
        "index_type_mismatch: a list index must be a number, and a map key must be a string");
    const Expr& all = *this;
    return RefTo<typename T::Element, Splats>((is_set ? Expr(fn::tolist(all)) : all)[key]);
  }

  /// Refers to all elements. For a map, these are its values.
  ///
  ///     web.ebs_block_device().splat().iops()  // aws_instance.web.ebs_block_device[*].iops
  [[nodiscard]] auto splat() const {
    constexpr bool is_map = T::type.is(types::Word::map);
    static_assert(!is_map || Splats == 0,
                  "a map cannot be splatted after a splat; use a key or for_list");
    const Expr& all = *this;
    return RefTo<typename T::Element, Splats + 1>((is_map ? Expr(fn::values(all)) : all).splat());
  }
};

/// Refers to the attribute `name` of `owner`, which is a block or a reference to an object.
/// Implements a getter.
template <class T, class Owner>
auto refer(const Owner& owner, const char* name) {
  if constexpr (std::derived_from<Owner, Expr>) {
    return RefTo<T, Owner::tfpp_splats>(detail::attribute_of(owner, name));
  } else {
    return RefTo<T>(detail::attribute_of(owner.ref(), name));
  }
}

/// Like `refer`, for an attribute `name` of `owner` that a reference to a resource cannot name:
/// `count`, or a name that is not an identifier. Terraform does not restrict the steps after a
/// splat.
template <class T, class Owner>
auto look_up(const Owner& owner, const char* name) {
  if constexpr (requires { requires Owner::tfpp_splats != 0; }) {
    return refer<T>(owner, name);
  } else {
    return RefTo<T>(tfpp::call("lookup", owner, name));
  }
}

}  // namespace typed
}  // namespace tfpp
