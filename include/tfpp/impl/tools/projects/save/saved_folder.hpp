// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/edit.hpp>
#include <tfpp/impl/base/leftovers.hpp>
#include <tfpp/impl/tools/projects/assembly.hpp>
#include <tfpp/impl/tools/projects/folder_reader.hpp>
#include <tfpp/impl/tools/projects/save/folder_boundary.hpp>
#include <tfpp/impl/tools/projects/save/manifest.hpp>
#include <tfpp/impl/tools/projects/save/merge_record.hpp>
#include <tfpp/write_hcl.hpp>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <ranges>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// A project's folder as the last complete save left it.
///
/// While the manifest is pending, a journal has the former content of each file that has changed
/// since. An entry is a line with the path, a line with the size, and the bytes. The size is empty
/// for a file that did not exist.
class SavedFolder {
 public:
  /// @param reader That of `assembly`. The manifest must not have changed since it was read.
  /// @param next What the save would write. It says which files are the source of a `copy`.
  /// @param version For the moves that someone has added to a `moved.tf.json` by hand.
  /// @throws Error if the manifest or the journal is damaged, or `next` would change such a source.
  SavedFolder(std::shared_ptr<FolderReader> reader, FileContents next, const Assembly& assembly,
              unsigned version)
      : reader_(std::move(reader)),
        next_(std::move(next)),
        manifest_(assembly.hand_written()->manifest()) {
    FolderBoundary boundary(folder());
    for (const std::string_view name : {manifest_file, journal_file})
      boundary.claim(std::string(name));
    if (manifest_.is_pending) {
      undo_interrupted_save();
    } else {
      committed_ = manifest_;
    }
    take_over_originals();
    hand_back(assembly.handed_back());
    for (const std::string& path : assembly.folders_for_moves())
      if (!is_mixed() && !next_.contains(path_in(path, moved_file))) adopt_moves(path, version);
    spare_sources(next_);
    if (has_foreign_files()) adopt_scope_moves();
    read_merge_record();
  }

  [[nodiscard]] const std::string& folder() const noexcept { return reader_->folder(); }
  [[nodiscard]] FolderReader& reader() const noexcept { return *reader_; }
  [[nodiscard]] std::string path_of(std::string_view name) const { return reader_->path_of(name); }
  [[nodiscard]] bool has(std::string_view name) const {
    return system::type_of(path_of(name)) != system::FileType::missing;
  }
  /// Returns a file as this save has found it, or nothing unless it is a regular one.
  [[nodiscard]] const std::optional<FileText>& text(const std::string& path) const {
    const auto wanted = next_.find(path);
    return reader_->text(path, wanted == next_.end() ? nullptr : &wanted->second.text);
  }
  [[nodiscard]] bool has_manifest() const { return text(std::string(manifest_file)).has_value(); }
  [[nodiscard]] std::string manifest_text() const {
    return text(std::string(manifest_file)).value_or(FileText()).str();
  }
  /// Returns whether this save or the last one writes a file, or the one that it is a link to.
  [[nodiscard]] bool is_generated(const std::string& path) const {
    const auto is_listed = [&](const std::string& one) {
      return (manifest_.files.contains(one) || next_.contains(one)) && !spared_.contains(one);
    };
    return is_listed(path) || is_listed(reader_->without_links(path));
  }
  /// Returns whether a generated configuration file is not as the last save here left it, as after
  /// a merge or an edit. After a conflict, any other generated file counts too.
  [[nodiscard]] bool has_foreign_files() const {
    if (!has_foreign_files_) {
      has_foreign_files_ = std::ranges::any_of(committed_.files, [&](const auto& file) {
        if (!FileName(file.first).is_configuration() && !text(std::string(merge_file)))
          return false;
        std::optional<FileText> found = committed_text(file.first);
        return found ? !committed_.restore_generated(file.first, *found)
                     : !is_written_again(file.first, next_);
      });
    }
    return *has_foreign_files_;
  }
  /// Returns the deleted configuration files that this save writes with other contents.
  [[nodiscard]] std::vector<std::string> changed_but_missing() const {
    std::vector<std::string> out;
    for (const auto& [path, fingerprints] : committed_.files) {
      if (FileName(path).is_configuration() && !is_moved_file(path) && next_.contains(path) &&
          !committed_text(path) && !is_written_again(path, next_))
        out.push_back(path);
    }
    return out;
  }
  /// Returns whether a save of `next` changes any file but a `moved.tf.json`, or finishes a merge.
  /// @param earlier The result of `files(next)`.
  [[nodiscard]] bool is_changed_by(const FileContents& next, const FileContents& earlier) const {
    const auto counts = [&](const std::string& path) {
      return next.contains(path) || !is_moved_file(path);
    };
    return !sides_of_merge().empty() || std::ranges::any_of(changed_paths(earlier, next), counts);
  }

  /// Returns whether a save has written a file directly into a folder.
  [[nodiscard]] bool has_generated_in(const std::string& folder) const {
    const std::string start = path_in(folder, "");
    for (auto at = manifest_.files.lower_bound(start);
         at != manifest_.files.end() && at->first.starts_with(start); ++at)
      if (at->first.find('/', start.size()) == std::string::npos) return true;
    return false;
  }
  [[nodiscard]] const History& history() const noexcept { return manifest_.history; }
  /// Returns the manifest. It accepts the files of an interrupted save too.
  [[nodiscard]] const Manifest& manifest() const noexcept { return manifest_; }
  /// Returns the manifest of the last complete save.
  [[nodiscard]] const Manifest& committed() const noexcept { return committed_; }
  /// Returns whether the generated files may differ from those that the digests describe.
  [[nodiscard]] bool is_merged_or_edited() const {
    return merge_ || committed_.is_merged() || has_foreign_files();
  }
  /// Returns nothing unless this save follows a conflict in the manifest.
  [[nodiscard]] const std::optional<MergeRecord>& merge() const noexcept { return merge_; }
  /// Returns whether an interrupted save left no journal, as those of 0.2 and 0.3 did. The manifest
  /// then has the moves of that save, and the files are of no single version.
  [[nodiscard]] bool is_mixed() const noexcept { return manifest_.is_pending && former_.empty(); }

  /// Returns whether the last save stopped between its commit and its end. A journal from before
  /// any change has the current manifest.
  [[nodiscard]] bool has_lost_report() const {
    if (manifest_.is_pending) return false;
    const std::optional<FileText>& journal = text(std::string(journal_file));
    return journal && has_manifest() && !journal->str().contains(manifest_text());
  }

  /// Returns the generated files.
  /// @param next Supplies those that are missing, as in a checkout that ignores them, if it has
  /// the same bytes.
  [[nodiscard]] FileContents files(const FileContents& next = {}) const {
    FileContents out;
    for (const auto& [path, fingerprints] : manifest_.files) {
      if (std::optional<FileText> found = committed_text(path)) {
        committed_.restore_generated(path, *found);
        // A conflict is no version that anyone has applied; see `sides_of_merge`.
        if (!FileName(path).is_configuration() || committed_.accepts(path, found->digest())) {
          out[path].text = *found;
        } else if (!has_conflict(found->str())) {
          out[path].text = without_repeated_blocks(path, found->str());
        } else if (next.contains(path)) {
          out[path].text = next.at(path).text;
        }
      } else if (is_written_again(path, next)) {
        out[path].text = next.at(path).text;
      }
    }
    return out;
  }

  /// Says which block counts if a file has one name twice.
  enum class Copy : bool { first, last };

  /// Returns each version of the generated files that have a merge conflict, or a block twice.
  [[nodiscard]] std::vector<FileContents> sides_of_merge() const {
    std::vector<FileContents> sides(4);
    for (const auto& [path, fingerprints] : manifest_.files) {
      const std::optional<FileText>& found = committed_text(path);
      if (!found || FileName(path).suffixes == nullptr || committed_.accepts(path, found->digest()))
        continue;
      auto next = sides.begin();
      for (const char side : {'<', '='}) {
        for (const Copy copy : {Copy::first, Copy::last}) {
          FileContents& files = *next++;
          if (FileText own = side_of(path, found->str(), side, copy); own != *found)
            files[path].text = std::move(own);
        }
      }
    }
    std::vector<FileContents> out;
    for (FileContents& files : sides) {
      const auto is_same = [&](const FileContents& other) {
        return std::ranges::equal(files | std::views::values, other | std::views::values, {},
                                  &FileContent::text, &FileContent::text);
      };
      if (!files.empty() && std::ranges::none_of(out, is_same)) out.push_back(std::move(files));
    }
    return out;
  }

  /// Returns one side of the `conflict` in the file at `path`.
  static FileText side_of(const std::string& path, const std::string& conflict, char side,
                          Copy copy = Copy::first) {
    const std::string lines = side_of_conflict(conflict, side);
    return FileName(path).suffixes == nullptr ? FileText(lines)
                                              : without_repeated_blocks(path, lines, copy);
  }

  /// Returns `root` with the configuration files that the user keeps in its folder.
  [[nodiscard]] FolderContent with_own_files(FolderContent root) const {
    system::for_each_entry(path_of(root.path), [&](std::string_view name) {
      const std::string path = path_in(root.path, name);
      if (!FileName(name).is_configuration() || manifest_.files.contains(path) ||
          root.documents.contains(name))
        return;
      if (const std::optional<FileText>& found = text(path))
        root.files.emplace(name, FileContent{*found});
    });
    return root;
  }

  /// Returns whether an interrupted save may have written something that `next` does not have.
  [[nodiscard]] bool has_other_draft(const FileContents& next) const {
    const auto is_unknown = [&](const auto& file) {
      return !manifest_.accepts(file.first, file.second.text.digest());
    };
    const auto is_other = [&](const auto& entry) {
      const std::string& path = entry.first;
      if (is_moved_file(path) || path.ends_with(source_map_suffix)) return false;
      const auto wanted = next.find(path);
      if (is_mixed())
        return wanted != next.end() && !entry.second.empty() &&
               entry.second.back() != wanted->second.text.digest();
      const std::optional<FileText>& now = text(path);
      return former_.contains(path) && now != former_.at(path) &&
             (wanted == next.end() ? now.has_value() : now != wanted->second.text);
    };
    return manifest_.is_pending && (std::ranges::any_of(manifest_.files, is_other) ||
                                    (is_mixed() && std::ranges::any_of(next, is_unknown)));
  }

  /// Returns the files of the project that are the source of a `copy`. No save touches them.
  [[nodiscard]] const std::set<std::string>& spared() const noexcept { return spared_; }

  /// Returns the files that this save takes out of the manifest, and keeps.
  [[nodiscard]] const std::vector<std::string>& handed_back() const noexcept {
    return handed_back_;
  }

  /// Returns a generated file that is the source of a copy, if any.
  [[nodiscard]] const std::string& copied_output() const noexcept { return copied_output_; }

  /// Puts the files that are about to change into the journal.
  void write_journal(std::vector<std::string> paths) const {
    if (is_mixed()) return;
    paths.emplace_back(manifest_file);
    auto former = former_;
    for (const std::string& path : paths) former.try_emplace(path, text(path));
    std::string out;
    for (const auto& [path, found] : former) {
      out += joined({path, "\n", found ? std::to_string(found->str().size()) : "", "\n"});
      if (found) out += found->str();
    }
    replace_file(path_of(journal_file), out, ReplacementFile::Leftovers::removed,
                 {.withheld = 077});
  }

  /// Removes the journal and the record of a merge. Returns false and sets `errno` if that fails.
  [[nodiscard]] bool remove_journal() const {
    remove_leftovers_of(path_of(""), journal_file);
    return std::ranges::all_of(std::array{merge_file, journal_file}, [&](std::string_view name) {
      return !has(name) || system::remove_file(path_of(name));
    });
  }

 private:
  /// Returns whether `next` has a file as the last save wrote it, apart from a layout that was
  /// kept. Deleting such a file hides no change.
  [[nodiscard]] bool is_written_again(const std::string& path, const FileContents& next) const {
    const auto file = next.find(path);
    if (file == next.end()) return false;
    const std::string digest = file->second.text.digest();
    return committed_.accepts(path, digest) || committed_.layout_mark_of(path).ends_with(digest);
  }

  /// If both branches have added a block at different places, Git keeps it twice. Either may
  /// be in a state.
  static FileText without_repeated_blocks(const std::string& path, const std::string& text,
                                          Copy copy = Copy::first) {
    const Loaded file = load(text, {.name = path});
    const auto is_repetition = [](const Diagnostic& one) {
      return one.severity != Severity::error || one.violates(rules::duplicate_declaration);
    };
    if (file || !std::ranges::all_of(file.diagnostics(), is_repetition)) return FileText(text);
    Document once = file.partial();
    std::map<std::string, std::size_t> counts;
    for (const BlockView& block : once.blocks()) ++counts[block.address()];
    std::map<std::string, std::size_t> seen;
    erase_where(once, [&](const BlockView& block) {
      const std::string address = block.address();
      return block.label_count() != 0 &&
             ++seen[address] != (copy == Copy::first ? 1 : counts[address]);
    });
    return FileText(text_in_syntax(once, {.override_file = true}, file_syntax(path)));
  }

  /// Returns a file as it was before any interrupted save.
  [[nodiscard]] const std::optional<FileText>& committed_text(const std::string& path) const {
    const auto former = former_.find(path);
    return former != former_.end() ? former->second : text(path);
  }

  /// An original that the program does not generate yet stays a hand-written file.
  void take_over_originals() {
    for (const auto& file : next_) {
      const auto original = manifest_.history.originals.extract(file.first);
      if (original)
        for (Manifest* each : {&manifest_, &committed_})
          each->files[file.first].push_back(original.mapped());
    }
  }

  /// Continues as if no save had written these files.
  void hand_back(const HandedBack& files) {
    for (const std::string& path : files.paths) {
      if (next_.contains(path) || files.folders.contains(path))
        fail({"cannot hand back ", path, ", because the program still has it; remove it there"});
    }
    for (const auto& [path, fingerprints] : manifest_.files)
      if (files.has(path) && !next_.contains(path) && has(path)) handed_back_.push_back(path);
    for (const std::string& path : handed_back_) {
      for (Manifest* each : {&manifest_, &committed_}) each->files.erase(path);
      const std::string root = folder_of(path);
      if (!files.folders.contains(root) && !has_generated_in(root)) manifest_.history.forget(root);
    }
  }

  /// The record of a merge that was aborted says nothing about the folder.
  void read_merge_record() {
    const std::optional<FileText>& conflict = text(std::string(merge_file));
    const auto is_new = [&](const auto& file) {
      return !manifest_.files.contains(file.first) && has(file.first);
    };
    if (!conflict || (!has_foreign_files() && std::ranges::none_of(next_, is_new))) return;
    for (auto [root, deleted] : merge_.emplace(conflict->str()).deleted)
      manifest_.history.deleted[root].merge(deleted);
  }

  /// A merge may bring a `moved_scopes.tf.json` that only the other branch's manifest lists.
  void adopt_scope_moves() {
    std::set<std::string> folders;
    for (const auto& file : manifest_.files) folders.insert(folder_of(file.first));
    for (const std::string& each : folders)
      if (has(path_in(each, moved_scopes_file)))
        manifest_.files.try_emplace(path_in(each, moved_scopes_file));
  }

  /// Takes the moves that only a folder's `moved.tf.json` has into the history. If a save on
  /// another branch wrote them, the file does not count as edited.
  void adopt_moves(const std::string& root, unsigned version) {
    const std::string path = path_in(root, moved_file);
    std::optional<FileText> found = committed_text(path);
    if (!found || committed_.restore_generated(path, *found)) return;
    MovedFile file(root, found->str(), version);
    if (!file.is_generated() && !manifest_.files.contains(path)) return;
    std::vector<RecordedMove>& moves = manifest_.history.moves;
    std::set<std::string> known;
    for (const RecordedMove& move : moves) known.insert(move.key());
    std::erase_if(file.moves, [&](const RecordedMove& move) { return known.contains(move.key()); });
    moves.insert(moves.end(), file.moves.begin(), file.moves.end());
    if (file.is_generated() && (!file.moves.empty() || has_conflict(found->str())))
      manifest_.files[path].push_back(found->digest());
  }

  /// Goes back to the history in the journal, if there is one.
  void undo_interrupted_save() {
    if (const auto& journal = text(std::string(journal_file))) read_journal(journal->str());
    if (is_mixed()) return;
    if (const std::optional<FileText>& last = former_[std::string(manifest_file)])
      committed_ = Manifest::parse(last->str(), path_of(journal_file));
    manifest_.history = committed_.history;
  }

  /// Finds the `spared` files, and takes the sources of copies out of the manifest.
  void spare_sources(const FileContents& next) {
    std::set<std::string> sources;
    for (const auto& [path, content] : next)
      if (!content.source.empty()) sources.insert(content.source);
    if (sources.empty()) return;
    const auto real = [&](const std::string& path) -> std::string {
      return PathText(real_path(filesystem_path(path_of(path))));
    };
    for (const auto& [path, content] : next) {
      const auto found = sources.contains(real(path)) ? text(path) : std::nullopt;
      if (found && found != content.text) {
        fail({"cannot save the project in ", folder(), ": it would change ", path,
              ", which is the source of a copy; edit that file by hand, or copy it from outside "
              "the directory"});
      }
      if (found && (content.source == real(path) || !manifest_.files.contains(path))) {
        spared_.insert(path);
      } else if (found) {
        copied_output_ = path;
      }
    }
    std::erase_if(manifest_.files, [&](const auto& file) {
      return (spared_.contains(file.first) || !next.contains(file.first)) &&
             sources.contains(real(file.first));
    });
  }

  void read_journal(std::string_view rest) {
    const auto require = [&](bool holds) {
      if (!holds)
        fail({"cannot read ", path_of(journal_file),
              ", which an interrupted save left; restore the directory from version control"});
    };
    const auto take = [&](std::size_t size, std::size_t skipped) {
      require(size <= rest.size());
      std::string part(rest.substr(0, size));
      rest.remove_prefix(size + skipped);
      return part;
    };
    while (!rest.empty()) {
      const std::string path = take(rest.find('\n'), 1);
      const std::string digits = take(rest.find('\n'), 1);
      const char* const end = digits.data() + digits.size();
      std::size_t size = std::string::npos;
      require(is_project_path(path) && std::from_chars(digits.data(), end, size).ptr == end);
      former_[path] = digits.empty() ? std::nullopt : std::optional(FileText(take(size, 0)));
    }
    require(former_.contains(std::string(manifest_file)));
  }

  std::shared_ptr<FolderReader> reader_;
  FileContents next_;
  mutable std::optional<bool> has_foreign_files_{};
  Manifest manifest_;
  Manifest committed_{};
  std::optional<MergeRecord> merge_{};
  std::map<std::string, std::optional<FileText>> former_{};
  std::set<std::string> spared_{};
  std::vector<std::string> handed_back_{};
  std::string copied_output_{};
};

}  // namespace tfpp::detail
