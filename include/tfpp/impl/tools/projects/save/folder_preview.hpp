// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/features/check/held_files.hpp>
#include <tfpp/impl/language/grammar/module_sources.hpp>
#include <tfpp/impl/tools/projects/save/saved_folder.hpp>
#include <tfpp/temporary_directory.hpp>

#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <ios>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>

namespace tfpp::detail {

/// What all versions of a folder have in common during one save.
struct PreviewContext {
  const SavedFolder& saved;
  std::optional<Target> target{};
  /// The folders in which a search from the top of the project finds nothing.
  std::set<std::string> hidden{};
  /// The folders whose files no other root shares, even in a version that generates nothing there.
  std::set<std::string> joined{};
  /// For each file that is kept by hand: its first copy, or an empty path if it gets none.
  std::map<std::filesystem::path, std::filesystem::path> copies{};
  std::shared_ptr<FileIndex> index = std::make_shared<FileIndex>();
};

/// One version of the project's folder, in a temporary directory. It gets the files that users keep
/// next to the generated ones only as they are needed, so that nothing else decides a digest.
class FolderPreview {
 public:
  /// @param context Must outlive this object.
  FolderPreview(PreviewContext& context, const FileContents& generated)
      : context_(context),
        saved_(context.saved),
        folder_(std::filesystem::absolute(filesystem_path(saved_.path_of(""))).lexically_normal()) {
    for (const auto& [path, content] : generated) {
      write(folder_ / filesystem_path(path), content.text.str());
      if (FileName(path).is_configuration()) folders_.insert(folder_of(path));
    }
    for (const auto& file : generated) note_if_shared(file.first);
  }

  /// Returns the path of the copy.
  [[nodiscard]] std::string top() const { return PathText(copy_of(folder_)); }
  /// Returns the folders that have generated configuration files.
  [[nodiscard]] const std::set<std::string>& folders() const noexcept { return folders_; }

  const LoadedDirectory& load(const std::string& folder) {
    const LoadedDirectory*& known = by_name_[folder];
    if (known == nullptr) known = &load_real(below(folder_, folder));
    return *known;
  }
  /// Adds files, or replaces hand-written ones. All that was loaded is invalid afterwards.
  void amend(const FileContents& amendments) {
    for (const auto& [path, content] : amendments) {
      // The copy may be a link that another version shares.
      std::error_code error;
      std::filesystem::remove(copy_of(folder_ / filesystem_path(path)), error);
      write(folder_ / filesystem_path(path), content.text.str());
    }
    loaded_.clear();
    by_name_.clear();
    called_.clear();
  }

  /// Makes a folder exist, even if it has no files.
  void create(const std::string& folder) const {
    make_parent_directories(PathText(copy_of(below(folder_, folder)) / "."));
  }
  /// Returns whether a folder that has been loaded calls this one.
  [[nodiscard]] bool is_called(const std::string& folder) const {
    return called_.contains(below(folder_, folder));
  }

  /// Copies a file that `root` reads, or the entries of a directory that it lists.
  void fetch(const std::string& root, std::string_view path) {
    if (filesystem_path(path).has_root_path()) return;
    const std::filesystem::path real = below(below(folder_, root), path).parent_path();
    if (!fetched_.insert(real).second) return;
    copy(real);
    system::for_each_entry(PathText(real),
                           [&](std::string_view name) { copy(real / filesystem_path(name)); });
  }

  /// Copies the files at any depth below a folder whose names match a pattern.
  void fetch_below(const std::string& folder, const std::string& names) {
    const std::filesystem::path real = below(folder_, folder);
    if (!searched_.emplace(real, names).second) return;
    for_each_file_below(PathText(real), [&](const std::string& file) {
      if (matches_glob(names, file) && (real != folder_ || !is_in_any(file, context_.hidden)))
        copy(real / filesystem_path(file));
    });
  }

  /// Returns the fetched files that are in no folder with generated configuration files.
  [[nodiscard]] const std::set<std::string>& shared_files() const noexcept { return shared_; }

  /// Names the user's files in place of their copies.
  [[nodiscard]] Diagnostics located(const Diagnostics& diagnostics) const {
    Diagnostics out;
    for (Diagnostic diagnostic : diagnostics) {
      for (std::string* text : {&diagnostic.range.file, &diagnostic.detail}) rename_in(*text);
      if (diagnostic.related) rename_in(diagnostic.related->file);
      out.add(std::move(diagnostic));
    }
    return out;
  }

 private:
  /// Links can give a folder any number of paths. A module beyond this is reported as not read.
  static constexpr std::size_t most_folders = 100'000;

  static std::filesystem::path below(const std::filesystem::path& start, std::string_view way) {
    return (start / filesystem_path(way) / "").lexically_normal();
  }

  /// The copy has the whole absolute path, so that `../` in a module source stays inside it.
  [[nodiscard]] std::filesystem::path copy_of(const std::filesystem::path& real) const {
    return directory_.path() / real.relative_path();
  }

  void rename_in(std::string& text) const {
    const std::string from = top();
    for (std::size_t at = 0; (at = text.find(from, at)) != std::string::npos; ++at)
      text.replace(at, from.size(), saved_.path_of(""));
  }

  const LoadedDirectory& load_real(const std::filesystem::path& real) {
    if (const auto known = loaded_.find(real); known != loaded_.end()) return known->second;
    copy(real);
    system::for_each_entry(PathText(real), [&](std::string_view name) {
      if (FileName(name).is_configuration() || file_kind(name) == FileKind::variables)
        copy(real / filesystem_path(name));
    });
    const LoadedDirectory& loaded =
        loaded_.emplace(real, load_directory(copy_of(real), {.target = context_.target}))
            .first->second;
    for (const BlockView& call : loaded.partial().blocks(grammar::module_block.name)) {
      const std::string_view source = text_in(call.argument("source"));
      if (is_local_source(source) && loaded_.size() < most_folders)
        load_real(*called_.insert(below(real, local_source_path(source))).first);
    }
    return loaded;
  }

  void note_if_shared(const std::string& path) {
    if (!is_in_any(path, folders_) && !is_in_any(path, context_.joined)) shared_.insert(path);
  }

  /// Recognizes the output of `plan -out` and of `show -json`.
  static bool is_saved_plan(std::string_view text) {
    return text.starts_with(R"({"format_version":)") ||
           (text.starts_with("PK") && text.substr(0, 64).contains("tfplan"));
  }

  /// Copies a file that saves leave alone, or creates a directory.
  void copy(const std::filesystem::path& real) {
    std::error_code error;
    if (std::filesystem::exists(copy_of(real), error) ||
        saved_.manifest().files.contains(PathText(real.lexically_relative(folder_))))
      return;
    if (std::filesystem::is_directory(real, error))
      make_parent_directories(PathText(copy_of(real) / "."));
    if (!std::filesystem::is_regular_file(real, error)) return;
    // A link to a generated file shows this version of it.
    const std::filesystem::path target = real_path(real).lexically_relative(real_folder_);
    if (saved_.manifest().files.contains(PathText(target))) {
      if (!std::filesystem::exists(copy_of(folder_ / target), error)) return;
      share(copy_of(folder_ / target), real);
    } else if (FileName(PathText(real.filename())).is_configuration()) {
      // Another version may have amended its copy.
      write(real,
            saved_.text(PathText(real.lexically_relative(folder_))).value_or(FileText()).str());
    } else if (const auto [first, is_new] = context_.copies.try_emplace(real); is_new) {
      if (!copy_original(real)) return;
      first->second = copy_of(real);
    } else {
      if (first->second.empty()) return;
      share(first->second, real);
    }
    note_if_shared(PathText(real.lexically_relative(folder_)));
  }

  /// Returns false for a file that no configuration reads.
  bool copy_original(const std::filesystem::path& real) {
    constexpr std::uintmax_t largest_copy = 1U << 20U;
    const std::string path = PathText(real.lexically_relative(folder_));
    std::error_code error;
    const bool is_large = std::filesystem::file_size(real, error) > largest_copy;
    int failure = 0;
    const std::string text = saved_.reader().has_read(path)
                                 ? saved_.text(path).value_or(FileText()).str()
                             : is_large ? read_start(PathText(real), failure)
                                        : read_file(PathText(real), failure);
    // Someone else's private file, such as a state, is no reason to stop.
    if (failure != 0 && failure != EACCES) fail_file("read", PathText(real), failure);
    if (failure != 0 || is_saved_plan(text)) return false;
    is_large ? share(real, real) : write(real, text);
    return true;
  }

  /// Gives the copy of `real` the bytes of the file `source`, if possible without copying them.
  void share(const std::filesystem::path& source, const std::filesystem::path& real) const {
    namespace fs = std::filesystem;
    std::error_code error;
    fs::create_directories(copy_of(real).parent_path(), error);
    // A hard link to the original would change its time stamp.
    source == real ? fs::create_symlink(source, copy_of(real), error)
                   : fs::create_hard_link(source, copy_of(real), error);
    if (error) fs::copy_file(source, copy_of(real), error);
    note_copy(real, error.value());
  }

  void write(const std::filesystem::path& real, const std::string& text) const {
    std::error_code error;
    std::filesystem::create_directories(copy_of(real).parent_path(), error);
    const bool is_written =
        static_cast<bool>(std::ofstream(copy_of(real), std::ios::binary) << text << std::flush);
    note_copy(real, is_written ? 0 : errno == 0 ? EIO : errno);
  }

  void note_copy(const std::filesystem::path& real, int error) const {
    if (error != 0)
      fail_file("make a temporary copy of", PathText(real), error, "; make room, or set TMPDIR");
    context_.index->add(PathText(copy_of(real)));
  }

  PreviewContext& context_;
  const SavedFolder& saved_;
  std::filesystem::path folder_;
  std::filesystem::path real_folder_ = real_path(folder_);
  TemporaryDirectory directory_{};
  std::set<std::string> folders_{};
  std::map<std::filesystem::path, LoadedDirectory> loaded_{};
  std::map<std::string, const LoadedDirectory*> by_name_{};
  std::set<std::filesystem::path> called_{};
  std::set<std::filesystem::path> fetched_{};
  std::set<std::pair<std::filesystem::path, std::string>> searched_{};
  std::set<std::string> shared_{};
};

}  // namespace tfpp::detail
