// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar/backend_settings.hpp>
#include <tfpp/impl/project/refactor/variable_files.hpp>
#include <tfpp/load_directory.hpp>

#include <cstddef>
#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <system_error>

/// What lies outside two directories that are compared: their projects and their states.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns the folder of the saved project that holds a directory, with a final `/`, or nothing.
inline std::string project_around(const std::string& directory) {
  std::error_code error;
  for (auto at = std::filesystem::canonical(filesystem_path(directory), error);
       at.has_relative_path(); at = at.parent_path())
    if (std::filesystem::exists(at / manifest_file, error)) return PathText(at / "");
  return {};
}

inline SharedValues shared_values_in(const std::string& top) {
  std::optional<LoadedDirectory> last;
  return shared_variable_files(top, [&](const std::string& folder) -> const LoadedDirectory& {
    if (!last || last->path() != top + folder) last = load_directory(top + folder);
    return *last;
  });
}

inline void share_values(RootVersion& version, const SharedValues& files) {
  version.shared_values = [files]() -> const SharedValues& { return files; };
}

/// Gives a version the files beside the roots of its saved project.
inline void add_project(RootVersion& version, const std::string& top) {
  std::error_code error;
  version.path_in_project = PathText(
      std::filesystem::relative(filesystem_path(version.top), filesystem_path(top), error));
  version.top = top;
  std::set<std::string> files = files_below(top);
  std::set<std::string> modules;
  for (const std::string& file : files)
    if (FileName(file).is_configuration()) modules.insert(file.substr(0, file.rfind('/')));
  std::erase_if(files, [&](const std::string& file) { return is_in_any(file, modules); });
  version.shared_files = [files]() -> const std::set<std::string>& { return files; };
  share_values(version, shared_values_in(top));
}

/// Returns the JSON of a setting with a name such as `key` or `workspaces.name`, or nothing.
inline std::string setting_of(const BlockView& backend, std::string_view name) {
  const std::size_t dot = name.find('.');
  const std::string_view first = name.substr(0, dot);
  const BlockView nested = dot == std::string_view::npos ? BlockView() : backend.block(first);
  const ValueReader value = nested ? nested.get(name.substr(dot + 1)) : backend.get(first);
  return value ? value.json() : "";
}

/// Returns the settings that say where a module's state is, or nothing if it has no backend.
inline std::string state_settings_of(const Document& module) {
  std::string out;
  for (const BlockView& settings : module.blocks(grammar::terraform_block.name)) {
    const BlockView cloud = settings.block("cloud");
    const BlockView backend = cloud ? cloud : settings.block("backend");
    if (!backend) continue;
    const std::string_view type = cloud ? "remote" : backend.label(0);
    out = type;
    for (const grammar::LocationSetting& row : grammar::location_settings) {
      for (std::string_view names = row.backend == type ? row.names : ""; !names.empty();)
        out += setting_of(backend, grammar::take_word(names));
    }
  }
  return out;
}

/// Returns whether both versions have a backend, and the two may name different states.
inline bool has_other_state(const Document& before, const Document& after) {
  const std::string old_state = state_settings_of(before);
  const std::string new_state = state_settings_of(after);
  return !old_state.empty() && !new_state.empty() && old_state != new_state;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
