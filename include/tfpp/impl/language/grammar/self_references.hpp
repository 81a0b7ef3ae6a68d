// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>

#include <string_view>

namespace tfpp::detail {

/// Returns whether the argument or nested block `item` of a top-level block may refer to that
/// block. Such a reference creates no dependency, because Terraform handles the item apart from the
/// block's value: a variable's validation, or the provisioners and the `depends_on` of a resource.
constexpr bool may_refer_to_owner(const grammar::BlockType& owner, std::string_view item) {
  if (grammar::role_of(owner, item) == grammar::Role::dependencies)
    return owner != grammar::module_block;
  if (item == grammar::schema_escape_block.name || item == grammar::dynamic_block.name)
    return false;
  return grammar::find_nested_block(owner, item) != nullptr;
}

/// Returns whether `self` means the resource inside a nested block of this `row`.
constexpr bool defines_self(const grammar::BlockType& row) noexcept {
  return grammar::has_word("provisioner connection postcondition", row.name);
}

}  // namespace tfpp::detail
