// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/meaning/compare/secret_changes.hpp>
#include <tfpp/impl/project/save/saved_folder.hpp>
#include <tfpp/project/report.hpp>

#include <optional>
#include <string>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Does what `ProjectOptions::keep_layout` asks for, for one file.
class KeptLayout {
 public:
  /// All arguments must outlive this object.
  KeptLayout(const SavedFolder& saved, const std::string& path, const WriteOptions& options)
      : saved_(saved), path_(path), options_(options) {
    options_.override_file = options_.override_file || is_override_name(path);
  }

  /// Replaces `text`, which is `document` written afresh, with the edited file from the folder.
  /// Returns the file's `Manifest::layout_mark`.
  std::string apply(const Document& document, FileText& text, std::vector<std::string>& warnings) {
    const FileText fresh = text;
    if (const std::optional<FileText>& found = saved_.text(path_)) {
      FileText written = *found;
      const bool is_unedited = saved_.manifest().restore_generated(path_, written);
      if (std::string mark = saved_.manifest().layout_mark_of(path_);
          is_unedited && mark.ends_with(fresh.digest())) {
        text = written;
        return mark;
      }
      // The carriage returns that a checkout has added to a heredoc are not in the document.
      const bool has_changed_heredocs = written.str().size() < found->str().size() &&
                                        written.str().find("<<") != std::string::npos;
      if (*found != fresh && !edit(has_changed_heredocs ? written : *found, document, text))
        warnings.push_back(path_ + " is written afresh, because its layout could not be kept");
    }
    return Manifest::layout_mark(content_.empty() ? content_digest(path_, text) : content_, fresh);
  }

 private:
  /// Returns false, and leaves `text` as it is, unless the edited file equals the document.
  bool edit(const FileText& file, const Document& document, FileText& text) try {
    const std::string old =
        has_conflict(file.str()) ? side_of_conflict(file.str(), '<') : file.str();
    const bool is_native = file_syntax(path_) == Syntax::native &&
                           DocumentAccess::source(document).syntax == Syntax::native;
    return (is_native ? SchemasOption() : options_.schemas).with(document, [&](const Document& it) {
      const FileText edited(rewrite_saved(path_, old, it, options_));
      const Loaded result = loaded(edited.str());
      if (!DocumentAccess::loss(*result).empty() || (!result && loaded(text.str()))) return false;
      if (!are_equal(*result, it) && !are_equal(*respelled(*result), *respelled(it))) return false;
      if (!options_.target && edited.str().find('\r') == std::string::npos)
        content_ = ContentDigest::of(result);
      text = edited;
      return true;
    });
  } catch (const Error&) {
    return false;
  }

  [[nodiscard]] Loaded loaded(const std::string& text) const {
    return load(
        text, {.name = path_, .target = options_.target, .override_file = options_.override_file});
  }

  /// Gives a list such as `ingress` one spelling, because the file may have either.
  [[nodiscard]] Loaded respelled(const Document& document) const {
    const WriteOptions options{
        .target = options_.target, .override_file = true, .attributes_as_blocks = true};
    return loaded(text_in_syntax(document, options, file_syntax(path_)));
  }

  static bool are_equal(const Document& a, const Document& b) {
    return changes_between(a, b, /*with_comments=*/true).empty();
  }

  const SavedFolder& saved_;
  const std::string& path_;
  WriteOptions options_;
  /// The `content_digest` of the edited file, if checking it has given that too.
  std::string content_{};
};

/// Keeps the layout of the documents among `files` that have no entry in `marks` yet.
inline void keep_layouts(FileContents& files, LayoutMarks& marks, const Assembly& assembly,
                         const SavedFolder& saved, const ProjectOptions& options,
                         std::vector<std::string>& warnings) {
  if (!options.keep_layout) return;
  for (const auto& [path, document] : assembly.documents()) {
    if (!files.contains(path) || marks.contains(path)) continue;
    FileText& text = files.at(path).text;
    const FileText fresh = text;
    marks[path] = KeptLayout(saved, path, options.write).apply(document, text, warnings);
    if (options.source_map && text != fresh && !holds_values(document.kind()))
      files[joined({path, source_map_suffix})].text =
          FileText(source_map_text(document, path, text.str()));
  }
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
