// SPDX-License-Identifier: BSL-1.0
// The storage format of schemas, both in memory and in packed files.
//
// An image is an array of 32-bit words that holds records. A record refers to earlier records by
// their word index, and equal records are stored once.
//
//     text    header with the length, characters padded to a word
//     type    header with the kind and the count, that many types or items
//     item    header with the flags, name (text), type, notes
//     notes   header, three texts, two numbers
//
// Every named thing is an item: an attribute, a nested block, a resource, a function, a provider.
// An image starts with zeros, so index 0 is a valid empty record of every sort.
#pragma once

#include <tfpp/api/language/grammar/type_kind.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp::detail {

using SchemaWord = std::uint32_t;

/// The nesting limit of types and items. It bounds every recursion over a schema.
inline constexpr std::size_t max_schema_depth = 400;

/// A view of one record.
struct SchemaRecord {
  enum class Sort : std::uint8_t { text, type, item, notes };

  /// A `grammar::TypeKind`, or the signature of a function. Objects contain items sorted by name. A
  /// signature contains the result and then the parameters, as items. Packed files store these
  /// numbers, so do not reorder them.
  enum class Kind : std::uint8_t {
    any,
    boolean,
    number,
    string,
    list,
    set,
    map,
    tuple,
    object,
    signature
  };

  /// The flags of an item.
  enum Flag : SchemaWord {
    required = 1U << 0,
    optional = 1U << 1,
    computed = 1U << 2,
    sensitive = 1U << 3,
    write_only = 1U << 4,
    deprecated = 1U << 5,
    markdown = 1U << 6,
    block = 1U << 7,
    nested = 1U << 8,
    group = 1U << 9,
    nullable = 1U << 10,
    variadic = 1U << 11,
  };

  /// The words after the header of an item.
  enum ItemField : std::uint8_t { name, type, notes, item_fields };
  /// The words after the header of notes. The summary of a provider is its version, and the minimum
  /// of a resource is its state version.
  enum NotesField : std::uint8_t {
    description,
    summary,
    deprecation,
    minimum,
    maximum,
    notes_fields
  };

  /// The start of every image.
  static constexpr SchemaWord zeros[1 + notes_fields] = {};
  /// The limit on the number of words. It ensures that lengths and counts fit into a header.
  static constexpr std::size_t max_words = std::size_t{1} << 26;

  static constexpr SchemaWord header(Sort sort, std::size_t payload) noexcept {
    return static_cast<SchemaWord>(payload << 2) | static_cast<SchemaWord>(sort);
  }
  static constexpr SchemaWord type_header(Kind kind, std::size_t count) noexcept {
    return header(Sort::type, count << 4 | static_cast<std::size_t>(kind));
  }

  [[nodiscard]] Sort sort() const noexcept { return static_cast<Sort>(image[at] & 3U); }
  /// Returns the length of a text or the flags of an item.
  [[nodiscard]] SchemaWord payload() const noexcept { return image[at] >> 2; }
  [[nodiscard]] Kind kind() const noexcept { return static_cast<Kind>(payload() & 15U); }
  [[nodiscard]] std::size_t count() const noexcept { return payload() >> 4; }

  [[nodiscard]] SchemaWord word(std::size_t field) const noexcept { return image[at + 1 + field]; }
  [[nodiscard]] SchemaRecord child(std::size_t field) const noexcept {
    return {image, word(field)};
  }
  [[nodiscard]] std::string_view text() const noexcept {
    return {reinterpret_cast<const char*>(image + at + 1), std::size_t{payload()}};
  }

  /// Returns the number of words after the header.
  [[nodiscard]] std::size_t size() const noexcept {
    if (sort() == Sort::text) return (std::size_t{payload()} + 3) / 4;
    return sort() == Sort::notes ? std::size_t{notes_fields} : children();
  }
  /// Returns how many of those words refer to other records. They come first.
  [[nodiscard]] std::size_t children() const noexcept {
    if (sort() == Sort::text) return 0;
    if (sort() == Sort::type) return count();
    return sort() == Sort::item ? std::size_t{item_fields} : std::size_t{minimum};
  }

  /// Returns a key that identifies the record among all images.
  [[nodiscard]] const void* identity() const noexcept { return image + at; }

  const SchemaWord* image = zeros;
  SchemaWord at = 0;
};

/// Returns `kind` as schemas store it. Both enums have the same numbers.
constexpr SchemaRecord::Kind stored_kind(grammar::TypeKind kind) noexcept {
  return static_cast<SchemaRecord::Kind>(kind);
}
static_assert(stored_kind(grammar::TypeKind::object) == SchemaRecord::Kind::object);

/// Returns the kind of a type, or `any` for a signature.
constexpr grammar::TypeKind value_kind(SchemaRecord::Kind kind) noexcept {
  return kind < SchemaRecord::Kind::signature ? static_cast<grammar::TypeKind>(kind)
                                              : grammar::TypeKind::any;
}

}  // namespace tfpp::detail
