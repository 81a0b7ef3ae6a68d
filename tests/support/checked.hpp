// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "scratch_directory.hpp"
#include <tfpp/check.hpp>

#include <cstdint>
#include <string>

namespace tfpp_test {

/// Checks `files` as one module. Returns one `file:line:column rule: summary` line per diagnostic.
[[nodiscard]] std::string checked(const Files& files, const tfpp::CheckOptions& options = {});

/// Checks a single-file module. Returns the IDs of the violated rules, separated by spaces.
[[nodiscard]] std::string broken_rules(std::string text, const tfpp::CheckOptions& options = {});

/// Checks a single-file module. Returns the details of its diagnostics.
[[nodiscard]] std::string details(std::string text, const tfpp::CheckOptions& options = {});

[[nodiscard]] inline tfpp::CheckOptions for_terraform(std::uint8_t minor) {
  return {.target = tfpp::Target{tfpp::Product::terraform, {1, minor}}};
}
[[nodiscard]] inline tfpp::CheckOptions for_opentofu(std::uint8_t minor) {
  return {.target = tfpp::Target{tfpp::Product::opentofu, {1, minor}}};
}

}  // namespace tfpp_test
