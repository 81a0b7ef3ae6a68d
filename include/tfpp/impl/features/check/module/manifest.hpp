// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// The remote modules that `init` has installed for a root module, as its file
/// `.terraform/modules/modules.json` lists them. A key is the path of a call, such as `a.b`.
class ModuleManifest {
 public:
  /// Reads the manifest of the root module in `root`. A missing or damaged one lists nothing.
  explicit ModuleManifest(const std::string& root);

  /// Returns the folder with the manifest and the modules: absolute, or relative to the root
  /// module.
  static std::string folder();

  /// Where a call's module is installed.
  struct Found {
    /// Relative to the root module; empty if the module is not installed.
    std::string directory{};
    /// Why it is not, as a clause that can follow "because".
    std::string reason{};
  };
  /// An entry that no longer matches the call counts as not installed.
  /// @param constraint the call's `version`, or ""
  [[nodiscard]] Found find(const std::string& key, std::string_view source,
                           std::string_view constraint) const;

  /// Returns where the modules with this source are installed, in any version and for any call.
  [[nodiscard]] std::vector<std::string> directories_of(std::string_view source) const;

  [[nodiscard]] bool is_damaged() const noexcept { return !damage_.empty(); }

  /// Returns whether any key starts with `prefix`.
  [[nodiscard]] bool has_entry_below(const std::string& prefix) const;

 private:
  /// Bounds how often a module that calls itself is loaded.
  static constexpr std::ptrdiff_t max_depth = 100;

  struct Entry {
    std::string source{};
    std::string version{};
    std::string directory{};
  };

  /// Returns what is wrong with the file, or "".
  std::string read(const std::string& path);

  std::map<std::string, Entry> entries_{};
  std::string damage_{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/check/module/manifest.ipp>
#endif
