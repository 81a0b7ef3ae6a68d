// SPDX-License-Identifier: BSL-1.0
// One difference between two schemas. Include <tfpp/schema_diff.hpp> to use it.
#pragma once

#include <tfpp/api/load/schema/kind.hpp>
#include <tfpp/error.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace tfpp {

/// One difference between two versions of a provider's schemas.
///
///     change.text();  // "! aws_eip.vpc: removed (used by aws_eip.nat)"
struct SchemaChange {
  /// What changed.
  enum class Aspect : std::uint8_t {
    added,
    removed,
    form,       ///< An attribute became a nested block, or the reverse.
    type,       ///< The type, the nesting mode, or the signature of a function.
    required,   ///< An attribute became required.
    read_only,  ///< An attribute became read-only.
    optional,   ///< An attribute became optional, or gained or lost a default from the provider.
    min_items,
    max_items,
    sensitive,
    write_only,
    deprecated,
    state_version,
  };

  /// The source address: `hashicorp/aws`.
  std::string provider{};
  /// Empty for the provider itself and for its configuration.
  std::optional<SchemaKind> kind{};
  /// The name of the resource type or function. Empty if `kind` is.
  std::string name{};
  /// The names that lead to the attribute or nested block. Empty for the whole type.
  std::vector<std::string> path{};
  Aspect aspect = Aspect::added;
  /// The change in words: `type changed from string to list(string)`.
  std::string detail{};
  /// Whether a configuration that was valid can become invalid.
  bool is_breaking = false;
  /// With `SchemaDiffOptions::used_by`, the addresses of the blocks that the change affects.
  std::vector<std::string> used_by{};
  /// Whether it stopped being required, so that a typed class no longer takes it in braces.
  bool needs_setter = false;

  /// Returns the address of the changed item, such as `data.aws_ami.filter.name` or
  /// `provider.aws.region`.
  [[nodiscard]] std::string address() const;

  /// Returns one line that starts with `!` for a breaking change, `+` for another addition, and `~`
  /// otherwise.
  [[nodiscard]] std::string text() const;

  friend bool operator==(const SchemaChange&, const SchemaChange&) = default;
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/schemas/change.ipp>
#endif
