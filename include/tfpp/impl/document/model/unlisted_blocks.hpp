// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>
#include <tfpp/impl/document/model/name_check.hpp>

#include <string_view>

/// The library calls these two instead of `grammar::unlisted_block`, whose result may be null.
namespace tfpp::detail {

/// Returns whether a provider, a backend or a key provider may define nested blocks in `parent`.
constexpr bool allows_unlisted_blocks(const grammar::BlockType& parent) noexcept {
  return grammar::unlisted_block(parent) != nullptr;
}

/// Returns the row for such blocks of `type`.
/// @throws Error if `parent` allows none.
inline const grammar::BlockType& unlisted_row(const grammar::BlockType& parent,
                                              std::string_view type) {
  const grammar::BlockType* const row = grammar::unlisted_block(parent);
  if (row == nullptr) fail_unknown(parent, "block", type);
  return *row;
}

}  // namespace tfpp::detail
