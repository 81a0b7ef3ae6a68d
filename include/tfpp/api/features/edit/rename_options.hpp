// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <optional>
#include <source_location>

namespace tfpp {

/// Options for `Document::rename`.
struct RenameOptions {
  /// Whether to add a `moved` block. Renaming a resource or a module call requires this choice.
  ///
  /// With `true`, Terraform keeps the deployed objects. Existing `moved` blocks stay, and the new
  /// one extends their chain. Renaming back to an earlier name removes that name from the chain,
  /// which would otherwise form a cycle.
  ///
  /// With `false`, Terraform destroys any objects at the old address, and creates new ones.
  std::optional<bool> moved{};
  /// The C++ source location to record for the `moved` block.
  std::source_location where = std::source_location::current();
};

}  // namespace tfpp
