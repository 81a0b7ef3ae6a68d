// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/moves/possible_losses.hpp>
#include <tfpp/impl/tools/projects/folder_reader.hpp>
#include <tfpp/impl/tools/projects/states/state_location.hpp>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// A state that a deployment of a root may use.
struct StatePlace {
  /// Equal for equal settings.
  std::string key{};
  /// The same kind of key for the other workspaces, with `any_workspace` for their names.
  std::string workspaces{};
  /// Whether an equal key means the same state.
  bool is_exact = false;
  /// Whether the state is local, and its file exists.
  bool exists = false;

  friend bool operator==(const StatePlace&, const StatePlace&) = default;
};

/// Returns whether a backend seems to expect more settings from `-backend-config`.
inline bool is_partial(const RootBackend& backend) {
  const BackendSettings settings(backend);
  return backend.block() &&
         (settings.values().empty() || !StateLocation(settings, {}).is_comparable());
}

/// The backend of one version of a root.
class RootState {
 public:
  /// @param path The root's path in the folder that `place` gets, which locates a local state.
  RootState(const Document& module, const std::optional<Target>& target,
            const std::string& path = ".")
      : backend_(folder_with(module, path), target) {}

  [[nodiscard]] const RootBackend& backend() const noexcept { return backend_; }
  [[nodiscard]] bool has_backend() const { return backend_.block().exists(); }
  /// @param version Gives the values of the settings that are expressions.
  /// @param folder The project's folder. Without it, the result is the same in every checkout.
  /// @param file The path of a file for `-backend-config`, or empty.
  [[nodiscard]] StatePlace place(const RootVersion& version, const std::string& folder = {},
                                 const std::string& file = {}) const {
    BackendSettings settings(backend_);
    if (!file.empty()) {
      int error = 0;
      const std::string text = read_file(file, error);
      if (error != 0 || !settings.override_with_file(file, text).empty()) return {"unreadable"};
    }
    const StateLocation location(settings, {folder});
    StatePlace out{
        location.key(), location.workspaces(),
        location.is_comparable() &&
            std::ranges::all_of(location.workspace_parts(), &StateLocation::Part::is_comparable)};
    if (!folder.empty() && !location.file().empty()) {
      // The root's own folder may not exist yet.
      const auto state_file = filesystem_path(folder) / filesystem_path(backend_.root().path) /
                              filesystem_path(location.file());
      out.exists = system::type_of(PathText(real_path(state_file))) == system::FileType::regular;
    }
    if (out.is_exact) return out;
    for (const auto& [name, value] : settings.values())
      if (name.starts_with(workspace_tags_setting))
        out.key += joined({"\n", name, "=", value.value_or("")});
    if (settings.expressions().empty() || !*version.directory) return out;
    Deployment any = any_deployment(version);
    any.is_recorded = true;
    Inventory values(version, &any);
    for (const Value& value : settings.expressions())
      out.key += values.root_text(ValueReader(node_of(value), {}));
    return out;
  }

 private:
  static FolderContent folder_with(const Document& module, const std::string& path) {
    FolderContent folder{path};
    folder.documents.emplace("main.tf.json", module);
    return folder;
  }

  RootBackend backend_;
};

/// The states of a root, by the file for `-backend-config` that selects each. The empty name stands
/// for none.
using StatePlaces = std::map<std::string, StatePlace>;

/// The full paths of the files for `-backend-config` that a root may be given.
struct BackendFiles {
  /// The files that the root contains, by their paths in it.
  std::map<std::string, std::string> own{};
  /// If its backend is partial, those that are in no root, by their paths in the project.
  std::map<std::string, std::string> outside{};
};

inline BackendFiles backend_files_of(const RootState& state, const RootVersion& version) {
  BackendFiles out;
  if (!state.backend().takes_files()) return out;
  for (std::string_view rest = backend_file_names; version.fetch_below && !rest.empty();) {
    const std::string_view pattern = grammar::take_word(rest);
    version.fetch_below({}, pattern.substr(pattern.rfind('*')));
  }
  const std::string& folder = version.directory->path();
  for (const std::string& path : version.index->files_in(folder))
    if (is_backend_file(path)) out.own.emplace(path, joined({folder, "/", path}));
  if (!version.shared_files || version.path_in_project == "." || !is_partial(state.backend()))
    return out;
  for (const std::string& path : version.shared_files())
    if (is_backend_file(path)) out.outside.emplace(path, joined({version.top, "/", path}));
  return out;
}

/// Returns the states of a root. A partial backend has none of its own if a file completes it.
inline StatePlaces places_of(const RootState& state, const RootVersion& version,
                             const std::map<std::string, std::string>& files,
                             const std::string& folder = {}) {
  const StatePlace own = state.place(version, folder);
  StatePlaces out;
  for (const auto& [name, file] : files) {
    const StatePlace place = state.place(version, folder, file);
    if (place != own) out.emplace(name, place);
  }
  if (out.empty() || !is_partial(state.backend())) out.emplace("", own);
  return out;
}

}  // namespace tfpp::detail
