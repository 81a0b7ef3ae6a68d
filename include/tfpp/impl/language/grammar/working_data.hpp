// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/grammar/backend_settings.hpp>

#include <algorithm>
#include <string_view>

namespace tfpp::detail {

/// Where `init` installs modules and providers, unless `TF_DATA_DIR` is set.
inline constexpr std::string_view default_data_directory = ".terraform";

/// What Terraform creates in its working directory. A file with a similar name, such as
/// `.terraform-version`, is an input like any other.
inline constexpr std::string_view working_data[] = {default_data_directory, dependency_lock_file,
                                                    ".terraform.tfstate.lock.info",
                                                    default_state_file};

constexpr bool is_working_data(std::string_view name) noexcept {
  return std::ranges::contains(working_data, name);
}

/// Returns whether it is working data other than the state, which a configuration may read.
constexpr bool is_from_init(std::string_view name) noexcept {
  return name != default_state_file && is_working_data(name);
}

}  // namespace tfpp::detail
