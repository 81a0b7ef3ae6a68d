// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/load_directory.hpp>
#include <tfpp/schema.hpp>

#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

/// Finds what a module needs besides its own configuration files.
namespace tfpp_command {

/// A local module, a file or a folder that a configuration names.
struct NeededPath {
  /// Starts as the module's path does. For a partly computed path, this is its known folder.
  std::filesystem::path path;
  bool is_module = false;
  /// Where the configuration first names it, as `file:line`.
  std::string place;
  /// The rest of a partly computed path, with `*` for each unknown part. Empty for a known path.
  std::string pattern{};
  /// Whether Terraform writes the file. Only `paths_in_use` sets this.
  bool is_written = false;
  /// Whether it is in the folder of the called module that names it.
  bool is_in_called_module = false;
  /// Whether `fileset` lists it, so that a file counts by being there.
  bool is_listed = false;

  /// Returns whether the path may be anything, as in `file(var.path)`.
  [[nodiscard]] bool is_unknown(const std::string& directory) const;
  /// Returns text such as `module ../network (main.tf:3)` or `motd.tftpl (main.tf:9)`.
  [[nodiscard]] std::string description(const std::string& directory) const;
};

/// Returns `path` as seen from `directory`.
[[nodiscard]] std::filesystem::path path_from(const std::string& directory,
                                              const std::filesystem::path& path);

/// Returns the files that the `path` and `pattern` of a `NeededPath` stand for, relative to `path`.
/// If that is a file, its name is empty.
[[nodiscard]] std::set<std::string> files_at(const std::filesystem::path& path,
                                             const std::string& pattern);

/// Like `TreePaths::of` without the modules below, for the files of a deployment. It also lists the
/// paths that follow from the defaults of variables and from the automatic variable files, and says
/// which paths are written.
[[nodiscard]] std::vector<NeededPath> paths_in_use(const tfpp::LoadedDirectory& module,
                                                   const std::string& root);

/// Finds the paths that root modules need, and loads each module that they call only once.
class TreePaths {
 public:
  /// @param schemas They tell which arguments are secret, and may be null.
  explicit TreePaths(const tfpp::Schemas* schemas) noexcept : schemas_(schemas) {}

  [[nodiscard]] const tfpp::Schemas* schemas() const noexcept { return schemas_; }

  /// Returns the local modules that `root` calls and the files and folders that it names, each
  /// once. A module, or a file that a function reads, is listed even if it is missing, but as
  /// wholly computed if its path may be a secret. A path in any other text may be something that
  /// Terraform writes, so it is listed only if it exists. Absolute paths and states are not listed.
  /// Linear. Adds the same for the local modules below it.
  [[nodiscard]] std::vector<NeededPath> of(const tfpp::LoadedDirectory& root);

  /// Likewise, for the single file that was loaded from `path`.
  [[nodiscard]] std::vector<NeededPath> of_file(const std::string& path,
                                                const tfpp::Document& document);

 private:
  struct Called {
    std::vector<NeededPath> paths{};
    /// It is kept only if its paths depend on the root.
    std::optional<tfpp::LoadedDirectory> module{};
  };

  const std::vector<NeededPath>& of_called(const std::string& path, const std::string& root);

  const tfpp::Schemas* schemas_;
  std::map<std::string, Called> called_{};
};

/// Returns the directory of a file, which is `.` for a bare name or for standard input.
[[nodiscard]] std::string folder_of_file(const std::string& path);

}  // namespace tfpp_command
