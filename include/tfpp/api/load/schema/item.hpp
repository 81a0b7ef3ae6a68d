// SPDX-License-Identifier: BSL-1.0
// Views of the parts of a schema. Include <tfpp/schema.hpp> to use them.
#pragma once

#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/load/schema/image.hpp>

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <string>
#include <string_view>

namespace tfpp {

class SchemaItem;

/// A sequence of `SchemaItem`s or `SchemaType`s, with constant-time indexing.
///
///     for (const SchemaItem item : instance.items()) std::cout << item.name() << '\n';
template <class T>
class SchemaRange {
 public:
  /// A forward iterator that yields the elements by value.
  class Iterator {
   public:
    using iterator_category = std::forward_iterator_tag;
    using value_type = T;
    using difference_type = std::ptrdiff_t;

    Iterator() = default;
    /// @private Points to the child `index` of `parent`.
    Iterator(detail::SchemaRecord parent, std::size_t index) noexcept
        : parent_(parent), index_(index) {}

    T operator*() const noexcept { return T(parent_.child(index_)); }
    Iterator& operator++() noexcept {
      ++index_;
      return *this;
    }
    Iterator operator++(int) noexcept { return {parent_, index_++}; }
    bool operator==(const Iterator& other) const noexcept { return index_ == other.index_; }

   private:
    detail::SchemaRecord parent_{};
    std::size_t index_ = 0;
  };

  SchemaRange() = default;
  /// @private Views the children of a type record, starting at `first`.
  explicit SchemaRange(detail::SchemaRecord parent, std::size_t first = 0) noexcept
      : parent_(parent), first_(first) {}

  [[nodiscard]] Iterator begin() const noexcept { return {parent_, first_}; }
  [[nodiscard]] Iterator end() const noexcept { return {parent_, parent_.count()}; }
  /// Returns the number of elements, in constant time.
  [[nodiscard]] std::size_t size() const noexcept { return parent_.count() - first_; }
  /// Returns true if there are no elements.
  [[nodiscard]] bool empty() const noexcept { return size() == 0; }
  /// Returns an element by its position.
  /// @pre `index < size()`
  T operator[](std::size_t index) const noexcept { return T(parent_.child(first_ + index)); }

 private:
  detail::SchemaRecord parent_{};
  std::size_t first_ = 0;
};

/// The type of an attribute, or of a reference to a nested block or resource.
///
///     instance["tags"].type().text();            // "map(string)"
///     instance["tags"].type().element().kind();  // SchemaType::Kind::string
///
/// @see https://developer.hashicorp.com/terraform/language/expressions/type-constraints
class SchemaType {
 public:
  /// `any`, `boolean`, `number`, `string`, `list`, `set`, `map`, `tuple` or `object`. The type of a
  /// function has the kind `signature`.
  using Kind = detail::SchemaRecord::Kind;

  /// Creates the type `any`.
  SchemaType() = default;
  /// @private
  explicit SchemaType(detail::SchemaRecord record) noexcept : record_(record) {}

  /// Returns the outermost kind: `list` for a list of strings.
  [[nodiscard]] Kind kind() const noexcept { return record_.kind(); }
  /// Returns true for a list, set or map.
  [[nodiscard]] bool is_collection() const noexcept {
    return grammar::is_collection(static_cast<grammar::TypeKind>(kind()));
  }

  /// Returns the element type of a collection, or `any` for other types.
  [[nodiscard]] SchemaType element() const noexcept {
    return is_collection() ? SchemaType(record_.child(0)) : SchemaType();
  }
  /// Returns the element types of a tuple. Empty for other types.
  [[nodiscard]] SchemaRange<SchemaType> elements() const noexcept {
    return SchemaRange<SchemaType>(kind() == Kind::tuple ? record_ : detail::SchemaRecord());
  }
  /// Returns the attributes of an object, sorted by name. Empty for other types.
  [[nodiscard]] SchemaRange<SchemaItem> attributes() const noexcept {
    return SchemaRange<SchemaItem>(kind() == Kind::object ? record_ : detail::SchemaRecord());
  }
  /// Returns the attribute of an object with this name, or an absent item. Logarithmic.
  [[nodiscard]] SchemaItem operator[](std::string_view name) const noexcept;

  /// Returns the type as a type constraint: `list(object({port = optional(number)}))`.
  [[nodiscard]] std::string text() const;
  /// Like `text`, but omits the attributes of objects: `list(object)`.
  [[nodiscard]] std::string brief_text() const;

 private:
  friend struct detail::Access;

  [[nodiscard]] detail::SchemaRecord record() const noexcept { return record_; }

  void append_to(std::string& out, bool is_brief) const;

  detail::SchemaRecord record_{};
};

/// How many objects a nested block or a nested attribute holds, and how they are collected.
enum class NestingMode : std::uint8_t {
  single,  ///< One object, or null.
  group,   ///< One object. If the block is omitted, its attributes are null.
  list,
  set,
  map,  ///< Each block has one label, which is its key.
};

/// A named part of a schema: a resource type, an attribute, a nested block, a function or a
/// parameter.
///
/// An item is a view that is valid as long as its `Schemas`, or a copy of them, contains its
/// provider. A failed lookup returns an *absent* item, which converts to `false` and has no items,
/// so lookups can be chained. No member throws.
///
///     const SchemaItem size = schemas.resource("aws_instance")["root_block_device"]["volume_size"];
///     size.is_optional();  // true
///     size.type().text();  // "number"
///
/// @see https://developer.hashicorp.com/terraform/cli/commands/providers/schema#block-representation
class SchemaItem {
  using Record = detail::SchemaRecord;

 public:
  /// Creates an absent item.
  SchemaItem() = default;
  /// @private
  explicit SchemaItem(Record record) noexcept : record_(record) {}

  /// Returns false if the item is absent, as after a failed lookup.
  explicit operator bool() const noexcept { return record_.at != 0; }

  /// Returns the name as a configuration spells it: `aws_instance`, `volume_size`.
  [[nodiscard]] std::string_view name() const noexcept {
    return record_.child(Record::name).text();
  }
  /// Returns the type of the item's value. Blocks are objects or collections of objects.
  [[nodiscard]] SchemaType type() const noexcept { return SchemaType(record_.child(Record::type)); }

  /// @name Structure
  /// @{

  /// Returns the attributes and nested blocks of an object, or of each object in a collection,
  /// sorted by name.
  [[nodiscard]] SchemaRange<SchemaItem> items() const noexcept {
    return object_type().attributes();
  }
  /// Returns the element of `items()` with this name, or an absent item. Logarithmic.
  [[nodiscard]] SchemaItem operator[](std::string_view name) const noexcept {
    return object_type()[name];
  }

  /// Returns whether this is a nested block type.
  [[nodiscard]] bool is_block() const noexcept { return has(Record::block); }
  /// Returns whether this is a nested attribute, whose items have flags and descriptions.
  [[nodiscard]] bool is_nested_attribute() const noexcept { return has(Record::nested); }
  /// Returns whether this is a plain list or set of objects. Native syntax lets you write such an
  /// attribute as blocks, but in JSON each object must contain all of its attributes.
  /// @see https://developer.hashicorp.com/terraform/language/attr-as-blocks
  [[nodiscard]] bool is_attribute_as_blocks() const noexcept;

  /// Returns the nesting mode of a nested block or attribute.
  [[nodiscard]] NestingMode nesting() const noexcept;
  /// Returns the least number of blocks of this type that a body must have.
  [[nodiscard]] std::size_t min_items() const noexcept {
    return is_block() ? notes().word(Record::minimum) : 0;
  }
  /// Returns the greatest number of blocks of this type, or 0 if there is no limit.
  [[nodiscard]] std::size_t max_items() const noexcept;
  /// Returns the version of the state format of a resource type, or that of an identity.
  [[nodiscard]] std::size_t version() const noexcept {
    return is_block() ? 0 : notes().word(Record::minimum);
  }

  /// @}
  /// @name Flags
  /// @{

  /// Returns whether the attribute must be set, or at least one such block must be present. In an
  /// identity, this and `is_optional` apply to `import` blocks.
  [[nodiscard]] bool is_required() const noexcept {
    return has(Record::required) || min_items() != 0;
  }
  /// Returns whether a configuration may set the item but does not have to.
  [[nodiscard]] bool is_optional() const noexcept {
    return has(Record::optional) || (is_block() && !is_required());
  }
  /// Returns whether the provider supplies a value if the configuration does not.
  [[nodiscard]] bool is_computed() const noexcept { return has(Record::computed); }
  /// Returns whether only the provider may set the value.
  [[nodiscard]] bool is_read_only() const noexcept {
    return is_computed() && !is_optional() && !is_required();
  }
  /// Returns whether Terraform hides the value in its output.
  [[nodiscard]] bool is_sensitive() const noexcept { return has(Record::sensitive); }
  /// Returns whether the value is kept out of plans and the state, so that it may be ephemeral.
  [[nodiscard]] bool is_write_only() const noexcept { return has(Record::write_only); }
  /// Returns whether the provider discourages the item; see `deprecation_message`.
  [[nodiscard]] bool is_deprecated() const noexcept { return has(Record::deprecated); }

  /// @}
  /// @name Documentation
  /// Each string is empty unless the provider supplies it.
  /// @{

  /// Returns the provider's documentation of this item, as plain text or Markdown.
  [[nodiscard]] std::string_view description() const noexcept {
    return notes().child(Record::description).text();
  }
  /// Returns the provider's advice to users of a deprecated item.
  [[nodiscard]] std::string_view deprecation_message() const noexcept {
    return notes().child(Record::deprecation).text();
  }
  /// Returns the one-line summary of a function.
  [[nodiscard]] std::string_view summary() const noexcept {
    return notes().child(Record::summary).text();
  }

  /// @}
  /// @name Functions
  ///
  ///     schemas.find(SchemaKind::function, "arn_parse").parameters()[0].name();  // "arn"
  /// @{

  /// Returns the parameters in order. Only the last can be variadic.
  [[nodiscard]] SchemaRange<SchemaItem> parameters() const noexcept {
    return is_function() ? SchemaRange<SchemaItem>(detail::Access::record(type()), 1)
                         : SchemaRange<SchemaItem>();
  }
  /// Returns the type of the result, or `any` if this is not a function.
  [[nodiscard]] SchemaType return_type() const noexcept {
    return is_function() ? SchemaItem(detail::Access::record(type()).child(0)).type()
                         : SchemaType();
  }
  /// Returns whether a parameter takes all remaining arguments.
  [[nodiscard]] bool is_variadic() const noexcept { return has(Record::variadic); }
  /// Returns whether a parameter accepts null.
  [[nodiscard]] bool is_nullable() const noexcept { return has(Record::nullable); }

  /// @}

 private:
  [[nodiscard]] bool has(detail::SchemaWord flags) const noexcept {
    return (record_.payload() & flags) != 0;
  }
  [[nodiscard]] bool is_function() const noexcept {
    return type().kind() == Record::Kind::signature;
  }
  [[nodiscard]] Record notes() const noexcept { return record_.child(Record::notes); }
  [[nodiscard]] SchemaType object_type() const noexcept {
    return type().is_collection() ? type().element() : type();
  }

  Record record_{};
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/load/schema/item.ipp>
#endif
