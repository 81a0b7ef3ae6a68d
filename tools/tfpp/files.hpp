// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/load.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Finds and reads input files.
namespace tfpp_command {

/// Reads a whole file, or standard input for `-`.
/// @throws CommandError if the file cannot be read.
[[nodiscard]] std::string read_text(const std::string& path);

/// Replaces a file atomically.
void write_text(const std::string& path, std::string_view text);

/// Returns the name and the syntax of the file at `path`. The text decides if the name does not.
[[nodiscard]] tfpp::LoadOptions load_options(const std::string& path, std::string_view text);

/// Loads a file, or standard input for `-`.
[[nodiscard]] tfpp::Loaded load_path(const std::string& path,
                                     const std::optional<tfpp::Target>& target = {});

/// Returns the sorted paths of the files that tfpp reads in `directory`. Skips hidden ones.
[[nodiscard]] std::vector<std::string> configuration_files(const std::string& directory,
                                                           bool recursive);

/// Returns `directory` or, if `recursive`, all directories in its tree that contain configuration
/// files. Skips hidden directories.
[[nodiscard]] std::vector<std::string> module_directories(const std::string& directory,
                                                          bool recursive);

/// Returns true if `name` has an extension that tfpp reads.
[[nodiscard]] bool is_configuration_file(std::string_view name) noexcept;

}  // namespace tfpp_command
