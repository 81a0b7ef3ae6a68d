// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <string>
#include <string_view>
#include <vector>

/// Finds and reads input files.
namespace tfpp_command {

/// Reads a whole file, or standard input for `-`.
/// @throws CommandError if the file cannot be read.
[[nodiscard]] std::string read_text(const std::string& path);

/// Returns `directory` or, if `recursive`, all directories in its tree that contain configuration
/// files. Skips hidden directories.
[[nodiscard]] std::vector<std::string> module_directories(const std::string& directory,
                                                          bool recursive);

/// Returns true if `name` has an extension that tfpp reads.
[[nodiscard]] bool is_configuration_file(std::string_view name) noexcept;

}  // namespace tfpp_command
