// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/projects/project.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/shell_word.hpp>
#include <tfpp/impl/tools/projects/assembly.hpp>
#include <tfpp/impl/tools/projects/save/deleted_files.hpp>
#include <tfpp/impl/tools/projects/save/departed_folders.hpp>
#include <tfpp/impl/tools/projects/save/folder_update.hpp>
#include <tfpp/impl/tools/projects/save/merge_steps.hpp>
#include <tfpp/impl/tools/projects/save/next_version.hpp>
#include <tfpp/impl/tools/projects/save/question.hpp>
#include <tfpp/impl/tools/projects/save/save_outcome.hpp>
#include <tfpp/impl/tools/projects/save/saved_differences.hpp>
#include <tfpp/impl/tools/projects/states/apply_check.hpp>
#include <tfpp/impl/tools/projects/states/apply_setup.hpp>

#include <algorithm>
#include <cstdio>
#include <exception>
#include <memory>
#include <optional>
#include <set>
#include <utility>

/// Saves a project.
namespace tfpp {

namespace detail {

TFPP_INLINE void check_apply_setup(const Project& project, const ApplySetup& setup) {
  if (system::type_of(joined({setup.folder, "/", journal_file})) != system::FileType::missing)
    fail(
        {"cannot apply the project: a save in ", setup.folder, " has not finished; save it again"});
  if (project.roots().size() > 1) ApplyCheck(project.roots(), setup).run();
  const auto differences_for = [&](const std::optional<Target>& target) {
    return saved_differences({project.roots(), project.modules(), Access::own_files(project),
                              target, std::make_shared<FolderReader>(setup.folder)});
  };
  const std::set<std::string> paths = differences_for(std::nullopt);
  // The target of the save decides how a root reads the state of another.
  if (!paths.empty() && differences_for(Target{Product::opentofu}).empty()) return;
  if (!paths.empty())
    fail({"cannot apply the project: it differs from the saved files in ",
          text::printable(setup.folder), ", namely ", text::printable(listed(paths)),
          "; save it first"});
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

TFPP_INLINE SaveOutcome save_project(const Project& project, const std::string& folder,
                                     const ProjectOptions& options, const std::string& command) {
  if (folder.empty())
    throw Error("cannot save a project without a directory; write \".\" for the current one");
  // The lock creates the folder, which must not happen for a project that cannot be saved.
  std::optional<FolderLock> lock;
  if (system::type_of(folder) != system::FileType::missing) lock.emplace(folder, options.dry_run);
  const auto reader = std::make_shared<FolderReader>(folder);
  Assembly assembly(project.roots(), project.modules(), Access::own_files(project),
                    options.write.target, reader);
  if (!lock) require_own_states(assembly.backends(), folder);
  assembly.reject_mistakes(options.write.schemas);
  FileContents files = assembly.render(options.write, options.source_map);
  if (!lock) {
    lock.emplace(folder, options.dry_run);
    // Another save may have come first.
    if (system::type_of(reader->path_of(manifest_file)) != system::FileType::missing) {
      lock.reset();
      return save_project(project, folder, options, command);
    }
  }
  require_merged_manifest(reader, assembly, files, command, options.dry_run);
  const SavedFolder saved(reader, files, assembly, version_of_new_moves(options));
  if (const auto whole = with_departed_folders(project, assembly, files, saved)) {
    lock.reset();
    return save_project(*whole, folder, options, command);
  }

  NextVersion next = next_version(assembly, files, saved, options);
  add_moved_files(next, assembly, saved, options);
  FolderUpdate update(saved, next.files, next.layout_marks, options.dry_run,
                      assembly.schemas_for(options.write.schemas.get()));
  SaveReport report = report_of(update, next.findings, saved, options.dry_run);
  report.skipped = skipped_states_of(project);
  DeletedFiles::require_known(assembly.handed_back().paths, report.removed, saved);
  Answers answers(options);
  const DeletedFiles deleted(report.removed, next.files, next.successors, saved, answers.losses);
  const Question question(next.findings, deleted, answers);
  report.unaccepted = question.lines();
  // A move also keeps an object under the addresses that it has in other states. Only a comparison
  // without the move shows these.
  const auto still_lost = [&](const std::vector<std::string>& entries) {
    if (!saved.is_merged_or_edited() && !question.doubts_a_move())
      return std::vector<std::string>();
    ProjectOptions answered = options;
    answered.accepted_losses.append_range(entries);
    const NextVersion unmoved = next_version(assembly, files, saved, answered);
    Answers all(answered);
    return Question(unmoved.findings, deleted, all).loss_entries(unmoved.earlier_objects);
  };
  const std::string refusal =
      question.empty() ? "" : question.text(next.earlier_objects, command, still_lost);
  if (options.dry_run) return {std::move(report), refusal};

  const std::string start = joined({"cannot save the project in ", text::printable(folder), ": "});
  if (!report.edited.empty() && !options.overwrite_edits) {
    std::string message =
        joined({start, "someone else wrote or changed ", text::printable(listed(report.edited)),
                "; move the changes that you want into the program, and save again. To discard the "
                "others, save with ProjectOptions::overwrite_edits, which keeps all moves\n",
                update.edits(), deleted.advice()});
    message.pop_back();
    throw NeedsOverwrite(message);
  }
  if (!report.unaccepted.empty()) throw Error(start + refusal);
  report.discarded = update.edits();
  warn_of_unstaged_moves(report, saved);
  update.commit(next.history, next.keeps_history, report);
  return {std::move(report)};
}

/// Adds the arguments of a generator to `options`. Returns false if one is not valid.
inline bool read_arguments(const std::vector<std::string>& arguments, ProjectOptions& options) {
  for (auto at = arguments.begin(); at != arguments.end();) {
    const std::string& flag = *at++;
    const auto end = std::find_if(at, arguments.end(),
                                  [](const std::string& one) { return one.starts_with('-'); });
    if (flag == "--overwrite-edits") {
      options.overwrite_edits = true;
      continue;
    }
    if (flag != "--accept-moves" && flag != "--accept-losses") return false;
    std::vector<std::string>& list =
        flag == "--accept-moves" ? options.accepted_moves : options.accepted_losses;
    if (at == end) list.emplace_back("*");
    list.insert(list.end(), std::exchange(at, end), end);
  }
  return true;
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
  std::string command = detail::shell_word(argc > 0 ? argv[0] : "generate");
  constexpr std::string_view flag = "--overwrite-edits";
  const std::vector<std::string> arguments(argv + (argc > 0 ? 1 : 0), argv + argc);
  if (!detail::read_arguments(arguments, options)) {
    return print(stderr,
                 detail::joined({"usage: ", command,
                                 " [--accept-moves [PATTERN...]] [--accept-losses [PATTERN...]] [",
                                 flag, "]\n"}),
                 2);
  }
  for (const std::string& argument : arguments) command += ' ' + detail::shell_word(argument);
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
