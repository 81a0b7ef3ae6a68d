// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/expr/native.hpp>
#include <tfpp/impl/project/folder_access.hpp>
#include <tfpp/impl/project/manifest.hpp>
#include <tfpp/impl/project/refactor/possible_losses.hpp>
#include <tfpp/impl/project/refactor/surroundings.hpp>
#include <tfpp/impl/project/state_location.hpp>

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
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
  /// @param overrides The settings from a file for `-backend-config`.
  RootState(const Document& module, const std::optional<Target>& target,
            const std::string& path = ".", const StateContext& context = {},
            const BlockView& overrides = {}) {
    FolderContent folder{path};
    folder.documents.emplace("main.tf.json", module);
    const RootBackend backend(folder, target);
    BackendSettings settings(backend);
    settings.override_with(overrides);
    const StateLocation location(settings, context);
    location_ = location.key();
    workspaces_ = location.workspaces();
    is_exact_ = location.is_comparable();
    has_backend_ = backend.block().exists();
    has_workspaces_elsewhere_ =
        backend.type() != "local" || backend.block().get(grammar::local_workspaces.names);
    if (is_exact_) return;
    for (const auto& [name, value] : settings.values())
      if (name.starts_with(grammar::workspace_tags_setting))
        location_ += joined({"\n", name, "=", value.value_or("")});
    for (const ValueReader& value : settings.expressions()) {
      const bool is_template = value.is_string() && parse_template(value.as_string()).ok();
      expressions_.push_back(is_template ? Value(template_expr(value.as_string()))
                                         : value.to_value());
    }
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
  bool has_workspaces_elsewhere_ = false;
};

/// Returns a key for the state that each `.tfbackend` file in or beside a root selects.
inline std::map<std::string, std::string> states_by_file(const RootVersion& version) {
  std::map<std::string, std::string> out;
  const Document& module = **version.directory;
  if (!RootState(module, version.target).has_backend()) return out;
  if (version.fetch_below)
    version.fetch_below({}, joined({"*", file_suffix(FileKind::backend, Syntax::native), "*"}));
  const auto add = [&](const std::string& name, const std::string& path) {
    if (file_kind(name) != FileKind::backend) return;
    const Loaded file = load_file(path);
    const RootState state(module, version.target, ".", {}, DocumentAccess::header(*file).view());
    out[name] = joined({state.key(version), "\n", state.workspaces()});
  };
  const std::string& folder = version.directory->path();
  for (const std::string& path : files_below(folder)) add(path, joined({folder, "/", path}));
  if (!version.shared_files) return out;
  for (const std::string& path : version.shared_files())
    add('/' + path, joined({version.top, "/", path}));
  return out;
}

/// Returns the files of `before` whose state no file of `after` selects.
inline std::vector<std::string> files_of_lost_states(
    const std::map<std::string, std::string>& before,
    const std::map<std::string, std::string>& after) {
  std::set<std::string_view> kept;
  for (const auto& [path, state] : after) kept.insert(state);
  std::vector<std::string> out;
  for (const auto& [path, state] : before)
    if (!kept.contains(state)) out.push_back(path.substr(path.starts_with('/') ? 1 : 0));
  return out;
}

/// Returns whether `own` may lack the backend of `other` only because it is not saved: that backend
/// is in a file without objects, which is kept by hand or comes from another document.
inline bool leaves_backend_to(const ComparedVersion& own, const ComparedVersion& other) {
  if (own.is_saved() || !other.is_saved() || RootState(*own.root, {}).has_backend()) return false;
  const std::string top = own.staged_top.empty() ? "" : project_around(other.root.path());
  const std::string path = joined({top, manifest_file});
  const Manifest manifest = top.empty() ? Manifest() : Manifest::parse(read_existing(path), path);
  return std::ranges::any_of(other.root.files(), [&](const LoadedFile& file) {
    const std::filesystem::path name = filesystem_path(file.path).filename();
    const std::string real = PathText(real_path(filesystem_path(other.root.path())) / name);
    return file.document.resources().empty() && file.document.modules().empty() &&
           RootState(file.document, {}).has_backend() &&
           !(real.starts_with(top) && manifest.files.contains(real.substr(top.size())));
  });
}

/// Returns what may name another state in the later version of a root, or nothing.
inline std::string source_of_other_state(const ComparedVersion& before,
                                         const ComparedVersion& after,
                                         const std::optional<Target>& target) {
  if (leaves_backend_to(before, after) || leaves_backend_to(after, before)) return {};
  RootVersion last = root_of(before, after, target);
  RootVersion next = root_of(after, before, target);
  add_projects(last, before, next, after);
  const RootState old_state(*before.root, target);
  const RootState new_state(*after.root, target);
  if (old_state.workspaces() != new_state.workspaces() ||
      old_state.key(last) != new_state.key(next))
    return "the backend";
  std::map<std::string, std::string> olds = states_by_file(last);
  const std::map<std::string, std::string> news = states_by_file(next);
  // What is not saved lacks the files that are kept by hand.
  if (!after.is_saved())
    std::erase_if(olds, [&](const auto& entry) { return !news.contains(entry.first); });
  const std::vector<std::string> files = files_of_lost_states(olds, news);
  return files.empty() ? "" : files.front();
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
