// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/projects/coverage.hpp>
#include <tfpp/impl/tools/projects/save/saved_folder.hpp>
#include <tfpp/impl/tools/projects/save/unmanaged_losses.hpp>
#include <tfpp/impl/tools/projects/states/folder_states.hpp>
#include <tfpp/impl/tools/projects/states/root_state.hpp>

#include <algorithm>
#include <initializer_list>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// What a project's folder holds besides the generated files, and how a save may harm it.
namespace tfpp::detail {

/// Returns the backends of a project's roots, with the configuration files that the user keeps in
/// their folders.
inline std::vector<RootBackend> backends_in(const SavedFolder& saved, const Assembly& assembly,
                                            const std::optional<Target>& target) {
  std::vector<RootBackend> backends;
  backends.reserve(assembly.backends().size());
  for (const RootBackend& own : assembly.backends())
    backends.emplace_back(saved.with_own_files(own.root()), target);
  return backends;
}

/// Finds the hand-written roots and the files for `-backend-config`, and what a save may do to
/// them.
class UnmanagedRoots {
 public:
  /// The arguments must outlive this object.
  /// @param history Gets the states and the deletions of those roots.
  UnmanagedRoots(const Assembly& assembly, const std::vector<RootBackend>& backends,
                 const FileContents& next, const SavedFolder& saved, const ProjectOptions& options,
                 History& history, SaveFindings& findings)
      : assembly_(assembly),
        next_(next),
        saved_(saved),
        options_(options),
        history_(history),
        findings_(findings),
        generated_(assembly.order().begin(), assembly.order().end()) {
    for (const RootBackend& backend : backends) all_states_.add_root(backend, /*is_own=*/true);
    for (const auto& [path, content] : next)
      if (is_backend_file(path)) all_states_.add_file(path, content.text.str());
    find_other_folders(covered_roots());
  }
  UnmanagedRoots(const UnmanagedRoots&) = delete;
  UnmanagedRoots& operator=(const UnmanagedRoots&) = delete;

  /// Call this once the later version has the moves of the modules.
  void run() {
    try {
      if (!others_.empty()) compare();
    } catch (const Error& error) {
      findings_.losses["."].push_back({{}, error.what(), "the hand-written roots"});
    }
    protect_uncalled_modules();
    add_departures();
    const std::vector<std::string> shared = all_states_.warnings();
    for (const std::string& path : all_states_.unread())
      if (!is_in_any(path, hidden_)) warn_of_unread(path);
    findings_.warnings.append_range(shared);
  }

  /// Returns both versions of the folder. A save that changes nothing may need neither.
  ProjectChange& change() {
    if (change_) return *change_;
    PreviewContext context{saved_, options_.write.target, hidden_};
    for (const auto& [path, content] : next_)
      if (FileName(path).is_configuration()) context.joined.insert(folder_of(path));
    return change_.emplace(assembly_, others_, next_, std::move(context));
  }

 private:
  void warn(std::string text) { findings_.warnings.push_back(std::move(text)); }

  /// @param place That of the first error, if it is known.
  void warn_of_unread(const std::string& path, const std::string& place = {}) {
    warn(joined({path,
                 " cannot be read or has errors, so tfpp cannot tell what it "
                 "uses; repair ",
                 place.empty() ? std::string_view("it") : place,
                 ", or move it out of the directory"}));
  }

  /// Returns nothing if the file cannot be read.
  [[nodiscard]] std::string text_of(const std::string& path) const try {
    return saved_.text(path).value_or(FileText()).str();
  } catch (const Error&) {
    return {};
  }

  /// Returns the hand-written roots that the project covers. Of the other
  /// folders, it notes only the backends.
  std::set<std::string> covered_roots() {
    const Coverage coverage(assembly_);
    for (const std::string& path : saved_.reader().terraform_files())
      if (!FileName(path).is_configuration() && !saved_.is_generated(path))
        all_states_.add_file(path, text_of(path));
    const std::set<std::string> covered = assembly_.with_called(coverage.all_roots(assembly_));
    std::set<std::string> sources;
    for (const auto& [path, content] : next_)
      if (FileName(path).is_configuration()) sources.insert(content.source);
    for (const std::string& path : coverage.others) {
      FolderContent folder = assembly_.with_all_files({path});
      // Words decide here, because errors in such a folder must change nothing.
      const auto mentions = [](std::initializer_list<std::string_view> words, const auto& file) {
        return std::ranges::any_of(
            words, [&](std::string_view word) { return file.second.text.str().contains(word); });
      };
      const auto inner = covered.lower_bound(path + '/');
      if ((inner == covered.end() || !inner->starts_with(path + '/')) &&
          std::ranges::any_of(folder.files, [&](const auto& file) {
            return mentions({"resource", "module"}, file);
          }))
        hidden_.insert(path);
      std::erase_if(folder.files, [&](const auto& file) {
        // The source of a copy is no root of its own.
        const std::string own = saved_.path_of(path_in(path, file.first));
        return !mentions({"backend", "cloud", "state_store"}, file) ||
               sources.contains(PathText(real_path(filesystem_path(own))));
      });
      const RootBackend& backend =
          uncovered_.emplace_back(std::move(folder), options_.write.target);
      if (backend.block() || has_local_state(saved_.path_of(path)))
        all_states_.add_uncovered_root(backend);
    }
    std::erase_if(history_.hand_written,
                  [&](const auto& root) { return !saved_.has_generated_in(root.first); });
    return {coverage.roots.begin(), coverage.roots.end()};
  }

  /// The project can bring a root too: as loose files, or as a module with a backend or a state.
  void find_other_folders(std::set<std::string> folders) {
    std::map<std::string, FolderContent> written;
    for (const auto& [path, content] : next_) {
      const std::string folder = folder_of(path);
      if (!FileName(path).is_configuration() || generated_.contains(folder)) continue;
      if (assembly_.is_loose(path)) folders.insert(folder);
      FolderContent& module = written.try_emplace(folder, FolderContent{folder}).first->second;
      const std::string name = path.substr(path.rfind('/') + 1);
      if (const auto built = assembly_.documents().find(path);
          built != assembly_.documents().end()) {
        module.documents.emplace(name, built->second);
      } else {
        module.files.emplace(name, content);
      }
    }
    for (auto& [folder, module] : written) {
      if (RootBackend(std::move(module), options_.write.target).block() ||
          saved_.history().hand_written.contains(folder) || has_local_state(saved_.path_of(folder)))
        folders.insert(folder);
    }
    std::erase_if(folders, [&](const std::string& folder) { return generated_.contains(folder); });
    others_ = std::move(folders);
  }

  void compare() {
    ProjectVersion& after = change().after();
    for (const auto& [folder, place] : change().damaged()) {
      warn_of_unread(folder, place);
      if (change().changes_any(assembly_.with_called({folder})))
        findings_.losses[folder].push_back(
            {{}, "it has errors, and generated files that it uses change; read its plan"});
    }
    for (const std::string& root : after.hand_written())
      all_states_.add_root(
          states_.emplace_back(after.files().load(root).partial(), options_.write.target, root)
              .backend(),
          /*is_own=*/false);
    if (!states_.empty() && (saved_.has_lost_report() || saved_.is_mixed()))
      warn(
          "the previous save ended before it could report; read the plans of the hand-written "
          "roots");
    for (const std::string& root : after.hand_written()) change().before().files().load(root);
    UnmanagedLosses roots(change(), next_, saved_);
    for (const std::string& root : after.hand_written()) {
      add_losses(root, roots);
      if (after.files().is_called(root) && !change().before().files().is_called(root) &&
          !saved_.manifest().files.empty() && change().before().state_of(root).is_evident())
        warn(joined({"the root ", root,
                     " is now called as a module, so its caller creates its objects "
                     "again; move them out of its state, or destroy them there"}));
      if (after.files().folders().contains(root)) record_states(root);
    }
  }

  /// Another tool, such as Terragrunt, or another repository may deploy a module that no root
  /// calls.
  void protect_uncalled_modules() {
    if (assembly_.modules().empty() || !saved_.is_changed_by(next_, saved_.files(next_))) return;
    UnmanagedLosses modules(change(), next_, saved_);
    std::set<std::string> uncalled = assembly_.modules();
    std::erase_if(uncalled, [&](const std::string& path) {
      // The file with the call may be missing or damaged.
      return change().before().files().is_called(path) || !saved_.has_generated_in(path) ||
             (saved_.is_merged_or_edited() && change().after().files().is_called(path));
    });
    for (const std::string& path : uncalled)
      if (!change().after().hand_written().contains(path)) add_losses(path, modules);
  }

  void add_losses(const std::string& root, UnmanagedLosses& roots) {
    for (Loss& loss : roots.losses_of(root, options_, history_.deleted[root]))
      findings_.losses[root].push_back(std::move(loss));
    if (history_.deleted[root].empty()) history_.deleted.erase(root);
  }

  void record_states(const std::string& root) {
    const ProjectVersion::State now = change().after().state_of(root);
    // A checkout may lack a file of settings.
    for (const StateDigest& one : std::exchange(history_.hand_written[root], now.digests))
      if (std::ranges::count(now.digests, one.file, &StateDigest::file) == 0)
        history_.hand_written[root].insert(one);
  }

  /// Finds the roots that the project has copied or written as loose files, and now drops or calls.
  void add_departures() {
    for (const auto& [root, states] : saved_.history().hand_written) {
      if (all_states_.has_root(root) || !saved_.has_generated_in(root)) continue;
      history_.hand_written.erase(root);
      findings_.losses[root].push_back(
          {std::string(state_address),
           "it is no root after this save, so its state may be left behind, or pass to a root "
           "that lacks some of its objects; read the plan of that state",
           "the hand-written root " + root});
    }
  }

  const Assembly& assembly_;
  const FileContents& next_;
  const SavedFolder& saved_;
  const ProjectOptions& options_;
  History& history_;
  SaveFindings& findings_;
  std::set<std::string> generated_;
  /// The other folders that may be roots.
  std::set<std::string> others_{};
  /// The folders that the project does not cover, and those of them whose files no root searches.
  std::list<RootBackend> uncovered_{};
  std::set<std::string> hidden_{};
  std::optional<ProjectChange> change_{};
  std::list<RootState> states_{};
  FolderStates all_states_{saved_.folder()};
};

}  // namespace tfpp::detail
