// SPDX-License-Identifier: BSL-1.0
#pragma once

// The result types of `load_directory`. Include <tfpp/load_directory.hpp> to use them.

#include <tfpp/diagnostic.hpp>
#include <tfpp/document.hpp>

#include <string>
#include <utility>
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
class LoadedDirectory {
 public:
  /// Combines the `files` in the directory `path`, the `module` that they form, and the
  /// `diagnostics` from loading them.
  LoadedDirectory(std::string path, Document module, std::vector<LoadedFile> files,
                  Diagnostics diagnostics);

  /// Returns true if there are no errors. There may still be warnings.
  [[nodiscard]] explicit operator bool() const noexcept { return !diagnostics_.has_errors(); }
  /// Returns the errors and warnings, grouped by file.
  [[nodiscard]] const Diagnostics& diagnostics() const& noexcept TFPP_LIFETIMEBOUND {
    return diagnostics_;
  }
  [[nodiscard]] Diagnostics diagnostics() && noexcept { return std::move(diagnostics_); }

  /// Returns the module as Terraform sees it: the blocks of all configuration files in file order,
  /// with overrides applied. It has the comments outside blocks too, except those of override
  /// files. A header that several files share appears once.
  ///
  /// If a `.tofu` file was skipped, the document is incomplete; see `Loaded::partial`.
  /// @throws Error with the text of the diagnostics if there are errors. Also if the directory has
  ///   no Terraform files.
  [[nodiscard]] const Document& value() const& TFPP_LIFETIMEBOUND {
    require_module();
    return module_;
  }
  [[nodiscard]] Document value() && {
    require_module();
    return std::move(module_);
  }
  /// Returns `value()`.
  [[nodiscard]] const Document& operator*() const& TFPP_LIFETIMEBOUND { return value(); }
  [[nodiscard]] Document operator*() && { return std::move(*this).value(); }
  /// Accesses `value()`.
  [[nodiscard]] const Document* operator->() const TFPP_LIFETIMEBOUND { return &value(); }

  /// Returns as much of the module as could be read, also after an error; see `Loaded::partial`.
  [[nodiscard]] const Document& partial() const& noexcept TFPP_LIFETIMEBOUND { return module_; }
  [[nodiscard]] Document partial() && noexcept { return std::move(module_); }

  /// Returns the path of the directory.
  [[nodiscard]] const std::string& path() const noexcept TFPP_LIFETIMEBOUND { return path_; }

  /// Returns the individual files of all kinds in name order, followed by those in `tests`.
  [[nodiscard]] const std::vector<LoadedFile>& files() const noexcept TFPP_LIFETIMEBOUND {
    return files_;
  }

  /// Prints the diagnostics, or `no diagnostics`.
  template <detail::TextStream Stream>
  friend Stream& operator<<(Stream& stream, const LoadedDirectory& loaded) {
    return detail::write_text(
        stream, loaded.diagnostics_.empty() ? "no diagnostics" : loaded.diagnostics_.text());
  }

 private:
  void require_module() const;

  std::string path_;
  Document module_;
  std::vector<LoadedFile> files_;
  Diagnostics diagnostics_;
};

}  // namespace tfpp
