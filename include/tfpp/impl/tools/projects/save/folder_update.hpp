// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/projects/report.hpp>
#include <tfpp/impl/tools/projects/save/file_difference.hpp>
#include <tfpp/impl/tools/projects/save/save_diff.hpp>
#include <tfpp/impl/tools/projects/save/saved_folder.hpp>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Brings a folder up to date with the files of a project.
///
/// First the old contents go into the journal, and the manifest is extended to accept both the old
/// and the new content of each file. Then the files change, each atomically. Writing the final
/// manifest commits the save. Before that, the next save starts from the version in the journal.
class FolderUpdate {
 public:
  /// Compares the files with the folder, and changes nothing.
  /// @param saved Must outlive this object, as must `files` and `marks`.
  /// @param schemas Those that say which arguments the differences must hide, or null.
  FolderUpdate(const SavedFolder& saved, const FileContents& files, const LayoutMarks& marks,
               bool with_diff, const Schemas* schemas)
      : saved_(saved),
        prefix_(saved.path_of("")),
        files_(files),
        marks_(marks),
        manifest_(saved.manifest()),
        with_diff_(with_diff),
        schemas_(schemas) {
    FolderBoundary boundary(saved.folder());
    boundary.claim(std::string(journal_file));
    boundary.claim(std::string(manifest_file));
    for (const auto& [path, content] : files_) boundary.claim(path);
    for (const auto& [path, fingerprints] : manifest_.files) boundary.locate(path);
    for (const auto& [path, content] : files_) compare(path, &content);
    for (const auto& [path, fingerprints] : manifest_.files)
      if (!files_.contains(path)) compare(path, nullptr);
    std::ranges::sort(report_.edited);
    report_.diff = diff_.text([&]() -> FileDifferences& { return differences(); });
    const bool lacks_manifest = !saved.has_manifest() && !files_.empty();
    if (!with_diff || !(manifest_.is_pending || lacks_manifest) || report_.has_changes()) return;
    report_.written.emplace_back(manifest_file);
    report_.diff = lacks_manifest ? joined({"create ", manifest_file,
                                            ", which is missing; if Git ignores it, commit it\n"})
                                  : "finish a save that was interrupted\n";
  }

  [[nodiscard]] const SaveReport& report() const noexcept { return report_; }

  /// Describes how each edited file differs from the one that the project has.
  [[nodiscard]] std::string edits() {
    std::string out;
    for (const std::string& path : report_.edited) {
      const std::string found = saved_.text(path).value_or(FileText()).str();
      if (has_conflict(found)) {
        out +=
            edit_of(path, SavedFolder::side_of(path, found, '<').str(), "our side of its conflict");
        out += edit_of(path, SavedFolder::side_of(path, found, '=').str(),
                       "their side of its conflict");
      } else {
        out += edit_of(path, found, "the one in the directory");
      }
    }
    return out;
  }

  /// Writes the files, and a manifest with `history`.
  /// @param report That of the whole save, for the message if its last step fails.
  /// @param keeps_history Whether the manifest may stay as it is if no file changes.
  void commit(const History& history, bool keeps_history, const SaveReport& report) const {
    for (const std::string& path : report_.written) {
      const std::string file = prefix_ + path;
      if (system::type_of(file) == system::FileType::regular && !system::is_writable(file))
        fail_file("write", file, errno);
    }
    if (manifest_.is_pending) remove_all_leftovers();
    for (const std::string& path : report_.written) {
      if (const std::string other = obstacle_to(path); !other.empty())
        fail({"cannot save the project in ", saved_.folder(), ": ", text::printable(other),
              " is in the way of the file ", path, ", and no save wrote it; move it elsewhere"});
    }
    const Manifest finished = finished_manifest(history);
    if (report_.has_changes()) {
      saved_.write_journal(concatenated(report_.written, report_.removed));
      Manifest pending{manifest_.files, history, /*is_pending=*/true};
      for (const auto& [path, fingerprints] : finished.files)
        for (const std::string& one : fingerprints)
          if (!manifest_.accepts(path, one)) pending.files[path].push_back(one);
      save(pending);
    }
    try {
      change_files(finished, keeps_history);
    } catch (const Error& error) {
      fail(
          {error.what(),
           "; the save has not finished and moves may be missing, so save again before you apply"});
    }
    if (saved_.remove_journal()) return;
    // The next save could say only that there was a report.
    const int error = errno;
    fail_file("remove", saved_.path_of(journal_file), error,
              "; the project was saved: " + report.text());
  }

 private:
  void change_files(const Manifest& finished, bool keeps_history) const {
    // Removal comes first, because a new file may need the name of an old directory, or the
    // reverse.
    for (const std::string& path : report_.removed)
      if (!system::remove_file(prefix_ + path)) fail_file("remove", prefix_ + path, errno);
    for (const auto& [path, fingerprints] : manifest_.files)
      if (!files_.contains(path)) remove_empty_directories(path);
    for (const auto& [path, content] : files_) {
      // Where case is ignored, removing `A.tf` also removes an unchanged `a.tf`.
      if (std::ranges::binary_search(report_.written, path) ||
          system::type_of(prefix_ + path) == system::FileType::missing)
        write_project_file(prefix_ + path, content);
    }
    if (!keeps_history || manifest_.is_pending || report_.has_changes() ||
        finished.files != manifest_.files || !saved_.has_manifest())
      return save(finished);
    remove_leftovers_of(prefix_, manifest_file);
  }

  /// @param version Says where the text was `found`.
  std::string edit_of(const std::string& path, const std::string& found, std::string_view version) {
    const auto wanted = files_.find(path);
    std::string lines(lines_not_shown);
    std::string out;
    if (wanted != files_.end()) {
      if (wanted->second.text.str() == found) return out;
      out = joined({"from the program's ", text::printable(path), " to ", version, ":\n"});
      if (wanted->second.mode.withheld == 0)
        lines = differences().of(path, wanted->second.text.str(), found);
    } else {
      out = joined({"the program has no ", text::printable(path), ", so a save removes it; ",
                    version, " has:\n"});
      // Only the program knew whether the file is private, so its mode decides.
      if (FileName(path).is_configuration() && (system::access_of(prefix_ + path).mode & 077U) != 0)
        lines = differences().of(path, path.ends_with(".json") ? "{}" : "", found);
    }
    append_lines(out, lines);
    return out;
  }

  /// Returns whether a file has a merge conflict, and neither side has an edit to lose.
  [[nodiscard]] bool is_settled(const std::string& path, const FileText& found,
                                const FileContent* content) const {
    const auto is_known = [&](char sign) {
      FileText side = SavedFolder::side_of(path, found.str(), sign);
      return (content != nullptr && side == content->text) ||
             manifest_.restore_generated(path, side) || is_followed(path, side, content);
    };
    return has_conflict(found.str()) && is_known('<') && is_known('=');
  }

  /// Stands among the fingerprints of a file that was already there, so that no save wrote it.
  static std::string found_mark(const FileText& text) { return "found " + text.digest(); }

  [[nodiscard]] Manifest finished_manifest(const History& history) const {
    Manifest finished{.history = history};
    for (const auto& [path, content] : files_) finished.files[path] = {content.text.digest()};
    for (const std::string& path : report_.unchanged) {
      if (files_.at(path).is_rendered) continue;
      // A checkout may have given both a copy and its source other line ends. The entry stays then.
      FileText text = files_.at(path).text;
      if (!manifest_.is_pending) manifest_.restore_generated(path, text);
      finished.files[path] = {text.digest()};
      if (!manifest_.files.contains(path) || manifest_.accepts(path, found_mark(text)))
        finished.files[path].insert(finished.files[path].begin(), found_mark(text));
    }
    for (const auto& [path, mark] : marks_) {
      FileText text = files_.at(path).text;
      finished.files[path] = {mark, text.digest()};
      // A change of layout alone leaves nothing to commit.
      if (!report_.has_changes() && !manifest_.layout_mark_of(path).empty() &&
          manifest_.restore_generated(path, text))
        finished.files[path] = manifest_.files.at(path);
    }
    finished.add_checksum(saved_.committed());
    return finished;
  }

  /// @param content The new content, or null for a file that the project no longer has.
  void compare(const std::string& path, const FileContent* content) {
    std::optional<FileText> existing = saved_.text(path);
    if (content == nullptr && !existing) return;
    if (content == nullptr && is_state_text(existing->str())) {
      report_.warnings.push_back(
          path +
          " is no longer in the project, but stays, because it is a state and may be in use");
      return;
    }
    const auto is_wanted = [&] { return content != nullptr && existing == content->text; };
    const bool is_edited =
        existing && !is_wanted() && !manifest_.restore_generated(path, *existing) &&
        !is_followed(path, *existing, content) && !is_settled(path, *existing, content);
    if (is_wanted()) {
      const system::Access access = system::access_of(prefix_ + path);
      const bool has_mode = content->mode.applied_to(access.mode) == access.mode;
      (has_mode ? report_.unchanged : report_.written).push_back(path);
      if (with_diff_ && !has_mode) diff_.add_mode_change(path);
      return;
    }
    (content == nullptr ? report_.removed : report_.written).push_back(path);
    if (is_edited || (content == nullptr &&
                      (is_behind_link(path) || manifest_.accepts(path, found_mark(*existing)))))
      report_.edited.push_back(path);
    if (content != nullptr && existing && manifest_.accepts(path, found_mark(*existing)))
      report_.warnings.push_back(
          path +
          " is overwritten, although a save only found it in place; if it is maintained by hand, "
          "restore it and take it out of the project");
    if (with_diff_) diff_.add(path, existing, content);
  }

  /// Returns whether the program now generates what someone has made of a generated file, so that
  /// overwriting it loses only a layout.
  [[nodiscard]] bool is_followed(const std::string& path, const FileText& edited,
                                 const FileContent* content) const {
    if (content == nullptr || !content->is_rendered || !manifest_.files.contains(path))
      return false;
    if (marks_.contains(path)) {
      const std::string digest = content_digest(path, edited);
      return !digest.empty() && digest == content_digest(path, content->text);
    }
    const Loaded found = load(edited.str(), {.name = path, .schemas = schemas_});
    const Loaded wanted = load(content->text.str(), {.name = path, .schemas = schemas_});
    return found && wanted &&
           equal_documents(found.partial(), wanted.partial(), /*with_comments=*/true);
  }

  FileDifferences& differences() {
    return differences_ ? *differences_ : differences_.emplace(prefix_, files_, schemas_);
  }

  /// Returns someone else's file where `path` needs a directory, or their entry at or below it.
  [[nodiscard]] std::string obstacle_to(const std::string& path) const {
    const system::FileType type = system::type_of(prefix_ + path);
    if (type == system::FileType::directory) return foreign_entry_at(path);
    if (type == system::FileType::regular) return {};
    for (std::size_t end = 0; (end = path.find('/', end + 1)) != std::string::npos;) {
      std::string above = path.substr(0, end);
      if (system::type_of(prefix_ + above) == system::FileType::regular &&
          !manifest_.files.contains(above))
        return above;
    }
    return {};
  }

  [[nodiscard]] std::string foreign_entry_at(const std::string& path) const {
    if (system::type_of(prefix_ + path) != system::FileType::directory)
      return manifest_.files.contains(path) ? std::string() : path;
    const auto own = manifest_.files.lower_bound(path + '/');
    if (own == manifest_.files.end() || !own->first.starts_with(path + '/')) return path;
    std::string found;
    system::for_each_entry(prefix_ + path, [&](std::string_view name) {
      if (found.empty() && name != "." && name != "..")
        found = foreign_entry_at(joined({path, "/", name}));
    });
    return found;
  }

  /// A link to the original may have taken the place of a copied directory.
  [[nodiscard]] bool is_behind_link(const std::string& path) const {
    const std::filesystem::path parent = filesystem_path(path).parent_path();
    return !parent.empty() && real_path(filesystem_path(prefix_) / parent) !=
                                  real_path(filesystem_path(prefix_)) / parent;
  }

  void save(const Manifest& manifest) const {
    const std::string path = joined({prefix_, manifest_file});
    const std::string text = manifest.text();
    if (!report_.has_changes() && with_line_ends(saved_.manifest_text(), "\n") == text)
      return remove_leftovers_of(prefix_, manifest_file);
    replace_file(path, text);
  }

  void remove_empty_directories(std::string path) const {
    for (std::size_t slash = 0; (slash = path.rfind('/')) != std::string::npos;) {
      path.resize(slash);
      if (system::remove_directory(prefix_ + path) || errno == ENOENT) continue;
      // Terraform's own files, or anyone else's, keep a directory alive.
      if (errno == ENOTEMPTY || errno == EEXIST || errno == ENOTDIR) return;
      fail_file("remove", prefix_ + path, errno);
    }
  }

  void remove_all_leftovers() const {
    std::map<std::string, std::set<std::string_view>> directories;
    for (const auto& [path, fingerprints] : manifest_.files) {
      const std::size_t name = path.rfind('/') + 1;
      directories[path.substr(0, name)].insert(temporary_stem(std::string_view(path).substr(name)));
    }
    for (const auto& directory : directories) {
      remove_leftovers(prefix_ + directory.first,
                       [&](std::string_view stem) { return directory.second.contains(stem); });
    }
  }

  const SavedFolder& saved_;
  std::string prefix_;
  const FileContents& files_;
  const LayoutMarks& marks_;
  const Manifest& manifest_;
  bool with_diff_;
  const Schemas* schemas_;
  std::optional<FileDifferences> differences_{};
  SaveDiff diff_{prefix_, files_};
  SaveReport report_{};
};

}  // namespace tfpp::detail
