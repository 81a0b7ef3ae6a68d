// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/refactor/possible_losses.hpp>
#include <tfpp/impl/project/state_location.hpp>

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Where one version of a root keeps its state, in a form that can be compared with another.
class RootState {
 public:
  /// @param path The root's path in `context`, which locates a local state.
  /// @param file The path of a file for `-backend-config`, or empty.
  RootState(const Document& module, const std::optional<Target>& target,
            const std::string& path = ".", const StateContext& context = {},
            const std::string& file = {}) {
    FolderContent folder{path};
    folder.documents.emplace("main.tf.json", module);
    const RootBackend backend(folder, target);
    BackendSettings settings(backend);
    int error = 0;
    if (!file.empty()) settings.override_with_file(file, read_file(file, error));
    const StateLocation location(settings, context);
    location_ = location.key();
    workspaces_ = location.workspaces();
    is_exact_ = location.is_comparable();
    has_backend_ = backend.block().exists();
    takes_files_ = backend.block().type() == grammar::backend_block.name;
    is_partial_ = !is_exact_ || settings.values().empty();
    has_workspaces_elsewhere_ =
        backend.type() != "local" || backend.block().get(grammar::local_workspaces.names);
    if (is_exact_) return;
    for (const auto& [name, value] : settings.values())
      if (name.starts_with(grammar::workspace_tags_setting))
        location_ += joined({"\n", name, "=", value.value_or("")});
    expressions_ = settings.expressions();
  }

  /// Returns text that is equal for equal settings. `values` describes those that are expressions.
  [[nodiscard]] std::string key(Inventory& values) const {
    std::string out = location_;
    for (const Value& value : expressions_) out += values.root_text(ValueReader(value.node(), {}));
    return out;
  }
  /// Likewise, for any deployment of `version`.
  [[nodiscard]] std::string key(const RootVersion& version) const {
    if (expressions_.empty() || !*version.directory) return location_;
    const Deployment any = any_deployment(version);
    Inventory values(version, &any);
    return key(values);
  }

  /// Returns whether an equal key means the same state.
  [[nodiscard]] bool is_exact() const noexcept { return is_exact_; }
  [[nodiscard]] bool has_backend() const noexcept { return has_backend_; }
  /// Returns whether `-backend-config` applies, which it does not to `cloud`.
  [[nodiscard]] bool takes_files() const noexcept { return takes_files_; }
  /// Returns whether the backend seems to expect more settings from `-backend-config`.
  [[nodiscard]] bool is_partial() const noexcept { return has_backend_ && is_partial_; }
  /// Returns what locates the workspaces other than the default one, apart from the key.
  [[nodiscard]] const std::string& workspaces() const noexcept { return workspaces_; }
  /// Returns whether those are not in the usual directory of the local backend.
  [[nodiscard]] bool has_workspaces_elsewhere() const noexcept { return has_workspaces_elsewhere_; }

 private:
  std::string location_{};
  std::string workspaces_{};
  std::vector<Value> expressions_{};
  bool is_exact_ = false;
  bool has_backend_ = false;
  bool takes_files_ = false;
  bool is_partial_ = false;
  bool has_workspaces_elsewhere_ = false;
};

/// A state that a deployment of a root may use.
struct StatePlace {
  std::string key{};
  std::string workspaces{};
  bool is_exact = false;

  friend bool operator==(const StatePlace&, const StatePlace&) = default;
};

/// By the file for `-backend-config` that selects it. The empty name stands for none, and the name
/// of a file beside the root starts with `/`.
using StatePlaces = std::map<std::string, StatePlace>;

/// Returns the full paths of the files for `-backend-config`, by such names.
inline std::map<std::string, std::string> backend_files_of(const RootVersion& version) {
  std::map<std::string, std::string> out;
  if (!RootState(**version.directory, version.target).takes_files()) return out;
  std::vector<std::string_view> patterns;
  for (std::string_view rest = grammar::backend_file_names; !rest.empty();) {
    patterns.push_back(grammar::take_word(rest));
    if (version.fetch_below)
      version.fetch_below({}, patterns.back().substr(patterns.back().rfind('*')));
  }
  const auto add = [&](const std::string& name, const std::string& path) {
    for (const std::string_view pattern : patterns)
      if (matches_glob(pattern, name)) out.emplace(name, path);
  };
  const std::string& folder = version.directory->path();
  for (const std::string& path : files_below(folder)) add(path, joined({folder, "/", path}));
  if (!version.shared_files) return out;
  for (const std::string& path : version.shared_files())
    add('/' + path, joined({version.top, "/", path}));
  return out;
}

/// Returns the states of a root. A partial backend has none of its own if a file completes it.
/// @param module Has the backend.
inline StatePlaces places_of(const Document& module, const RootVersion& version,
                             const std::map<std::string, std::string>& files,
                             const std::string& path = ".", const StateContext& context = {}) {
  const auto place_of = [&](const RootState& state) {
    return StatePlace{state.key(version), state.workspaces(), state.is_exact()};
  };
  const RootState usual(module, version.target, path, context);
  const StatePlace own = place_of(usual);
  StatePlaces out;
  bool is_completed = false;
  for (const auto& [name, file] : files) {
    const StatePlace place = place_of(RootState(module, version.target, path, context, file));
    if (place == own) continue;
    out.emplace(name, place);
    is_completed = is_completed || (usual.is_partial() && !name.starts_with('/'));
  }
  if (!is_completed) out.emplace("", own);
  return out;
}

/// Returns a name in `StatePlaces` as messages show it.
inline std::string shown_file(const std::string& name) {
  return name.substr(name.starts_with('/') ? 1 : 0);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
