// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>

#include <optional>
#include <string_view>

namespace tfpp {
namespace grammar {

/// By convention, the name of a write-only argument ends in this. No plan has its value.
inline constexpr std::string_view write_only_suffix = "_wo";

}  // namespace grammar

namespace detail {

/// Returns the value of one of Terraform's own bool arguments if it is left out.
constexpr std::optional<bool> default_switch(const grammar::BlockType& row, std::string_view name) {
  if (grammar::find_argument(row, name) == nullptr) return std::nullopt;
  if (grammar::has_word("nullable destroy", name)) return true;
  if (grammar::has_word("sensitive ephemeral prevent_destroy create_before_destroy", name))
    return false;
  return std::nullopt;
}

}  // namespace detail
}  // namespace tfpp
