// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/project/project.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/shell_word.hpp>
#include <tfpp/impl/project/assembly.hpp>
#include <tfpp/impl/project/save/accepted_losses.hpp>
#include <tfpp/impl/project/save/deleted_files.hpp>
#include <tfpp/impl/project/save/departed_folders.hpp>
#include <tfpp/impl/project/save/folder_update.hpp>
#include <tfpp/impl/project/save/merge_steps.hpp>
#include <tfpp/impl/project/save/next_version.hpp>
#include <tfpp/impl/project/save/save_outcome.hpp>
#include <tfpp/impl/project/states/apply_check.hpp>
#include <tfpp/impl/project/states/apply_setup.hpp>

#include <cstdio>
#include <exception>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Saves a project.
namespace tfpp {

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
  add(Access::own_files(project));
  for (const Root& root : project.roots()) add(Access::content(root));
  for (const LocalModule& module : project.modules()) add(Access::content(module));
  return {paths.begin(), paths.end()};
}

/// Adds the losses and deletions that stop a save to `report`, and returns their message.
inline std::string add_refusals(SaveReport& report, const Refusal& losses,
                                const DeletedFiles& deleted, const std::string& command) {
  report.unaccepted = losses.lines();
  std::string out = report.unaccepted.empty() ? "" : losses.text();
  for (const std::string& path : deleted.refused())
    report.unaccepted.push_back(text::printable(path) + ": the file would be deleted");
  if (!deleted.refused().empty()) {
    if (!out.empty()) out += '\n';
    out += deleted.text(command.empty() ? "save once without ProjectOptions::refuse_deletions."
                                        : joined({"run ", command, " --allow-deletions"}));
  }
  return out + deleted.advice();
}

TFPP_INLINE SaveOutcome save_project(const Project& project, const std::string& folder,
                                     const ProjectOptions& options, const std::string& command) {
  if (folder.empty())
    throw Error("cannot save a project without a directory; write \".\" for the current one");
  if (options.refuse_losses && !options.moves)
    throw Error(
        "refuse_losses needs the comparison of a save with moves; set ProjectOptions::moves too");
  // The lock creates the folder, which must not happen for a project that cannot be saved.
  std::optional<FolderLock> lock;
  if (system::type_of(folder) != system::FileType::missing) lock.emplace(folder, options.dry_run);
  auto reader = std::make_shared<FolderReader>(folder);
  Assembly assembly(project.roots(), project.modules(), Access::own_files(project),
                    options.write.target, reader, !Access::own_files(project).saved_in.empty());
  if (!lock) require_own_states(assembly.backends(), folder);
  assembly.reject_mistakes(options.write.schemas);
  FileContents files = assembly.render(options.write, options.source_map);
  if (!lock) {
    lock.emplace(folder, options.dry_run);
    reader = std::make_shared<FolderReader>(folder);
  }
  require_merged_manifest(reader, assembly, files, command);
  const SavedFolder saved(reader, files, assembly, version_of_new_moves(options));
  if (options.refuse_losses || saved.is_laid_over()) {
    if (const auto whole = with_departed_folders(project, assembly, files, saved)) {
      lock.reset();
      return save_project(*whole, folder, options, command);
    }
  }

  const NextVersion next = next_version(assembly, std::move(files), saved, options);
  FolderUpdate update(saved, next.files, next.layout_marks, options.dry_run,
                      assembly.schemas_for(options.write.schemas.get()));
  SaveReport report = report_of(update, next.findings, saved, options.dry_run);
  report.skipped = skipped_states_of(project);
  DeletedFiles::require_known(assembly.handed_back().paths, report.removed, saved);
  const DeletedFiles deleted(report.removed, next.files, saved, options);
  const std::string refusal =
      add_refusals(report, {next.findings.losses, options}, deleted, command);
  if (options.dry_run) return {std::move(report), refusal};

  const std::string start = joined({"cannot save the project in ", text::printable(folder), ": "});
  if (!report.edited.empty() && !options.overwrite_edits) {
    std::string message =
        joined({start, "someone else wrote or changed ", text::printable(listed(report.edited)),
                "; move the changes that you want into the program, and save again. To discard the "
                "others, save with ProjectOptions::overwrite_edits, which keeps all moves\n",
                update.edits()});
    message.pop_back();
    throw NeedsOverwrite(message + deleted.advice());
  }
  if (!report.unaccepted.empty()) throw Error(start + refusal);
  report.discarded = update.edits();
  warn_of_unstaged_moves(report, saved);
  update.commit(history_to_commit(next, saved, report), report);
  return {std::move(report)};
}

}  // namespace detail

TFPP_INLINE SaveReport Project::save(const PathText& folder, const ProjectOptions& options) const {
  alive_.check();
  return detail::save_project(*this, folder, options).report;
}

TFPP_INLINE int save_as_command(const Project& project, ProjectOptions options, int argc,
                                const char* const* argv) {
  const auto print = [](std::FILE* stream, const std::string& text, int status) {
    return std::fputs(text.c_str(), stream) < 0 || std::fflush(stream) != 0 ? 1 : status;
  };
  const std::string command = detail::shell_word(argc > 0 ? argv[0] : "generate");
  constexpr std::string_view flag = "--overwrite-edits";
  for (int i = 1; i < argc; ++i) {
    const std::string_view argument = argv[i];
    if (argument == flag) {
      options.overwrite_edits = true;
    } else if (argument == "--allow-deletions") {
      options.refuse_deletions = false;
    } else {
      return print(stderr,
                   detail::joined({"usage: ", command, " [", flag, "] [--allow-deletions]\n"}), 2);
    }
  }
  try {
    const std::string& folder = detail::Access::own_files(project).saved_in;
    if (folder.empty())
      throw Error("the project has no directory; name it with Project::laid_over");
    const SaveReport report = detail::save_project(project, folder, options, command).report;
    // A copy of a built checkout still saves into the original.
    const std::string place = PathText(detail::real_path(detail::filesystem_path(folder)));
    return print(stdout,
                 detail::joined({"in ", detail::text::printable(place), ":\n", report.text()}), 0);
  } catch (const detail::NeedsOverwrite& error) {
    return print(stderr,
                 detail::joined(
                     {error.what(), "\nTo discard these changes, run ", command, " ", flag, "\n"}),
                 1);
  } catch (const std::exception& error) {
    return print(stderr, detail::joined({error.what(), "\n"}), 1);
  }
}

}  // namespace tfpp
