// SPDX-License-Identifier: BSL-1.0
#pragma once

// Loads all the files of a module from a directory.

#include <tfpp/access.hpp>
#include <tfpp/api/load/loaded_directory.hpp>
#include <tfpp/load.hpp>

#include <optional>
#include <string>
#include <vector>

/// Reads the files of a directory as one module.
namespace tfpp {

namespace detail {

/// An in-memory file of a module.
struct ModuleText {
  std::string name{};
  FileKind kind = FileKind::configuration;
  std::string text{};
};

/// Like `load_directory`, but combines in-memory files in the given order.
/// @param path The directory that the module represents. May be empty.
[[nodiscard]] LoadedDirectory load_module(std::string path, std::vector<ModuleText> files,
                                          const LoadOptions& options);

/// Reads a directory again if `target` selects other files than the target it was loaded for, as
/// OpenTofu does with `.tofu` files. Otherwise returns nothing.
std::optional<LoadedDirectory> reloaded_for(const LoadedDirectory& directory,
                                            const std::optional<Target>& target);

/// Loads a directory's files again with `options.target`, `options.schemas` and the built-in
/// provider's schema.
LoadedDirectory with_schemas(const LoadedDirectory& directory, const LoadOptions& options);

}  // namespace detail

/// Loads a module from a directory, as Terraform does.
///
/// Reads the configuration files in name order and then applies the override files. Also reads
/// query files, automatic variable files, and the test files in the directory and in `tests`. Other
/// subdirectories are separate modules and are ignored.
///
///     const LoadedDirectory network = load_directory("modules/network");
///     if (!network) std::cerr << network.diagnostics();
///     network->at("aws_vpc.main");   // a block from any of the files
///
/// Unreadable or invalid files produce diagnostics, not exceptions. A declaration that appears in
/// two files is reported with both locations. Without an OpenTofu target, each `.tofu` file is
/// skipped, with the warning `ignored-file` unless Terraform is the target.
///
/// @param options Only `target` and `schemas` apply; the file names determine the rest.
/// @see https://developer.hashicorp.com/terraform/language/files
[[nodiscard]] LoadedDirectory load_directory(const PathText& path, const LoadOptions& options = {});

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/directories/load_directory.ipp>
#endif
