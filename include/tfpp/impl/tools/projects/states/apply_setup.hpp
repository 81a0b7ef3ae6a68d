// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {

class Project;

namespace detail {

/// The options of `Project::apply_in_order` that decide which state a root uses.
struct ApplySetup {
  std::string folder{};
  /// Each `-backend-config`, in order: a name and a value, or an empty name and a file.
  std::vector<std::pair<std::string, std::string>> backend_config{};
  /// The extra arguments of both commands.
  std::vector<std::string> arguments{};
  /// Returns one of Terraform's environment variables, or an empty string.
  std::function<std::string(std::string_view)> variable{};
};

/// Throws unless each root certainly has a state of its own, and its readers read that state.
void check_apply_setup(const Project& project, const ApplySetup& setup);

}  // namespace detail
}  // namespace tfpp
