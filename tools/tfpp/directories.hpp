// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/load_directory.hpp>

#include <string>
#include <string_view>
#include <vector>

/// Finds input files.
namespace tfpp_command {

/// Returns true if a path from the command line names a directory.
[[nodiscard]] bool is_directory_path(const std::string& path);

/// Returns the path of the entry `name` in `directory`, as `tfpp::load_directory` spells it.
[[nodiscard]] std::string path_below(const std::string& directory, std::string_view name);

/// Returns the sorted paths of the entries in `directory` that are not hidden and have a suffix
/// that Terraform or OpenTofu knows. Links to directories are not followed.
/// @throws CommandError if `directory` cannot be read. A subdirectory is skipped with a warning.
[[nodiscard]] std::vector<std::string> terraform_files(const std::string& directory,
                                                       bool recursive);

/// Returns those of the `terraform_files` that `fmt` formats. Warns about pipes and devices.
[[nodiscard]] std::vector<std::string> configuration_files(const std::string& directory,
                                                           bool recursive);

/// Returns the directories in a tree that contain configuration files, or else `directory`.
[[nodiscard]] std::vector<std::string> module_directories(const std::string& directory);

/// Returns true if a directory was read without errors, but holds nothing of a module.
[[nodiscard]] bool lacks_module(const tfpp::LoadedDirectory& loaded);

/// Names the files in `directory` that look like configuration files, and says why they are not
/// read. The result is empty or continues a sentence.
[[nodiscard]] std::string near_misses(const std::string& directory);

/// Returns the message for a directory that `lacks_module`.
[[nodiscard]] std::string no_module_text(const std::string& directory);

/// Suggests `--recursive` if `directory` has subdirectories. The result is empty or continues a
/// sentence.
[[nodiscard]] std::string recursion_advice(const std::string& directory);

}  // namespace tfpp_command
