// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/project/assembly.hpp>
#include <tfpp/impl/project/save/accepted_losses.hpp>
#include <tfpp/impl/project/save/folder_update.hpp>
#include <tfpp/impl/project/save/next_version.hpp>
#include <tfpp/impl/project/states/apply_check.hpp>
#include <tfpp/impl/project/states/apply_setup.hpp>
#include <tfpp/project/project.hpp>

#include <set>
#include <string>
#include <utility>
#include <vector>

/// Saves a project.
namespace tfpp {
inline namespace v1 {

namespace detail {

TFPP_INLINE void check_apply_setup(const Project& project, const ApplySetup& setup) {
  if (system::type_of(joined({setup.folder, "/", journal_file})) != system::FileType::missing)
    fail(
        {"cannot apply the project: a save in ", setup.folder, " has not finished; save it again"});
  if (project.roots().size() > 1) ApplyCheck(project.roots(), setup).run();
}

inline std::vector<std::string> skipped_states_of(const Project& project) {
  std::set<std::string> paths;
  const auto add = [&](const FolderContent& folder) {
    paths.insert(folder.skipped_states.begin(), folder.skipped_states.end());
  };
  add(project.own_files());
  for (const Root& root : project.roots()) add(root.content());
  for (const LocalModule& module : project.modules()) add(module.content());
  return {paths.begin(), paths.end()};
}

}  // namespace detail

TFPP_INLINE SaveReport Project::save(const PathText& folder, const ProjectOptions& options) const {
  using namespace detail;
  if (folder.empty())
    throw Error("cannot save a project without a folder; write \".\" for the current one");
  if (options.refuse_losses && !options.moves)
    throw Error(
        "refuse_losses needs the comparison of a save with moves; set ProjectOptions::moves too");
  Assembly assembly = assembly_of(*this, options.write.target);
  // The lock creates the folder. One that exists may have hand-written backends.
  if (system::type_of(folder) == system::FileType::missing)
    require_own_states(assembly.backends(), folder);
  FileContents files = assembly.render(options.write, options.source_map);
  const FolderLock lock(folder, options.dry_run);
  const SavedFolder saved(folder, files, assembly.order(), version_of_new_moves(options));

  const NextVersion next = next_version(assembly, std::move(files), saved, options);
  const FolderUpdate update(saved, next.files, options.dry_run,
                            assembly.schemas_for(options.write.schemas.get()));
  SaveReport report = report_of(update, next.findings, saved, options.dry_run);
  report.skipped = skipped_states_of(*this);
  if (options.refuse_losses) report.unaccepted = unaccepted_losses(next.findings.losses, options);
  if (options.dry_run) return report;

  if (!report.edited.empty() && !options.overwrite_edits) {
    fail({"cannot save the project in ", folder, ": someone else wrote or changed ",
          listed(report.edited),
          "; move any changes into the program and save with ProjectOptions::overwrite_edits, "
          "which keeps all moves"});
  }
  if (!report.unaccepted.empty())
    throw Error(
        joined({"cannot save the project in ", folder, ": ", refusal_of(report.unaccepted)}));
  update.commit(history_to_commit(next, saved, report), report);
  return report;
}

}  // namespace v1
}  // namespace tfpp
