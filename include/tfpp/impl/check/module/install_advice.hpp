// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/shell_word.hpp>

#include <string>
#include <string_view>

/// Says how to install the remote modules of a root module.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns the sentence for a root module whose directory the user knows.
inline std::string advice_to_init(bool is_for_opentofu) {
  return joined({"Run \"", is_for_opentofu ? "tofu" : "terraform",
                 " init\" in the root module's directory."});
}

/// Returns a command for the root module in `directory`. Unlike `init`, it needs no backend.
inline std::string install_command(bool is_for_opentofu, std::string_view directory) {
  return joined(
      {is_for_opentofu ? "tofu" : "terraform", " -chdir=", shell_word(directory), " get"});
}

/// Returns the sentences for the `root` of a project.
/// @param directory That of the root on the disk, or nothing if it is not known.
inline std::string advice_to_install(bool is_for_opentofu, std::string_view root,
                                     std::string_view directory) {
  if (directory.empty()) {
    return joined(
        {"Say where the project is saved, with Project::saved_in or the option "
         "directory, and run \"",
         is_for_opentofu ? "tofu" : "terraform", " init\" in its root ", root, "."});
  }
  return joined({"Save the project, and run init in its root ", root,
                 ", or only: ", install_command(is_for_opentofu, directory)});
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
