// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "converted_tree.hpp"

#include <set>
#include <string>

/// Finds what the checks of a converted project will report, before anything is compiled.
namespace tfpp_command {

struct TreeFindings {
  /// The lines for `known_findings.txt`.
  std::set<std::string> lines{};
  /// A line for each finding that the user should read.
  std::string list{};
  /// The roots that Terraform rejects.
  std::set<std::string> invalid_roots{};
  /// The files in which lint has found a literal secret.
  std::set<std::string> with_secrets{};
  /// Whether some provider has no schemas.
  bool lacks_schemas = false;
};

/// Returns the roots that work today although their backends name the same state. Each gets its own
/// when it is initialized.
[[nodiscard]] std::set<std::string> roots_with_one_backend(const ConvertedTree& converted);

/// Checks the converted files, laid over the original folder.
/// @param program Its version decides which roots it would reject.
/// @throws tfpp::Error if they could not be saved.
[[nodiscard]] TreeFindings findings_of(const ConvertedTree& converted, const std::string& program);

}  // namespace tfpp_command
