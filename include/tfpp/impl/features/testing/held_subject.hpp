// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/memo.hpp>
#include <tfpp/impl/features/check/held_files.hpp>

#include <map>
#include <set>
#include <string>
#include <vector>

namespace tfpp::detail {

/// The modules of a project, root or local module. They are combined in memory, so that their
/// blocks keep their C++ lines.
class HeldSubject {
 public:
  /// A directory, as Terraform would read it.
  struct Folder {
    LoadedDirectory directory;
    /// Why some of its blocks may be missing, or an empty string.
    std::string problem{};
  };

  /// held_reader.hpp defines this, so that a test of documents need not compile it.
  explicit HeldSubject(FunctionRef<void(HeldFiles&)> present);
  HeldSubject(const HeldSubject&) = delete;
  HeldSubject& operator=(const HeldSubject&) = delete;
  ~HeldSubject() = default;

  [[nodiscard]] const HeldFiles& files() const noexcept { return files_; }
  /// Returns why no predicate about blocks can tell, or an empty string.
  [[nodiscard]] const std::string& problem() const noexcept { return problem_; }
  /// Returns the folders under test and those that they call.
  [[nodiscard]] const std::vector<const Folder*>& reached() const noexcept { return reached_; }
  /// Returns the blocks of all these folders. Their addresses may repeat.
  [[nodiscard]] const Document& blocks() const noexcept { return blocks_; }

  /// Returns the schemas that one of its documents was loaded or conformed with, or null.
  [[nodiscard]] const Schemas* schemas() const noexcept { return files_.schemas; }
  /// Returns a line that names the modules which are not among `reached()`, if there are any.
  [[nodiscard]] const std::string& uncalled_modules() const noexcept { return uncalled_; }
  /// Returns the room for the trees of its modules.
  [[nodiscard]] const Memo& memo() const noexcept { return memo_; }

  /// Returns one of `reached()`, or null.
  [[nodiscard]] const Folder* find(const std::string& path) const {
    const auto found = folders_.find(path);
    return found == folders_.end() ? nullptr : &found->second;
  }

  /// Returns whether `path` is a configuration file of one of `reached()`.
  [[nodiscard]] bool is_read(const std::string& path) const {
    const std::string folder = folder_of(path);
    return folders_.contains(folder) && names_.at(folder).contains(path);
  }

  /// Returns ` in prod` for that folder, for a message.
  static std::string in_folder(const LoadedDirectory& directory) {
    return directory.path() == "." ? std::string() : joined({" in ", directory.path()});
  }

 private:
  void note_file(const std::string& path);
  void follow_calls(const LoadedDirectory& directory);
  void reach(const std::string& path);
  [[nodiscard]] std::vector<LoadedFile> values_in(const std::string& folder) const;
  std::string add_file(Document& module, const std::string& path,
                       const std::set<std::string>& others) const;
  static std::string combine(Document& module, const std::string& path, const Document& file);

  HeldFiles files_{};
  /// The paths of the configuration files in each directory.
  std::map<std::string, std::set<std::string>> names_{};
  std::map<std::string, std::set<std::string>> value_names_{};
  std::map<std::string, Folder> folders_{};
  std::vector<const Folder*> reached_{};
  Document blocks_{};
  std::string problem_{};
  std::string uncalled_{};
  Memo memo_{};
};

}  // namespace tfpp::detail
