// SPDX-License-Identifier: BSL-1.0
// The kinds of things that a provider defines. Include <tfpp/schema.hpp> to use them.
#pragma once

#include <tfpp/grammar.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tfpp {

/// A kind of thing that a provider defines. Each kind has its own set of names.
enum class SchemaKind : std::uint8_t {
  resource,
  data_source,
  ephemeral,
  list,
  action,
  state_store,
  identity,  ///< The attributes that identify an object of a resource type.
  function,
};

/// All values of `SchemaKind`.
inline constexpr SchemaKind schema_kinds[] = {
    SchemaKind::resource, SchemaKind::data_source, SchemaKind::ephemeral, SchemaKind::list,
    SchemaKind::action,   SchemaKind::state_store, SchemaKind::identity,  SchemaKind::function};

namespace detail {

struct SchemaKindRow {
  /// The property in the output of `terraform providers schema -json`.
  std::string_view property;
  /// The term for messages.
  std::string_view noun;
  /// What precedes the name in an address such as `data.aws_ami`.
  std::string_view prefix;
  /// The block whose first label names such a schema, or null.
  const grammar::BlockType* block = nullptr;
};

/// The property that holds the schema of a `provider` block.
inline constexpr std::string_view provider_property = "provider";

const SchemaKindRow& row_of(SchemaKind kind) noexcept;

/// Returns the kind of schema that the first label of such a block names.
std::optional<SchemaKind> schema_kind_of(const grammar::BlockType& row) noexcept;

}  // namespace detail

/// Returns the address of the schema with this `kind` and `name`, as differences and the command
/// line show it.
///
///     schema_address(SchemaKind::data_source, "aws_ami");  // "data.aws_ami"
[[nodiscard]] std::string schema_address(SchemaKind kind, std::string_view name);

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/load/schema/kind.ipp>
#endif
