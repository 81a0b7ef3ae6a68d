// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/projects/report.hpp>
#include <tfpp/impl/tools/projects/save/layout_edit.hpp>
#include <tfpp/impl/tools/projects/save/saved_folder.hpp>

#include <optional>
#include <string>
#include <vector>

namespace tfpp::detail {

/// Replaces `text`, which is `document` written afresh, with the edited file from the folder.
/// Returns the file's `Manifest::layout_mark`.
inline std::string keep_layout(const SavedFolder& saved, const std::string& path,
                               const Document& document, const WriteOptions& options,
                               FileText& text, std::vector<std::string>& warnings) {
  const FileText fresh = text;
  const auto new_mark = [&] { return Manifest::layout_mark(content_digest(path, text), fresh); };
  const std::optional<FileText>& found = saved.text(path);
  if (!found) return new_mark();
  FileText written = *found;
  const bool is_unedited = saved.manifest().restore_generated(path, written);
  if (std::string mark = saved.manifest().layout_mark_of(path);
      is_unedited && mark.ends_with(fresh.digest())) {
    text = written;
    return mark;
  }
  if (*found == fresh) return new_mark();
  // The carriage returns that a checkout has added to a heredoc are not in the document.
  const bool has_changed_heredocs =
      written.str().size() < found->str().size() && written.str().contains("<<");
  const auto edited =
      LayoutEdit(path, options).run(has_changed_heredocs ? written : *found, document, fresh);
  if (!edited) {
    warnings.push_back(path + " is written afresh, because its layout could not be kept");
    return new_mark();
  }
  text = edited->text;
  // Usually, the edit has already loaded the text as the digest needs it.
  if (options.target || text.str().contains('\r')) return new_mark();
  return Manifest::layout_mark(ContentDigest::of(edited->loaded), fresh);
}

/// Keeps the layout of the documents among `files` that have no entry in `marks` yet.
inline void keep_layouts(FileContents& files, LayoutMarks& marks, const Assembly& assembly,
                         const SavedFolder& saved, const ProjectOptions& options,
                         std::vector<std::string>& warnings) {
  if (!options.keep_layout) return;
  for (const auto& [path, document] : assembly.documents()) {
    if (!files.contains(path) || marks.contains(path)) continue;
    FileText& text = files.at(path).text;
    const FileText fresh = text;
    marks[path] = keep_layout(saved, path, document, options.write, text, warnings);
    if (options.source_map && text != fresh && !holds_values(document.kind()))
      files[joined({path, source_map_suffix})].text =
          FileText(source_map_text(document, path, text.str()));
  }
}

}  // namespace tfpp::detail
