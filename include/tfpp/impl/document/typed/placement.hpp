// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/body_store.hpp>

#include <source_location>
#include <string_view>

/// Decides where in a block the arguments from its schema go.
namespace tfpp::detail {

/// Returns whether Terraform itself interprets `name` in a block of this type.
inline bool is_meta_name(const grammar::BlockType& row, std::string_view name) {
  return grammar::find_argument(row, name) != nullptr ||
         grammar::find_nested_block(row, name) != nullptr || grammar::is_reserved(row, name);
}

/// Calls `change` on the body that holds the provider's argument `name`: the `config` block of an
/// action or query, the escape block if the name is a meta-argument, and otherwise `block` itself.
template <class F>
void change_provider_body(BodyStore& block, std::string_view name, std::source_location where,
                          const F& change) {
  if (grammar::find_nested_block(block.row(), grammar::config_block.name) != nullptr)
    return block.edit_block(grammar::config_block.name, where, change);
  if (is_meta_name(block.row(), name))
    return block.edit_block(grammar::schema_escape_block.name, where, change);
  change(block);
}

}  // namespace tfpp::detail
