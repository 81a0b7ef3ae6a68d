// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/module/folders.hpp>
#include <tfpp/impl/project/root_state.hpp>
#include <tfpp/impl/project/saved_folder.hpp>
#include <tfpp/impl/project/shared_states.hpp>

#include <algorithm>
#include <cstddef>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// What a project's folder holds besides the generated files, and how a save may harm it.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// The roots of a project, with the configuration files that the user keeps in their folders.
class FolderRoots {
 public:
  FolderRoots(const Assembly& assembly, const SavedFolder& saved,
              const std::optional<Target>& target) {
    for (const RootBackend& own : assembly.backends())
      backends_.emplace_back(roots_.emplace_back(saved.with_own_files(own.root())), target);
  }
  FolderRoots(const FolderRoots&) = delete;
  FolderRoots& operator=(const FolderRoots&) = delete;

  [[nodiscard]] const std::vector<RootBackend>& backends() const noexcept { return backends_; }

 private:
  std::list<FolderContent> roots_{};
  std::vector<RootBackend> backends_{};
};

/// Compares the roots with the hand-written ones, and with the files for `-backend-config`. Any of
/// those may be out of use, so it only warns.
class Neighbours {
 public:
  /// The arguments must outlive this object.
  Neighbours(const FolderRoots& roots, const FileContents& next, const SavedFolder& saved,
             const std::optional<Target>& target)
      : next_(next), saved_(saved) {
    for (const RootBackend& backend : roots.backends()) {
      add_root(backend);
      generated_folders_.insert(backend.root().path);
    }
    for (const auto& [path, content] : next) {
      if (FileName(path).is_configuration()) generated_folders_.insert(folder_of(path));
      if (is_backend_file(path)) settings_.emplace(path, content.text);
    }
    for (const std::string& folder : read_own_files()) {
      const FolderContent& content = contents_.emplace_back(saved.with_own_files({folder}));
      const std::vector<Document> files = configuration_of(content, target);
      if (!std::ranges::any_of(files, has_objects)) continue;
      add_root(hand_written_.emplace_back(content, target));
      for (const Document& file : files) note_calls(file, hand_written_.back());
    }
  }
  Neighbours(const Neighbours&) = delete;
  Neighbours& operator=(const Neighbours&) = delete;

  void add_warnings(std::vector<std::string>& warnings) const {
    warn_of_states(warnings);
    const auto is_in_module = [&](const std::string& path) {
      return generated_folders_.contains(folder_of(path)) && !by_path_.contains(folder_of(path));
    };
    if (callers_.empty() || std::ranges::none_of(saved_.changed_by(next_), is_in_module)) return;
    for (const std::string& root : callers_) {
      warnings.push_back(joined({"the hand-written root ", root,
                                 " calls a generated module, and gets no moves when those change, "
                                 "as one does now; read its plan"}));
    }
  }

 private:
  static std::string folder_of(const std::string& path) {
    const std::size_t slash = path.rfind('/');
    return slash == std::string::npos ? "." : path.substr(0, slash);
  }

  static bool has_objects(const Document& file) {
    return !file.resources().empty() || !file.modules().empty();
  }

  void add_root(const RootBackend& backend) {
    by_path_.emplace(backend.root().path, &backend);
    roots_.push_back(&backend);
  }

  /// Returns the folders whose configuration files are all hand-written, and no source of a `copy`.
  std::set<std::string> read_own_files() {
    std::set<std::string> sources;
    for (const auto& [path, content] : next_) sources.insert(content.source);
    std::set<std::string> found;
    std::set<std::string> others = generated_folders_;
    for (const std::string& path : files_below(saved_.folder())) {
      const bool is_configuration = FileName(path).is_configuration();
      if (!is_configuration && !is_backend_file(path)) continue;
      const std::string file = saved_.path_of(path);
      const bool is_own = !saved_.manifest().files.contains(path) &&
                          !sources.contains(PathText(real_path(filesystem_path(file))));
      int error = 0;
      const std::string text = is_own ? read_file(file, error) : std::string();
      if (is_configuration) (is_own && error == 0 ? found : others).insert(folder_of(path));
      if (!is_configuration && is_own) settings_.emplace(path, text);
    }
    std::erase_if(found, [&](const std::string& folder) { return others.contains(folder); });
    return found;
  }

  /// A folder without a backend or a state is a module, which is compared with the roots that call
  /// it.
  void note_calls(const Document& file, const RootBackend& backend) {
    const std::string& root = backend.root().path;
    const std::string state = saved_.path_of(path_in(root, grammar::default_state_file));
    if (!backend.block() && system::type_of(state) == system::FileType::missing) return;
    for (const BlockView& call : file.modules()) {
      const std::string_view source = text_in(call.get("source"));
      const std::string start =
          PathText((filesystem_path(root) / filesystem_path(source) / "x").lexically_normal());
      if (ModuleFolders::is_local(source) && generated_folders_.contains(folder_of(start)))
        callers_.insert(root);
    }
  }

  /// Returns the nearest root above a file if `-backend-config` applies to it, or null.
  [[nodiscard]] const RootBackend* owner_of(std::string path) const {
    while (path != ".") {
      path = folder_of(path);
      if (const auto root = by_path_.find(path); root != by_path_.end())
        return root->second->block().type() == grammar::backend_block.name ? root->second : nullptr;
    }
    return nullptr;
  }

  void warn_of_states(std::vector<std::string>& warnings) const {
    const StateContext context{saved_.folder()};
    std::vector<StateLocation> completed;
    std::vector<std::string> files;
    std::set<const RootBackend*> has_files;
    for (const auto& [path, text] : settings_) {
      const RootBackend* const owner = owner_of(path);
      if (owner == nullptr) continue;
      BackendSettings settings(*owner);
      const std::string own = StateLocation(settings, context).key();
      const bool is_read = settings.override_with_file(path, text).empty();
      StateLocation location(settings, context);
      if (!is_read || location.key() == own) continue;
      has_files.insert(owner);
      completed.push_back(std::move(location));
      files.push_back(path);
    }
    std::vector<StateLocation> usual;
    for (const RootBackend* root : roots_) {
      StateLocation location(BackendSettings(*root), context);
      if (is_generated(*root) || location.is_comparable() || !has_files.contains(root))
        usual.push_back(std::move(location));
    }
    std::map<std::string, std::pair<std::string, const RootBackend*>> users;
    for (const StateLocation& location : usual)
      users.try_emplace(location.key(), "the root " + location.backend().root().path,
                        &location.backend());
    for (std::size_t i = 0; i < completed.size(); ++i) {
      const RootBackend* const root = &completed[i].backend();
      const auto [first, is_new] = users.try_emplace(completed[i].key(), files[i], root);
      if (is_new || !completed[i].is_comparable() ||
          !(is_generated(*root) || is_generated(*first->second.second)))
        continue;
      warnings.push_back(joined({files[i], " names the same state as ", first->second.first,
                                 ", so applying one may destroy the resources of the other; give "
                                 "each its own location"}));
    }
    const SharedStates shared(std::move(usual));
    for (const SharedState& state : shared.found()) {
      if (is_generated(state.first->backend()) && !is_generated(state.second->backend()))
        warnings.push_back("the " + state.text());
    }
  }

  [[nodiscard]] bool is_generated(const RootBackend& backend) const {
    return generated_folders_.contains(backend.root().path);
  }

  const FileContents& next_;
  const SavedFolder& saved_;
  /// The project's own come first.
  std::vector<const RootBackend*> roots_{};
  std::map<std::string, const RootBackend*> by_path_{};
  std::list<FolderContent> contents_{};
  std::list<RootBackend> hand_written_{};
  std::set<std::string> generated_folders_{};
  /// The text of each file for `-backend-config`, by its path.
  std::map<std::string, std::string> settings_{};
  /// The hand-written roots that call a generated module.
  std::set<std::string> callers_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
