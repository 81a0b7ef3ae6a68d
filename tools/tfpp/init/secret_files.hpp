// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "source_tree.hpp"

#include <filesystem>
#include <optional>
#include <string>

/// Recognizes the files that must not be copied into a project, because they hold secrets.
namespace tfpp_command {

/// Recognizes states and plans by their names or their contents.
[[nodiscard]] std::optional<Omission> as_state_or_plan(const std::string& name,
                                                       const std::filesystem::path& file);

/// Recognizes private keys and the usual files of credentials.
[[nodiscard]] bool is_usual_secret(const std::string& name, const std::filesystem::path& file);

/// Returns whether a text file has a password in a setting, a URL or a connection string.
[[nodiscard]] bool has_password_in(const std::filesystem::path& file);

}  // namespace tfpp_command
