// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/projects/report.hpp>
#include <tfpp/impl/base/shell_word.hpp>
#include <tfpp/impl/tools/projects/save/saved_folder.hpp>

#include <memory>
#include <optional>
#include <set>
#include <string>

namespace tfpp::detail {

/// Returns a file of the project as a word of a command that works in any directory.
inline std::string command_path(const FolderReader& reader, const std::string& path) {
  return shell_quoted(text::printable(PathText(real_path(filesystem_path(reader.path_of(path))))));
}

/// Returns the generated files that the save after a merge may write or remove. Each exists before
/// or after that save, because `git add` fails for any other.
inline std::set<std::string> files_to_stage(const std::shared_ptr<FolderReader>& reader,
                                            const Assembly& assembly, const FileContents& next) {
  const HandWrittenFiles last(reader, assembly.handed_back());
  std::set<std::string> out = last.generated();
  for (const std::string& folder : assembly.handed_back().folders)
    out.insert({path_in(folder, moved_file), path_in(folder, moved_scopes_file)});
  std::erase_if(out, [&](const std::string& path) {
    return next.contains(path) || !reader->text(path) || !last.is_generated(path);
  });
  // A variable file or a copy may be a secret that is kept out of Git.
  for (const auto& [path, content] : next)
    if (FileName(path).is_configuration() || reader->text(path, &content.text) != content.text)
      out.insert(path);
  return out;
}

/// @param command The generator, or nothing.
/// @throws Error with the steps, if the manifest has a merge conflict.
inline void require_merged_manifest(const std::shared_ptr<FolderReader>& reader,
                                    const Assembly& assembly, const FileContents& next,
                                    const std::string& command, bool is_dry_run) {
  const std::string name(manifest_file);
  FolderBoundary boundary(reader->folder());
  for (const std::string_view own : {manifest_file, merge_file}) boundary.claim(std::string(own));
  const std::optional<FileText>& found = reader->text(name);
  if (!found || !has_conflict(found->str())) return;
  // The first step discards what the other branch has recorded.
  if (!is_dry_run) replace_file(reader->path_of(merge_file), found->str());
  const std::string manifest = command_path(*reader, name);
  std::string staged = manifest;
  for (const std::string& path : files_to_stage(reader, assembly, next))
    staged += ' ' + command_path(*reader, path);
  throw Error(joined(
      {"cannot read the manifest ", text::printable(reader->path_of(name)),
       ": it has a merge conflict. These steps keep the moves of both branches. If the save stops, "
       "do what it says before you go on, and also stage the sources that you change.\n  git "
       "checkout --ours -- ",
       manifest, "\n  ", command.empty() ? "save the project again" : command, "\n  git add -- ",
       staged}));
}

/// The steps of a merge cannot name a file with moves that only their save creates.
inline void warn_of_unstaged_moves(SaveReport& report, const SavedFolder& saved) {
  for (const std::string& path : report.written) {
    if ((is_moved_file(path) || path.ends_with(moved_scopes_file)) && !saved.text(path) &&
        saved.has_foreign_files())
      report.warnings.push_back(joined({path, " is new; to commit it with a merge, run git add -- ",
                                        command_path(saved.reader(), path)}));
  }
}

}  // namespace tfpp::detail
