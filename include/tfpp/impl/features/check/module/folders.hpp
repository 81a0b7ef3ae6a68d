// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/install_advice.hpp>
#include <tfpp/impl/features/check/module/manifest.hpp>
#include <tfpp/impl/features/check/module/module.hpp>
#include <tfpp/impl/features/check/module/providers.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/schema.hpp>

#include <algorithm>
#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns the module formed by the files in `directory`, which must outlive the result.
/// @param has_all_blocks false if a load error may have dropped a block
CheckedModule checked_module(const LoadedDirectory& directory, std::optional<Target> target,
                             bool has_all_blocks = true);

/// How a module is reached from the root module.
struct ModuleOrigin {
  /// What the manifest's keys for its calls start with, such as `a.b.`; absent if it has none.
  std::optional<std::string> prefix{};
  /// The directory of the installed module that it is, or is part of; empty for the user's own.
  std::string package{};
};

/// The loaded directory of a child module.
class ModuleFolder {
 public:
  ModuleFolder(LoadedDirectory directory, std::optional<Target> target, ModuleOrigin origin);
  ModuleFolder(const ModuleFolder&) = delete;
  ModuleFolder& operator=(const ModuleFolder&) = delete;
  ~ModuleFolder() = default;

  [[nodiscard]] const LoadedDirectory& directory() const noexcept { return directory_; }
  /// Returns the diagnostics from loading the files.
  [[nodiscard]] const Diagnostics& diagnostics() const noexcept { return diagnostics_; }
  /// Returns the module, or null if loading reported an error.
  [[nodiscard]] const CheckedModule* module() const noexcept {
    return module_ ? &*module_ : nullptr;
  }
  /// @pre `module() != nullptr`
  [[nodiscard]] const ModuleProviders& providers() const noexcept { return *providers_; }
  /// Returns the variables that have no default.
  [[nodiscard]] const std::vector<BlockView>& required() const noexcept { return required_; }
  [[nodiscard]] const ModuleOrigin& origin() const noexcept { return origin_; }
  /// Returns whether `init` has downloaded the files, so that the user cannot change them.
  [[nodiscard]] bool is_installed() const noexcept { return !origin_.package.empty(); }

 private:
  LoadedDirectory directory_;
  ModuleOrigin origin_;
  Diagnostics diagnostics_{};
  std::optional<CheckedModule> module_{};
  std::optional<ModuleProviders> providers_{};
  std::vector<BlockView> required_{};
};

/// Returns whether the target computes a source instead of reading it as it is written.
inline bool is_computed_source(const CheckedModule& module, const ValueReader& source) {
  return may_refer_to_anything(source) && module.evaluates(grammar::Reading::module_address);
}

/// The values of a computed source. Each caller of its module may give it another.
struct ComputedSource {
  std::set<std::string> texts{};
  /// Whether it is unknown for some caller.
  bool has_unknown = false;
  /// Whether it may depend on a variable of the root module, which the command line can change.
  bool may_differ = false;
  /// Whether it may depend on a variable of a called module.
  bool depends_on_caller = false;

  void add(const std::optional<std::string>& text, bool has_read_root_variable);
  /// Returns whether all callers give it the same, known value.
  [[nodiscard]] bool is_unique() const noexcept { return texts.size() == 1 && !has_unknown; }
};

/// Where the source of a call leads.
struct CalledFolder {
  /// Empty if the source leads to no path.
  std::string path{};
  /// Null if there is no such directory.
  const ModuleFolder* folder = nullptr;
  /// For a remote module that is not installed, a clause that says why.
  std::string reason{};
};

/// The directories that `ModuleFolders` has loaded. They keep their addresses when this is moved.
struct LoadedFolders {
  std::deque<ModuleFolder> folders{};
  /// By the path as given, and by identity and origin.
  std::unordered_map<std::string, const ModuleFolder*> paths{};
  std::unordered_map<std::string, const ModuleFolder*> known{};
  std::unordered_map<const CheckedModule*, const ModuleFolder*> modules{};
  /// Where a source leads from a directory, which takes dozens of system calls to find out.
  std::unordered_map<std::string, std::string> sources{};
  /// Set for a root of a project.
  std::optional<SavedRoot> saved_root{};
};

/// Loads and caches the directories of local modules, and of those that `init` has installed.
///
/// A directory is loaded once, however often it is called. The exception is a module that leads to
/// installed modules: `init` installs these for each of its calls, so each call gets its own copy.
class ModuleFolders {
 public:
  /// Loads with the target and the schemas of `root`, which must outlive this object.
  /// @param loaded what was loaded for the same directory, target and schemas
  explicit ModuleFolders(const CheckedModule& root, LoadedFolders loaded = {})
      : options_{.target = root.target(), .schemas = root.schemas().supplied()},
        root_folder_(root.folder()),
        loaded_(std::move(loaded)) {}
  explicit ModuleFolders(const CheckedModule&& root, LoadedFolders loaded = {}) = delete;

  [[nodiscard]] LoadedFolders take() && { return std::move(loaded_); }
  [[nodiscard]] const std::optional<SavedRoot>& saved_root() const noexcept {
    return loaded_.saved_root;
  }

  /// Resolves `source` relative to the calling module's directory, `from`.
  static std::string path_of(const std::string& from, std::string_view source);
  /// Likewise, but without looking for links on the disk.
  static std::string written_path_of(const std::string& from, std::string_view source);

  /// Returns a key that is equal for all paths to the same directory.
  static std::string identity_of(const std::string& path);

  /// Returns the directory at `path`, or null if it does not exist. Constant time on average once
  /// the directory is loaded.
  const ModuleFolder* find(const std::string& path);

  /// Returns the module that `call` in `parent` refers to, or null. A computed source is
  /// followed only if `ComputedSourceWalk` has found a single value for it.
  const CheckedModule* child_of(const CheckedModule& parent, const BlockView& call);
  /// Returns the module that `call` in `parent` loads if its source is `source`, or null.
  const CheckedModule* module_at(const CheckedModule& parent, const BlockView& call,
                                 std::string_view source);
  /// Like `module_at`, but says more.
  /// @param parent the root module, or one that this object has loaded
  const CalledFolder& locate(const CheckedModule& parent, const BlockView& call,
                             std::string_view source);

  /// The evaluated sources, by calling module and name of the call.
  using ComputedSources = std::map<std::pair<const CheckedModule*, std::string>, ComputedSource>;
  [[nodiscard]] const ComputedSources& computed_sources() const noexcept { return computed_; }
  /// Returns the values of the source of `call`, or null if it has not been evaluated.
  [[nodiscard]] const ComputedSource* computed_source(const CheckedModule& parent,
                                                      const BlockView& call) const;
  /// Returns the entry for the source of `call`, which it creates if needed.
  ComputedSource& note_source(const CheckedModule& parent, const BlockView& call);

  /// Returns the number of directories loaded so far. They are indexed in load order.
  [[nodiscard]] std::size_t size() const noexcept { return loaded_.folders.size(); }
  [[nodiscard]] const ModuleFolder& operator[](std::size_t i) const noexcept {
    return loaded_.folders[i];
  }

 private:
  CalledFolder follow(const CheckedModule& parent, const BlockView& call, std::string_view source);
  const ModuleFolder* load(const std::string& path, ModuleOrigin origin);

  LoadOptions options_;
  std::string root_folder_;
  /// Read when the first call is followed.
  std::optional<ModuleManifest> manifest_{};
  LoadedFolders loaded_;
  /// By calling module, and by name and source of the call.
  std::map<std::pair<const CheckedModule*, std::string>, CalledFolder> calls_{};
  ComputedSources computed_{};
};

/// Turns the root module's load errors into warnings in the parts that Terraform never reads.
Diagnostics downgrade_unread(const CheckedModule& root, const Diagnostics& loaded);

/// Returns the path in a project to which a local `source` leads from the folder `from`.
inline std::string called_folder(const std::string& from, std::string_view source) {
  std::string path = ModuleFolders::written_path_of(from, source);
  std::ranges::replace(path, '\\', '/');
  if (path.ends_with('/')) path.pop_back();
  return path;
}

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/check/module/folders.ipp>
#endif
