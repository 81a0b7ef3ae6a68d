// SPDX-License-Identifier: BSL-1.0
#pragma once

// The result types of `load_directory`. Include <tfpp/load_directory.hpp> to use them.

#include <tfpp/api/language/diagnostic/load_result.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/document.hpp>

#include <string>
#include <vector>

namespace tfpp {

/// One file of a loaded directory.
struct LoadedFile {
  /// The directory's path followed by the file name.
  std::string path{};
  /// Whether this is an override file.
  bool is_override = false;
  /// The contents. `document.kind()` identifies the kind of file.
  Document document{};
};

/// The result of `load_directory`: the combined module, its files, and their diagnostics.
///
///     const LoadedDirectory loaded = load_directory("network");
///     loaded.files()[0].path   // "network/main.tf.json"
///
/// Its value is the module as Terraform sees it: the blocks of all configuration files in file
/// order, with overrides applied. It has the comments outside blocks too, except those of override
/// files. A header that several files share appears once. If a `.tofu` file was skipped, the
/// document is incomplete; see `Loaded`. `value()` also throws if there are no Terraform files.
class LoadedDirectory : public LoadResult<const Document> {
 public:
  /// Combines the `files` in the directory `path`, the `module` that they form, and the
  /// `diagnostics` from loading them.
  LoadedDirectory(std::string path, Document module, std::vector<LoadedFile> files,
                  Diagnostics diagnostics);

  /// Accesses `value()`.
  [[nodiscard]] const Document* operator->() const TFPP_LIFETIMEBOUND { return &value(); }

  /// Returns the path of the directory.
  [[nodiscard]] const std::string& path() const noexcept TFPP_LIFETIMEBOUND { return path_; }

  /// Returns the individual files of all kinds in name order, followed by those in `tests`.
  [[nodiscard]] const std::vector<LoadedFile>& files() const noexcept TFPP_LIFETIMEBOUND {
    return files_;
  }

 private:
  friend LoadResult;
  void require_value() const;

  std::string path_;
  std::vector<LoadedFile> files_;
};

}  // namespace tfpp
