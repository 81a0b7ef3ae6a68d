// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/filesystem_path.hpp>
#include <tfpp/impl/features/check/module/install_advice.hpp>
#include <tfpp/impl/features/check/module/manifest.hpp>

#include <filesystem>
#include <string>
#include <system_error>

namespace tfpp::detail {

/// Makes the modules that `init` has installed for a root appear in a copy of its project, which
/// only reads them.
/// @param copy The folder of that copy, with a final `/`.
inline void lend_installed_modules(const SavedRoot& root, const std::string& copy) {
  namespace fs = std::filesystem;
  const fs::path modules = filesystem_path(ModuleManifest::folder());
  const fs::path link = (filesystem_path(copy + root.path) / modules).lexically_normal();
  std::error_code error;
  const fs::path original = fs::absolute(filesystem_path(root.directory) / modules, error);
  if (root.directory.empty() || !PathText(link).starts_with(copy) ||
      !fs::is_directory(original, error) || fs::exists(link, error))
    return;
  fs::create_directories(link.parent_path(), error);
  fs::create_directory_symlink(original, link, error);
  // On Windows, not everyone may create links.
  if (!fs::exists(link, error)) fs::copy(original, link, fs::copy_options::recursive, error);
  if (error) fail({"cannot use the modules in ", PathText(original), ": ", error.message()});
}

}  // namespace tfpp::detail
