// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/load/places/built_lines.hpp>
#include <tfpp/impl/tools/projects/assembly.hpp>
#include <tfpp/impl/tools/projects/folder_access.hpp>
#include <tfpp/impl/tools/projects/folder_mirror.hpp>
#include <tfpp/impl/tools/projects/installed_modules.hpp>
#include <tfpp/impl/tools/projects/save/layout_edit.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/temporary_directory.hpp>

#include <map>
#include <optional>
#include <string>
#include <utility>

namespace tfpp::detail {

/// A project in a temporary directory, where modules and files are found as Terraform finds them.
class Staging {
 public:
  /// @param assembly Must outlive this object.
  Staging(const Assembly& assembly, const WriteOptions& options)
      : assembly_(assembly), files_(assembly.render(options)), target_(options.target) {
    keep_layouts(options);
    if (assembly.hand_written() != nullptr)
      mirror_.emplace(directory_.path(), *assembly.hand_written(), files_);
    prefix_ = PathText(((mirror_ ? mirror_->top() : directory_.path()) / "").lexically_normal());
    for (const auto& [path, content] : files_) write_project_file(prefix_ + path, content);
  }

  [[nodiscard]] const FileContents& files() const noexcept { return files_; }
  [[nodiscard]] const TemporaryDirectory& directory() const noexcept { return directory_; }

  [[nodiscard]] SavedRoot saved_root(const std::string& path) const {
    return {path, saved_directory_of(assembly_.saved_in(), path), mirror_.has_value()};
  }

  /// Returns the directory of a folder, which then has the local modules that it calls.
  [[nodiscard]] std::string prepare(const std::string& path) {
    if (mirror_)
      for (const std::string& folder : assembly_.with_called({path}))
        if (folder == path || mirror_->has_folder(folder)) mirror_->open(folder);
    std::string directory = path == "." ? prefix_ : prefix_ + path;
    make_parent_directories(directory + "/.");
    return directory;
  }

  [[nodiscard]] LoadedDirectory load_folder(const std::string& path) {
    const std::string directory = prepare(path);
    lend_installed_modules(saved_root(path), prefix_);
    return load_directory(directory, {.target = target_});
  }

  /// Returns the path in the project of a directory that was loaded here.
  [[nodiscard]] std::string path_of(const LoadedDirectory& directory) const {
    std::string path = directory.path() + '/';
    shorten(path);
    return called_folder(".", "./" + path);
  }

  /// Returns the path in the project of a file that was loaded here, and its document, or null.
  [[nodiscard]] std::pair<std::string, const Document*> original_of(std::string path) const {
    shorten(path);
    const auto built = assembly_.documents().find(path);
    return {std::move(path), built == assembly_.documents().end() ? nullptr : &built->second};
  }

  /// Makes paths relative to the project, and adds the C++ lines.
  [[nodiscard]] Diagnostics located(const Diagnostics& diagnostics) {
    Diagnostics out;
    for (Diagnostic diagnostic : diagnostics.with_notes()) {
      if (diagnostic.violates(rules::unreadable_module) && !mirror_)
        diagnostic.detail +=
            " To use a hand-written module where it is, call Project::laid_over. For the right "
            "source in every root, pass a typed call to root.call(typed, module).";
      for (std::string* text : {&diagnostic.range.file, &diagnostic.detail, &diagnostic.summary})
        shorten(*text);
      // Such a spelling belongs to the layout, which the program cannot change.
      if (diagnostic.violates(rules::interpolation_only, rules::quoted_reference) &&
          has_kept_layout(diagnostic.range.file))
        continue;
      if (diagnostic.related) shorten(diagnostic.related->file);
      if (const Lines* lines = lines_of(diagnostic.range.file)) lines->lines.add_to(diagnostic);
      out.add(std::move(diagnostic));
    }
    return out;
  }

 private:
  struct Lines {
    Lines(const Document& built, Document text) : loaded(std::move(text)), lines(built, loaded) {}
    Document loaded;
    BuiltLines lines;
  };

  [[nodiscard]] bool has_kept_layout(const std::string& path) const {
    return assembly_.hand_written() != nullptr && assembly_.hand_written()->has_kept_layout(path) &&
           assembly_.documents().contains(path);
  }

  /// Gives the files the lines that they will have after a save, because messages name those.
  void keep_layouts(const WriteOptions& options) {
    for (const auto& [path, document] : assembly_.documents()) {
      if (!has_kept_layout(path)) continue;
      const std::optional<FileText>& saved = assembly_.hand_written()->reader().text(path);
      FileText& text = files_.at(path).text;
      if (!saved || *saved == text) continue;
      if (const auto edited = LayoutEdit(path, options).run(*saved, document, text))
        text = edited->text;
    }
  }

  /// In a mirror, a path may also lead out of the project.
  void shorten(std::string& text) const {
    const std::size_t top = PathText((directory_.path() / "").lexically_normal()).size();
    std::string way;
    for (std::string start = prefix_; start.size() >= top; way += "../") {
      for (std::size_t at = 0; (at = text.find(start, at)) != std::string::npos;)
        text.replace(at, start.size(), way);
      start.resize(start.rfind('/', start.size() - 2) + 1);
    }
  }

  const Lines* lines_of(const std::string& path) {
    const auto built = assembly_.documents().find(path);
    if (built == assembly_.documents().end()) return nullptr;
    if (!lines_.contains(path))
      lines_.try_emplace(
          path, built->second,
          load(files_.at(path).text.str(), {.name = path, .target = target_}).partial());
    return &lines_.at(path);
  }

  const Assembly& assembly_;
  FileContents files_;
  std::optional<Target> target_;
  TemporaryDirectory directory_{};
  std::optional<FolderMirror> mirror_{};
  /// The place of the project's folder, with a final `/`.
  std::string prefix_{};
  std::map<std::string, Lines> lines_{};
};

}  // namespace tfpp::detail
