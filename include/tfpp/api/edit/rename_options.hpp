// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <source_location>

namespace tfpp {

/// Options for `Document::rename`.
struct RenameOptions {
  /// Whether to add a `moved` block, so that Terraform keeps the existing objects instead of
  /// replacing them. Valid only for resources and modules. Existing `moved` blocks are then left
  /// unchanged, and the new block extends their chain. Renaming back to an earlier name
  /// removes that name from the chain, which would otherwise form a cycle.
  bool moved = false;
  /// The C++ source location to record for the `moved` block.
  std::source_location where = std::source_location::current();
};

}  // namespace tfpp
