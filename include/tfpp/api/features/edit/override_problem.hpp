// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/diagnostic/finding.hpp>

#include <source_location>
#include <string>

namespace tfpp {

/// A part of an override file that Terraform rejects.
struct OverrideProblem : Finding {
  /// The address of the top-level block in the override file.
  std::string address{};
  /// The C++ source location where the block was built.
  std::source_location where{};
  /// The name of the offending argument or nested block. Empty if the whole block is rejected.
  std::string item{};
};

}  // namespace tfpp
