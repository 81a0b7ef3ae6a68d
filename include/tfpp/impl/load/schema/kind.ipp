// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/schema/kind.hpp>
#include <tfpp/impl/base/inline.hpp>

#include <cstddef>

namespace tfpp {
namespace detail {

TFPP_INLINE const SchemaKindRow& row_of(SchemaKind kind) noexcept {
  static constexpr SchemaKindRow rows[] = {
      {"resource_schemas", "resource type", "", &grammar::resource_block},
      {"data_source_schemas", "data source", "data.", &grammar::data_block},
      {"ephemeral_resource_schemas", "ephemeral resource", "ephemeral.", &grammar::ephemeral_block},
      {"list_resource_schemas", "list resource", "list.", &grammar::list_block},
      {"action_schemas", "action type", "action.", &grammar::action_block},
      {"state_store_schemas", "state store", "state_store."},
      {"resource_identity_schemas", "resource identity", "identity."},
      {"functions", "function", "function."},
  };
  return rows[static_cast<std::size_t>(kind)];
}

TFPP_INLINE std::optional<SchemaKind> schema_kind_of(const grammar::BlockType& row) noexcept {
  if (row == grammar::scoped_data_block) return SchemaKind::data_source;
  for (const SchemaKind kind : schema_kinds)
    if (row_of(kind).block == row) return kind;
  return std::nullopt;
}

}  // namespace detail

TFPP_INLINE std::string schema_address(SchemaKind kind, std::string_view name) {
  return std::string(detail::row_of(kind).prefix).append(name);
}

}  // namespace tfpp
