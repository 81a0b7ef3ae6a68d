// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/files/load/directory_loader.hpp>
#include <tfpp/load_directory.hpp>

#include <string>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {

namespace detail {

TFPP_INLINE LoadedDirectory load_module(std::string path, std::vector<ModuleText> files,
                                        const LoadOptions& options) {
  DirectoryLoader loader(options);
  for (ModuleText& file : files) loader.add_text(file.name, file.kind, std::move(file.text));
  return std::move(loader).finish(std::move(path));
}

TFPP_INLINE LoadedDirectory with_schemas(const LoadedDirectory& directory,
                                         const LoadOptions& options) {
  DirectoryLoader loader(options);
  loader.add_with_schemas(directory);
  return std::move(loader).finish(directory.path());
}

}  // namespace detail

TFPP_INLINE LoadedDirectory load_directory(const PathText& path, const LoadOptions& options) {
  detail::DirectoryLoader loader(options);
  loader.add_directory(path);
  LoadedDirectory loaded = std::move(loader).finish(path);
  if (options.schemas == nullptr) return loaded;
  return detail::with_schemas(loaded, options);
}

}  // namespace v1
}  // namespace tfpp
