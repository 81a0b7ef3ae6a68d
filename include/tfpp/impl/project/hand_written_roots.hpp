// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/project_version.hpp>
#include <tfpp/impl/project/refactor/possible_losses.hpp>

#include <algorithm>
#include <list>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The roots in a project's folder that are not the project's. They get no moves, but may use its
/// modules, files and outputs.
class HandWrittenRoots {
 public:
  /// @param folders Those with configuration files that may be such a root.
  HandWrittenRoots(const Assembly& assembly, const std::set<std::string>& folders,
                   const FileContents& next, SavedFolder& saved,
                   const std::optional<Target>& target)
      : earlier_(saved.files(next)),
        before_(saved, earlier_, target),
        after_(saved, saved.with_kept_line_ends(next), target) {
    const std::set<std::string> roots(assembly.order().begin(), assembly.order().end());
    for (const std::string& root : assembly.order()) after_.add_root(root);
    before_.add_roots_before(after_);
    std::set<std::string> own_reads;
    for (const std::string& root : roots) own_reads.insert(remote_state_name(root));
    for (const std::string& root : roots) {
      for (const BlockView& data : after_.files().load(root)->blocks(grammar::data_block.name))
        has_reader_ = has_reader_ || (data.label(0) == "terraform_remote_state" &&
                                      !own_reads.contains(std::string(data.label(1))));
    }
    for (const std::string& folder : folders) after_.files().load(folder);
    for (const std::string& folder : folders) {
      const LoadedDirectory& module = after_.files().load(folder);
      if (!module) damaged_.push_back(folder);
      // A folder that holds only settings may await a root, or be left from one.
      const bool is_empty =
          module->resources().empty() && module->modules().empty() && module->outputs().empty();
      if (is_empty || assembly.has_module(folder)) continue;
      if (after_.files().is_called(folder) && !after_.state_of(folder).is_evident()) continue;
      states_.emplace_back(*module, target, folder);
      for (ProjectVersion* version : {&before_, &after_}) version->add_root(folder);
    }
    changes_files_ = std::ranges::any_of(earlier_, [&](const auto& file) {
      return !next.contains(file.first) && !file.first.ends_with(moved_file);
    });
    for (const auto& [path, content] : next) {
      const auto same = earlier_.find(path);
      changes_files_ =
          changes_files_ || same == earlier_.end() || same->second.text != content.text;
      const bool is_unseen = FileName(path).is_configuration() && !saved.has(path) &&
                             (saved.manifest().files.contains(path) ||
                              !before_.files().folders().contains(folder_of(path)));
      lacks_earlier_ = lacks_earlier_ ||
                       (is_unseen && same == earlier_.end() && !roots.contains(folder_of(path)));
    }
  }

  [[nodiscard]] const std::list<RootState>& states() const noexcept { return states_; }
  /// Returns the folders that have errors after the save.
  [[nodiscard]] const std::vector<std::string>& damaged() const noexcept { return damaged_; }

  /// Says what the save may cost a root, or returns nothing.
  std::string harm_to(const std::string& root) {
    if (!changes_files_) return {};
    const StatePlaces& places = after_.roots().at(root).places;
    for (const auto& [file, place] : before_.roots().at(root).places) {
      const auto heir = places.find(file);
      if (heir == places.end() || heir->second.key != place.key) return "its state";
    }
    const RootVersion last = before_.root(root);
    const RootVersion next = after_.root(root);
    if (!*next.directory) return {};
    if (!*last.directory) return "objects";
    const std::vector<std::string> blocks = at_risk(last, next);
    if (!blocks.empty()) return listed(blocks);
    // What was deleted shows only in what replaces it.
    if (lacks_earlier_ && !at_risk(next, last).empty()) return "objects";
    return drops_history(last, next) ? "objects that a dropped moved or removed block kept" : "";
  }

  /// Returns the outputs of a root that the save may change, if a generated root may read them.
  std::vector<std::string> changed_outputs(const std::string& root) {
    std::vector<std::string> out;
    const RootVersion last = before_.root(root);
    const RootVersion next = after_.root(root);
    if (!changes_files_ || !has_reader_ || !*last.directory || !*next.directory) return out;
    for (const BlockView& output : (*last.directory)->outputs()) {
      const std::string_view name = output.label(0);
      if (described_output(last, name) != described_output(next, name)) out.emplace_back(name);
    }
    return out;
  }

 private:
  static std::vector<std::string> at_risk(const RootVersion& from, const RootVersion& to) {
    using Risk = PossibleLosses::Risk;
    std::vector<std::string> out;
    const PossibleLosses losses(from, to);
    for (const auto& [address, entry] : losses.entries())
      if (entry.risk == Risk::changed || entry.risk == Risk::gone) out.push_back(address);
    return out;
  }

  static bool drops_history(const RootVersion& from, const RootVersion& to) {
    const Deployment any;
    const Inventory before(from, &any);
    const Inventory after(to, &any);
    const auto lacks_one = []<class T>(const std::vector<T>& earlier, const std::vector<T>& later) {
      const std::set<T> kept(later.begin(), later.end());
      return std::ranges::any_of(earlier, [&](const T& one) { return !kept.contains(one); });
    };
    return lacks_one(before.declarations().moves, after.declarations().moves) ||
           lacks_one(before.declarations().forgets, after.declarations().forgets);
  }

  FileContents earlier_;
  ProjectVersion before_;
  ProjectVersion after_;
  std::list<RootState> states_{};
  std::vector<std::string> damaged_{};
  /// Whether the save writes a module whose earlier files may have been deleted.
  bool lacks_earlier_ = false;
  bool changes_files_ = false;
  /// Whether a generated root reads a state that is not the project's.
  bool has_reader_ = false;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
