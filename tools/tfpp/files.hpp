// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/load.hpp>
#include <tfpp/load_directory.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// Reads and writes files.
namespace tfpp_command {

/// Reads a whole file, or standard input for `-`.
/// @throws CommandError if the file cannot be read, or if standard input was read before.
[[nodiscard]] std::string read_text(const std::string& path);

/// Returns whether the value of `--output` is `-`, or was not given.
[[nodiscard]] inline bool is_standard_output(std::string_view output) noexcept {
  return output.empty() || output == "-";
}

/// Replaces a file atomically.
/// @param withheld The permissions that the file must not have.
void write_text(const std::string& path, std::string_view text, unsigned withheld = 0);

/// Returns the name and the syntax of the file at `path`. The text decides if the name does not.
[[nodiscard]] tfpp::LoadOptions load_options(const std::string& path, std::string_view text);

/// Loads a file, or standard input for `-`.
[[nodiscard]] tfpp::Loaded load_path(const std::string& path,
                                     const std::optional<tfpp::Target>& target = {});

/// How much to print of the errors in a file. Their details and excerpts may quote its values.
enum class ErrorText : std::uint8_t { whole, only_summary };

/// Loads a file or standard input that must have no errors.
/// @throws CommandError after printing the diagnostics, if there are errors.
/// @param schemas If not null, the errors do not quote what these call sensitive.
[[nodiscard]] tfpp::Document valid_file(const std::string& path,
                                        const std::optional<tfpp::Target>& target,
                                        const tfpp::Schemas* schemas = nullptr,
                                        ErrorText errors = ErrorText::whole);

/// Loads a module that must have no errors, and prints a warning for each file that it leaves out.
/// @throws CommandError after printing the diagnostics, if there are errors.
/// @param schemas If not null, the errors do not quote what these call sensitive.
[[nodiscard]] tfpp::LoadedDirectory valid_module(const std::string& directory,
                                                 const std::optional<tfpp::Target>& target,
                                                 const tfpp::Schemas* schemas = nullptr,
                                                 ErrorText errors = ErrorText::whole);

/// Returns the warnings about files that were left out.
[[nodiscard]] tfpp::Diagnostics ignored_files(const tfpp::Diagnostics& diagnostics);

/// Returns whether `path` names a configuration file that Terraform or OpenTofu reads.
[[nodiscard]] bool is_module_file(const std::string& path);

/// Returns true if `name` has an extension that tfpp reads.
[[nodiscard]] bool is_configuration_file(std::string_view name) noexcept;

}  // namespace tfpp_command
