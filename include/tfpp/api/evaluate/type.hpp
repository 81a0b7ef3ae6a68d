// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/type_kind.hpp>
#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/base/empty.hpp>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {

/// The outermost kind of an `EvaluatedType`. It is `dynamic` if the type is unknown, or `any` in a
/// constraint.
using EvaluatedKind = grammar::TypeKind;

/// The type of an evaluated value. As a constraint, it may contain `any` and optional attributes.
///
///     const auto names = EvaluatedType::list(EvaluatedType::string());
///     names.name()                     // "list of string"
///     names.element().is_primitive()   // true
///
/// Copies are cheap, because nested types are shared and immutable.
/// @see https://developer.hashicorp.com/terraform/language/expressions/type-constraints
class EvaluatedType {
 public:
  struct Attribute;

  /// Creates the unknown type, `any`.
  EvaluatedType() noexcept = default;
  /// Returns the type `bool`.
  static EvaluatedType boolean() noexcept { return EvaluatedType(EvaluatedKind::boolean); }
  /// Returns the type `number`.
  static EvaluatedType number() noexcept { return EvaluatedType(EvaluatedKind::number); }
  /// Returns the type `string`.
  static EvaluatedType string() noexcept { return EvaluatedType(EvaluatedKind::string); }
  /// Returns the type `list(element)`.
  static EvaluatedType list(EvaluatedType element) {
    return collection(EvaluatedKind::list, std::move(element));
  }
  /// Returns the type `set(element)`.
  static EvaluatedType set(EvaluatedType element) {
    return collection(EvaluatedKind::set, std::move(element));
  }
  /// Returns the type `map(element)`.
  static EvaluatedType map(EvaluatedType element) {
    return collection(EvaluatedKind::map, std::move(element));
  }
  /// Returns the type of a collection of `element`.
  /// @param kind list, set or map
  static EvaluatedType collection(EvaluatedKind kind, EvaluatedType element);
  /// Returns the type of a tuple whose elements have these types, in order.
  static EvaluatedType tuple(std::vector<EvaluatedType> elements);
  /// Returns the type of an object.
  /// @param attributes in any order; duplicates are dropped
  static EvaluatedType object(std::vector<Attribute> attributes);

  /// Returns the outermost kind: `list` for a list of strings.
  [[nodiscard]] EvaluatedKind kind() const noexcept { return kind_; }
  /// Returns whether the outermost kind is `kind`.
  [[nodiscard]] bool is(EvaluatedKind kind) const noexcept { return kind_ == kind; }
  /// Returns true if the type itself is unknown or `any`. To search nested types too, use
  /// `has_dynamic`.
  [[nodiscard]] bool is_dynamic() const noexcept { return kind_ == EvaluatedKind::dynamic; }
  /// Returns true for a bool, number or string.
  [[nodiscard]] bool is_primitive() const noexcept { return grammar::is_primitive(kind_); }
  /// Returns true for a list, set or map.
  [[nodiscard]] bool is_collection() const noexcept { return grammar::is_collection(kind_); }
  /// Returns true for a list, set or tuple.
  [[nodiscard]] bool is_sequence() const noexcept { return grammar::is_sequence(kind_); }

  /// Returns the element type of a collection. A primitive or object type gives `any`.
  [[nodiscard]] const EvaluatedType& element() const noexcept;
  /// Returns the type that all elements or attributes have, or `any` if there is no such type.
  [[nodiscard]] EvaluatedType shared_element() const;
  /// Returns the element types of a tuple. A primitive or object type has none.
  [[nodiscard]] const std::vector<EvaluatedType>& elements() const noexcept;
  /// Returns the attributes of an object, sorted by name. Other types have none.
  [[nodiscard]] const std::vector<Attribute>& attributes() const noexcept;
  /// Returns the index of an attribute, or `attributes().size()` if it is missing.
  [[nodiscard]] std::size_t find(std::string_view name) const noexcept;

  /// Returns true if the type contains `any`.
  [[nodiscard]] bool has_dynamic() const noexcept;
  /// Returns the type with all attributes required.
  [[nodiscard]] EvaluatedType without_optional() const;
  /// Returns the size of the type as a tree.
  [[nodiscard]] std::size_t weight() const noexcept;
  /// Returns the number of nesting levels: 1 for a string, 2 for a list of strings.
  [[nodiscard]] std::size_t depth() const noexcept;

  /// Returns Terraform's name for the type: `list of string`, `object`.
  [[nodiscard]] std::string name() const { return name_where(Naming::type); }
  /// Returns its name as a constraint: `any type`, `list of any single type`.
  [[nodiscard]] std::string constraint_name() const { return name_where(Naming::constraint); }

  friend bool operator==(const EvaluatedType& a, const EvaluatedType& b) noexcept;

 private:
  friend struct detail::Access;
  struct Inner;
  enum class Naming : std::uint8_t { type, constraint };
  explicit EvaluatedType(EvaluatedKind kind) noexcept : kind_(kind) {}
  EvaluatedType(EvaluatedKind kind, Inner inner);

  [[nodiscard]] std::string name_where(Naming naming) const;
  [[nodiscard]] const Inner& inner() const noexcept;

  EvaluatedKind kind_ = EvaluatedKind::dynamic;
  std::shared_ptr<const Inner> inner_{};
};

/// An attribute of an object's type.
struct EvaluatedType::Attribute {
  std::string name{};
  EvaluatedType type{};
  bool is_optional = false;

  friend bool operator==(const Attribute&, const Attribute&) = default;
};

/// The parts of a collection, tuple or object type, which copies share.
struct EvaluatedType::Inner {
  /// A collection has exactly one entry.
  std::vector<EvaluatedType> elements{};
  std::vector<Attribute> attributes{};
  bool has_dynamic = false;
  bool has_optional = false;
  std::size_t weight = 1;
  std::size_t depth = 1;

  /// @private
  void count(const EvaluatedType& part) noexcept;
};

inline const EvaluatedType::Inner& EvaluatedType::inner() const noexcept {
  return inner_ ? *inner_ : detail::lasting_empty<Inner>();
}
inline const EvaluatedType& EvaluatedType::element() const noexcept {
  return elements().empty() ? detail::lasting_empty<EvaluatedType>() : elements().front();
}
inline const std::vector<EvaluatedType>& EvaluatedType::elements() const noexcept {
  return inner().elements;
}
inline const std::vector<EvaluatedType::Attribute>& EvaluatedType::attributes() const noexcept {
  return inner().attributes;
}

inline bool EvaluatedType::has_dynamic() const noexcept {
  return inner_ ? inner_->has_dynamic : is_dynamic();
}
inline std::size_t EvaluatedType::weight() const noexcept { return inner_ ? inner_->weight : 1; }
inline std::size_t EvaluatedType::depth() const noexcept { return inner_ ? inner_->depth : 1; }

bool operator==(const EvaluatedType& a, const EvaluatedType& b) noexcept;

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/evaluate/type.ipp>
#endif
