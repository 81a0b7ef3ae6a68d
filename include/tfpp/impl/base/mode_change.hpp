// SPDX-License-Identifier: BSL-1.0
#pragma once

namespace tfpp::detail {

/// How the mode of a saved file differs from its earlier mode, or from the default for a new file.
struct ModeChange {
  /// The permissions that the file must not have, such as 077 for a private file.
  unsigned withheld = 0;
  /// Whether everyone who may read the file may also execute it.
  bool is_executable = false;

  [[nodiscard]] unsigned applied_to(unsigned mode) const noexcept {
    if (is_executable && (mode & 0100U) == 0) mode |= (mode & 0444U) >> 2U;
    return mode & ~withheld;
  }
};

}  // namespace tfpp::detail
