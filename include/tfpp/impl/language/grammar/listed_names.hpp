// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/text/key_text.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp::detail {

/// A bit filter over the names that open grammar rows list or reserve. It may give false positives.
struct ListedNames {
  std::uint64_t bits[64] = {};

  constexpr void add(std::string_view name) noexcept {
    const std::uint32_t hash = text::hash(name);
    bits[hash % 64] |= std::uint64_t{1} << (hash / 64 % 64) | std::uint64_t{1} << (hash >> 26U);
  }
  [[nodiscard]] constexpr bool may_hold(std::uint32_t hash) const noexcept {
    const std::uint64_t word = bits[hash % 64];
    if ((word >> (hash / 64 % 64) & 1U) == 0) [[likely]]
      return false;
    return (word >> (hash >> 26U) & 1U) != 0;
  }
  constexpr void add_row(const grammar::BlockType& row, int levels) noexcept {
    // Names in closed rows are always looked up, so they need no filter.
    if (row.content != grammar::Content::closed) add_names_of(row);
    if (levels == 0) return;
    for (const grammar::NestedBlock& nested : row.blocks) add_row(*nested.type, levels - 1);
  }
  constexpr void add_names_of(const grammar::BlockType& row) noexcept {
    for (const grammar::Argument& argument : row.arguments) add(argument.name);
    for (const grammar::NestedBlock& nested : row.blocks) add(nested.type->name);
    for (std::string_view words = row.reserved; !words.empty();) add(grammar::take_word(words));
  }
};

inline constexpr ListedNames listed_names = [] {
  ListedNames names;
  names.add(grammar::dynamic_block.name);
  names.add_row(grammar::dynamic_block, 2);
  names.add_row(grammar::module_file, 4);
  names.add_row(grammar::test_file, 4);
  names.add_row(grammar::mock_file, 4);
  names.add_row(grammar::query_file, 4);
  for (const std::string_view type : {"local-exec", "remote-exec", "file"})
    names.add_row(grammar::provisioner_block_of(type), 2);
  return names;
}();

/// Classifies a string literal that may become the name of an argument or block.
template <std::size_t N>
consteval text::KeyText literal_name(const char (&literal)[N]) {
  text::KeyText name = text::KeyText::from_literal(literal);
  if (name.is_identifier() && !listed_names.may_hold(name.hash())) name.mark_unlisted();
  return name;
}

}  // namespace tfpp::detail
