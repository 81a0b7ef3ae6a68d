// SPDX-License-Identifier: BSL-1.0
#pragma once

// The records that the loader keeps for the open bodies and the current property.

#include <tfpp/api/language/grammar/types.hpp>
#include <tfpp/api/load/schema/item.hpp>
#include <tfpp/impl/load/loaded_form.hpp>
#include <tfpp/impl/load/problem.hpp>
#include <tfpp/impl/load/seen_names.hpp>

#include <cstddef>
#include <cstdint>

namespace tfpp::detail {

/// An open block, or the file itself.
struct OpenBody {
  static constexpr std::size_t no_block = static_cast<std::size_t>(-1);

  struct NestedPlace {
    /// The tape distance from the enclosing block.
    std::size_t at = 0;
    TokenIndex token = no_token;
    TokenIndex label = no_token;
  };

  const grammar::BlockType* row = nullptr;
  /// The row of the nested blocks whose JSON array is open, or null.
  const grammar::BlockType* array_row = nullptr;
  /// The tape offsets of the block, its first item, and its last nested block.
  std::size_t at = 0;
  std::size_t items = 0;
  std::size_t last_block = no_block;
  /// The token that opened the body.
  TokenIndex begin = no_token;
  /// The token at which Terraform reports the block: `begin`, or the enclosing array.
  TokenIndex token = no_token;
  /// The token of the block's last label.
  TokenIndex label = no_token;
  /// Whether the body contains a `dynamic` block.
  bool generates = false;
  /// Whether a provider defines the body and its schema is unknown. An unlisted name is then an
  /// argument that is read as an expression, and that may stand for nested blocks.
  bool is_open = false;
  /// The schema of the body, and that of its current property. Absent if unknown.
  SchemaItem schema{};
  SchemaItem nested{};
  SeenNames names{};
  /// The nested blocks. Recorded only for bodies with `Content::closed`.
  PlainArray<NestedPlace> blocks{};
};

/// Returns whether a JSON value could stand for zero or more blocks.
inline bool may_spell_blocks(ValueRef value) noexcept {
  return value.is_compound() || value.is_null();
}

enum class PropertyType : std::uint8_t { argument, comment, block, none };

/// The property of a body whose value is being read.
struct OpenProperty {
  /// An argument or a comment becomes `none` once its value is complete.
  PropertyType type = PropertyType::none;
  LoadedForm form = LoadedForm::raw;
  /// Whether a provider might treat the value as nested blocks.
  bool is_open = false;
  /// Whether this argument needs no check but for duplicates, like an unlisted one of an open body.
  bool is_usual = false;
  /// Whether the name is reserved for a block. That is an error only if the value contains a block.
  bool is_reserved_block = false;
  /// The token of the name.
  TokenIndex token = no_token;
  /// For an argument: its entry in the grammar, or null.
  const grammar::Argument* listed = nullptr;
  grammar::Reading reading = grammar::Reading::expression;
  /// For a block: its grammar row.
  const grammar::BlockType* row = nullptr;
  /// The tape offsets of the item and of its value.
  std::size_t at = 0;
  std::size_t value = 0;
  /// The first token of the value.
  TokenIndex value_token = no_token;
};

}  // namespace tfpp::detail
