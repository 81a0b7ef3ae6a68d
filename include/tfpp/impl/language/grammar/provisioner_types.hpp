// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>

#include <string_view>

namespace tfpp::detail {

/// Returns the type constraint of the argument `name` of a connection or a built-in provisioner, or
/// an empty view if `row` is neither.
///
///     provisioner_argument_type(connection_block, "port");  // "number"
///
/// @pre `row` lists the argument as an expression.
/// @see https://developer.hashicorp.com/terraform/language/resources/provisioners/connection
constexpr std::string_view provisioner_argument_type(const grammar::BlockType& row,
                                                     std::string_view name) noexcept {
  if (row.name != grammar::connection_block.name && row.name != grammar::provisioner_block.name)
    return {};
  if (grammar::has_word("bastion_port port proxy_port", name)) return "number";
  if (grammar::has_word("agent https insecure quiet use_ntlm", name)) return "bool";
  if (grammar::has_word("inline interpreter scripts", name)) return "list(string)";
  return name == "environment" ? "map(string)" : "string";
}

}  // namespace tfpp::detail
