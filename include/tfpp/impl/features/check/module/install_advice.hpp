// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/shell_word.hpp>

#include <optional>
#include <string>
#include <string_view>

/// Says how to install the remote modules of a root module.
namespace tfpp::detail {

/// Where a root of a project really is, if its files were loaded from a copy or from memory.
struct SavedRoot {
  /// Its path in the project.
  std::string path{};
  /// Its directory on the disk, or nothing if that is not known.
  std::string directory{};
  /// Whether the copy has all files of that directory.
  bool is_whole = false;
};

/// Returns a command for the root module in `directory`. Unlike `init`, it needs no backend.
inline std::string install_command(bool is_for_opentofu, std::string_view directory) {
  return joined(
      {is_for_opentofu ? "tofu" : "terraform", " -chdir=", shell_word(directory), " get"});
}

/// Returns the remedy for a module that is not installed.
/// @param root Nothing if the root module is in no project, so that the user knows its directory.
inline std::string advice_to_install(bool is_for_opentofu, const std::optional<SavedRoot>& root) {
  const std::string init = is_for_opentofu ? "\"tofu init\"" : "\"terraform init\"";
  if (!root) return joined({"Run ", init, " in the root module's directory."});
  const std::string place =
      root->path == "." ? "its directory" : "its root " + text::printable(root->path);
  if (root->directory.empty()) {
    return joined(
        {"Say where the project is saved, with Project::laid_over or the option directory, and "
         "run ",
         init, " in ", place, "."});
  }
  return text::printable(joined({"Save the project, and run init in ", place, ", or only: ",
                                 install_command(is_for_opentofu, root->directory)}));
}

}  // namespace tfpp::detail
