// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "class_writer.hpp"

#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp_generate {

/// A directory of headers and the namespace that they declare.
struct Package {
  std::string folder{};  ///< `infra/aws`
  std::string scope{};   ///< `infra::aws`

  /// Returns a subpackage, or this package for an empty name.
  Package operator/(std::string_view name) const {
    return name.empty() ? *this : Package{joined({folder, "/", name}), joined({scope, "::", name})};
  }
  [[nodiscard]] std::string header(std::string_view stem) const {
    return joined({folder, "/", stem, ".hpp"});
  }
};

/// The headers of one run, which are collected in memory and then saved together.
class Library {
 public:
  explicit Library(Package root);

  [[nodiscard]] const Package& root() const noexcept { return root_; }

  /// Returns the header that all others include. A build system does not know the names of the
  /// others in advance, so this one tells it that they have been generated again.
  [[nodiscard]] std::string common_header() const { return root_.header("common"); }

  /// Adds a header with the given contents.
  void add(const std::string& path, const std::vector<std::string>& includes,
           std::string_view text = {});

  /// Adds the header `stem` with a class, and returns its path.
  std::string add_class(const Package& package, const std::string& stem, const BlockClass& block,
                        const std::string& documentation);

  /// Saves the headers below `directory`, and returns a summary.
  /// @throws tfpp::Error if that would overwrite a file that the generator did not write.
  [[nodiscard]] std::string save(const std::filesystem::path& directory) const;

 private:
  Package root_;
  std::map<std::string, std::string> headers_{};
};

/// Writes the private namespace `stem` of a package, with the contents from `write()`.
template <class F>
void write_private(Code& code, const Package& package, const std::string& stem, const F& write) {
  const std::string scope = (package / "generated" / stem).scope;
  code.blank();
  code.line({"namespace ", scope, " {"});
  code.line({"namespace tf = ::tfpp::typed;"});
  write();
  code.blank();
  code.line({"}  // namespace ", scope});
  code.blank();
}

/// Replaces a file atomically.
void write_file(const std::filesystem::path& path, std::string_view text);

}  // namespace tfpp_generate
