// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diff.hpp>
#include <tfpp/impl/tools/projects/assembly.hpp>
#include <tfpp/write_hcl.hpp>

#include <algorithm>
#include <optional>
#include <set>
#include <string>

/// Compares a project with the files in its folder by meaning, whatever options wrote them.
namespace tfpp::detail {

inline bool means_the_same(const Document& built, const std::string& path, const FileText& saved) {
  const Loaded file = load(saved.str(), {.name = path});
  // Terraform reports the errors of a text that the document gives.
  if (!file)
    return with_line_ends(saved.str(), "\n") ==
           text_in_syntax(built, {.override_file = true}, file_syntax(path));
  const auto is_spelling = [&](const Change& change) {
    // With schemas, a save adds the members that an object must have, and chooses blocks.
    if (change.after == "block" || change.after == "argument") return true;
    const BlockView block = change.address.empty() ? BlockView() : built.find(change.address);
    return change.kind == ChangeKind::added && change.after == "null" && block &&
           block.row().content == grammar::Content::provider_schema &&
           block.label(0) != data_resource_type && !change.path.starts_with("for_each");
  };
  return std::ranges::all_of(diff(built, file.partial(), {.comments = false}), is_spelling);
}

/// Returns the paths of the files that a save would change in meaning, create or remove, in the
/// folders of the project.
/// @pre The project is laid over a folder.
inline std::set<std::string> saved_differences(Assembly assembly) {
  const HandWrittenFiles& folder = *assembly.hand_written();
  std::set<std::string> folders = assembly.folders_for_moves();
  for (const RecordedMove& move : folder.manifest().history.moves)
    if (folders.contains(move.root)) assembly.add_move(move);
  folders.insert(assembly.modules().begin(), assembly.modules().end());
  std::set<std::string> out;
  for (const auto& [path, document] : assembly.documents()) {
    const std::optional<FileText>& saved = folder.reader().text(path);
    if (!saved || !means_the_same(document, path, *saved)) out.insert(path);
  }
  for (const auto& [path, content] : assembly.files()) {
    const std::optional<FileText>& saved = folder.reader().text(path, &content.text);
    if (!saved || with_line_ends(saved->str(), "\n") != with_line_ends(content.text.str(), "\n"))
      out.insert(path);
  }
  for (const std::string& path : folder.generated()) {
    if (folders.contains(folder_of(path)) && !path.ends_with(source_map_suffix) &&
        !assembly.documents().contains(path) && !assembly.files().contains(path) &&
        folder.reader().text(path))
      out.insert(path);
  }
  return out;
}

}  // namespace tfpp::detail
