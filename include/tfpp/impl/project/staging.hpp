// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/files/places/built_lines.hpp>
#include <tfpp/impl/project/assembly.hpp>
#include <tfpp/impl/project/folder_access.hpp>
#include <tfpp/impl/project/installed_modules.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/temporary_directory.hpp>

#include <filesystem>
#include <map>
#include <memory>
#include <string>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// A project in a temporary directory, where modules and files are found as Terraform finds them.
class Staging {
 public:
  /// @param assembly Must outlive this object.
  Staging(const Assembly& assembly, const WriteOptions& options, InstalledModules installed = {})
      : assembly_(assembly),
        files_(assembly.render(options)),
        target_(options.target),
        installed_(std::move(installed)) {
    for (const auto& [path, content] : files_) write_project_file(prefix_ + path, content);
  }

  [[nodiscard]] const FileContents& files() const noexcept { return files_; }

  [[nodiscard]] LoadedDirectory load_folder(const std::string& path) const {
    const std::string directory = path == "." ? prefix_ : prefix_ + path;
    make_parent_directories(directory + "/.");
    installed_.lend(path, prefix_);
    return load_directory(directory, {.target = target_});
  }

  /// Makes paths relative to the project, and adds the C++ lines.
  /// @param root The folder that was checked or planned.
  [[nodiscard]] Diagnostics located(const Diagnostics& diagnostics, const std::string& root) {
    Diagnostics out;
    for (Diagnostic diagnostic : diagnostics.with_notes()) {
      installed_.advise(diagnostic, root);
      if (diagnostic.violates(rules::unreadable_module))
        diagnostic.detail +=
            " To use a hand-written module where it is, add LocalModule(PATH).copy(\".\", "
            "FOLDER/PATH) to the project; saving in FOLDER leaves it alone. For the right source "
            "in every root, pass a typed call to root.call(typed, module).";
      for (std::string* text : {&diagnostic.range.file, &diagnostic.detail, &diagnostic.summary})
        shorten(*text);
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

  void shorten(std::string& text) const {
    for (std::size_t at = 0; (at = text.find(prefix_, at)) != std::string::npos;)
      text.erase(at, prefix_.size());
  }

  const Lines* lines_of(const std::string& path) {
    const auto built = assembly_.documents().find(path);
    if (built == assembly_.documents().end()) return nullptr;
    std::unique_ptr<Lines>& lines = lines_[path];
    if (lines == nullptr)
      lines = std::make_unique<Lines>(
          built->second, *load(files_.at(path).text, {.name = path, .target = target_}));
    return lines.get();
  }

  const Assembly& assembly_;
  FileContents files_;
  std::optional<Target> target_;
  InstalledModules installed_;
  TemporaryDirectory directory_{};
  std::string prefix_ = PathText(directory_.path().lexically_normal()) + '/';
  std::map<std::string, std::unique_ptr<Lines>> lines_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
