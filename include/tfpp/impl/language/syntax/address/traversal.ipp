// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>
#include <tfpp/impl/language/syntax/address/step_scanner.hpp>
#include <tfpp/impl/language/syntax/address/traversal.hpp>

#include <cstdint>

namespace tfpp::detail {

TFPP_INLINE TraversalShape traversal_shape(std::string_view text) {
  TraversalShape shape{.is_traversal = true};
  StepScanner steps(text);
  do {
    const TextStep step = steps.next();
    if (!step.is_well_formed()) return {};
    if (step.is_identifier) {
      if (shape.names++ == 0) shape.root = step.text;
    } else if (step.kind != TextStep::Kind::name && shape.names != 0) {
      ++shape.indexes;
    } else {
      return {};
    }
  } while (!steps.at_end());
  return shape;
}

/// Returns false if the word of no resource mode starts with `initial`.
constexpr bool may_be_resource_mode(char initial) noexcept {
  constexpr std::uint32_t initials = [] {
    std::uint32_t letters = 0;
    for (const AddressRoot& root : address_roots)
      if (is_resource_mode(root.kind)) letters |= 1U << (root.word[0] & 31);
    return letters;
  }();
  return (initials >> (initial & 31) & 1U) != 0;
}

TFPP_INLINE bool is_whole_object(std::string_view text) {
  if (text::count_dotted_names(text) == 2 && !may_be_resource_mode(text[0])) return true;
  const TraversalShape shape = traversal_shape(text);
  return shape.is_traversal && shape.indexes == 0 &&
         shape.names == address_size(find_resource_mode(shape.root));
}

}  // namespace tfpp::detail
