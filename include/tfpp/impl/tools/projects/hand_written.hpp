// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/held_files.hpp>
#include <tfpp/impl/tools/projects/folder_reader.hpp>
#include <tfpp/impl/tools/projects/save/manifest.hpp>

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// The files that `Project::hand_back` keeps.
struct HandedBack {
  std::set<std::string> paths{};
  /// The roots and modules of the program. They stay generated inside a folder among `paths`.
  std::set<std::string> folders{};

  [[nodiscard]] bool has(std::string path) const {
    while (path != "." && !paths.contains(path) && !folders.contains(path)) path = folder_of(path);
    return paths.contains(path);
  }
};

/// The files of a project's folder that a save leaves alone; see `Project::laid_over`.
class HandWrittenFiles {
 public:
  /// @throws Error if the manifest is damaged.
  explicit HandWrittenFiles(std::shared_ptr<FolderReader> reader,
                            const HandedBack& handed_back = {})
      : reader_(std::move(reader)) {
    const std::optional<FileText>& text = reader_->text(std::string(manifest_file));
    if (!text) return;
    // The save says what to do about a conflict, and then starts from our side.
    if (has_conflict(text->str())) {
      generated_ = Manifest::files_in_conflict(text->str());
    } else {
      manifest_ = Manifest::parse(text->str(), reader_->path_of(manifest_file));
      for (const auto& file : manifest_.files) {
        generated_.insert(file.first);
        if (!manifest_.layout_mark_of(file.first).empty()) with_kept_layout_.insert(file.first);
      }
      for (const auto& file : manifest_.history.originals) with_kept_layout_.insert(file.first);
    }
    std::erase_if(generated_, [&](const std::string& path) { return handed_back.has(path); });
  }

  [[nodiscard]] FolderReader& reader() const noexcept { return *reader_; }
  /// It is empty if the folder has none, or if it has a merge conflict.
  [[nodiscard]] const Manifest& manifest() const noexcept { return manifest_; }
  /// Returns the files that the last save wrote.
  [[nodiscard]] const std::set<std::string>& generated() const noexcept { return generated_; }

  /// Returns whether the last save kept the layout of a file, or it has just been converted.
  [[nodiscard]] bool has_kept_layout(const std::string& path) const {
    return with_kept_layout_.contains(path);
  }

  /// Returns whether a save wrote a file. A merge may bring moves that the manifest does not list.
  [[nodiscard]] bool is_generated(const std::string& path) const {
    if (generated_.contains(path)) return true;
    const std::string_view name = std::string_view(path).substr(path.rfind('/') + 1);
    if (name != moved_file) return name == moved_scopes_file;
    const std::optional<FileText>& text = reader_->text(path);
    return text && MovedFile(".", text->str(), 0).is_generated();
  }

  /// Returns the configuration files and the automatic variable files of a folder, by name. One
  /// that cannot be read has a text that does not load.
  [[nodiscard]] FileContents in(const std::string& folder) const {
    FileContents out;
    system::for_each_entry(reader_->path_of(folder), [&](std::string_view name) {
      const FileName file(name);
      const std::string path = path_in(folder, name);
      if (name.starts_with('.') || !(file.is_configuration() || file.is_automatic())) return;
      try {
        if (!is_generated(path) && reader_->text(path))
          out[std::string(name)].text = *reader_->text(path);
      } catch (const Error&) {
        out[std::string(name)].text = FileText("(this file cannot be read)");
      }
    });
    return out;
  }

 private:
  std::shared_ptr<FolderReader> reader_;
  Manifest manifest_{};
  std::set<std::string> generated_{};
  std::set<std::string> with_kept_layout_{};
};

}  // namespace tfpp::detail
