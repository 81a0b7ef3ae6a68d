// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/loaded_directory.hpp>
#include <tfpp/impl/base/file_text.hpp>
#include <tfpp/impl/document/model/holder.hpp>

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {
struct CheckOptions;
}  // namespace tfpp

namespace tfpp::detail {

/// Returns the folder that holds a path in a project, or `.` for the project's own.
inline std::string folder_of(const std::string& path) {
  const std::size_t slash = path.rfind('/');
  return slash == std::string::npos ? "." : path.substr(0, slash);
}

/// Returns false for most files that call no local module, so that they need not be parsed.
inline bool may_call_local_module(std::string_view text) noexcept {
  const auto has = [&](std::string_view part) { return text.contains(part); };
  return has(grammar::module_block.name) && (has("\"./") || has("\"../") || has(".\\"));
}

/// Returns the directory of `root` in a project that is saved in `folder`, or nothing without one.
inline std::string saved_directory_of(const std::string& folder, const std::string& root) {
  if (folder.empty() || root == ".") return folder;
  return folder + (folder.ends_with('/') ? "" : "/") + root;
}

/// The files of a `Holder`. Paths are relative to the project.
struct HeldFiles {
  /// The folders under test. The others count if one of these calls them.
  std::vector<std::string> folders{};
  std::map<std::string, Document, std::less<>> documents{};
  /// The files that are not documents, with the hand-written ones that Terraform loads.
  std::map<std::string, FileText, std::less<>> texts{};
  /// The names of the `terraform_remote_state` blocks that only a project can write.
  std::vector<std::string> missing_states{};
  /// Whether it is a whole project, which decides about the files beside its roots too.
  bool is_project = false;
  /// The schemas that it was conformed or loaded with, or null. `stage` keeps them alive.
  const Schemas* schemas = nullptr;
  /// The folder that `Project::laid_over` has named, or nothing.
  std::string saved_in{};
  /// Checks the holder, which must still exist.
  std::function<Diagnostics(const CheckOptions&)> check{};
  /// Loads the first of `folders` from a temporary copy, which lasts as long as `copy`.
  std::function<LoadedDirectory(const std::optional<Target>&, std::shared_ptr<void>& copy)> stage{};
};

}  // namespace tfpp::detail
