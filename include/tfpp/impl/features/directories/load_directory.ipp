// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/directories/directory_loader.hpp>
#include <tfpp/impl/features/directories/directory_with_schemas.hpp>
#include <tfpp/load_directory.hpp>

#include <utility>

namespace tfpp {

namespace detail {

TFPP_INLINE LoadedDirectory load_module(std::string path, std::vector<ModuleText> files,
                                        const LoadOptions& options) {
  DirectoryLoader loader(options);
  for (ModuleText& file : files) loader.add_text(file.name, file.kind, std::move(file.text));
  return std::move(loader).finish(std::move(path));
}

TFPP_INLINE std::optional<LoadedDirectory> reloaded_for(const LoadedDirectory& directory,
                                                        const std::optional<Target>& target) {
  if (!target || directory.path().empty()) return std::nullopt;
  const std::optional<Target> earlier = loaded_target(directory);
  if (earlier && earlier->product == target->product && earlier->version == target->version)
    return std::nullopt;
  for (const std::string& path : {directory.path(), directory.path() + "/tests"}) {
    if (FileSelection(earlier).names_in(path) != FileSelection(target).names_in(path))
      return load_directory(directory.path(), {.target = target});
  }
  return std::nullopt;
}

TFPP_INLINE LoadedDirectory with_schemas(const LoadedDirectory& directory,
                                         const LoadOptions& options) {
  DirectoryLoader loader(options);
  loader.add_with_schemas(directory);
  return std::move(loader).finish(directory.path());
}

TFPP_INLINE LoadedDirectory load_directory_with_schemas(const std::string& path,
                                                        const LoadOptions& options) {
  DirectoryLoader loader(options);
  loader.add_directory(path);
  if (loader.is_native()) return std::move(loader).finish_with_schemas(path);
  return with_schemas(std::move(loader).finish(path), options);
}

}  // namespace detail

TFPP_INLINE LoadedDirectory load_directory(const PathText& path, const LoadOptions& options) {
  if (options.schemas.get() != nullptr) return detail::load_directory_with_schemas(path, options);
  detail::DirectoryLoader loader(options);
  loader.add_directory(path);
  return std::move(loader).finish(path);
}

TFPP_INLINE LoadedDirectory::LoadedDirectory(std::string path, Document module,
                                             std::vector<LoadedFile> files, Diagnostics diagnostics)
    : LoadResult(std::move(module), std::move(diagnostics)),
      path_(std::move(path)),
      files_(std::move(files)) {}

TFPP_INLINE void LoadedDirectory::require_value() const {
  detail::reject_errors(diagnostics());
  if (files_.empty())
    detail::fail({"the directory ", path_,
                  " has no Terraform files that were read; correct the path or the target, or "
                  "call partial() if it may be empty"});
}

}  // namespace tfpp
