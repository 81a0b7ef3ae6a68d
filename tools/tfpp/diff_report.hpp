// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "compared_side.hpp"
#include <tfpp/diff.hpp>
#include <tfpp/impl/tools/projects/save/folder_secrets.hpp>

#include <map>
#include <optional>
#include <string>
#include <vector>

/// Writes the report of `tfpp diff`.
namespace tfpp_command {

/// How to compare, and what to hide.
struct Comparison : tfpp::DiffOptions {
  bool shows_secrets = false;
  bool only_addresses = false;
  /// They say which arguments are sensitive. Unlike `schemas`, they may be ones that were found.
  const tfpp::Schemas* hiding_schemas = nullptr;

  [[nodiscard]] ErrorText errors() const noexcept {
    return only_addresses ? ErrorText::only_summary : ErrorText::whole;
  }
};

/// Collects all that differs before it describes any of it, because a secret of one module may have
/// a copy in another.
class DiffReport {
 public:
  /// Two versions of a module's configuration, or of a file.
  struct Versions {
    tfpp::Document before{};
    tfpp::Document after{};
    /// A path in the directory of the later version. Modules and templates are relative to that.
    std::string path{};
  };

  /// @param options Must outlive this object.
  explicit DiffReport(const Comparison& options) : options_(options) {}

  /// Makes the following parts stand where the directory `name` comes in alphabetical order.
  void sort_under(std::string name) { directory_ = std::move(name); }

  /// Adds a line such as `+ file motd.tftpl`, which starts with `start`.
  void add_line(const std::string& start, const std::string& name);

  /// Adds the changes between two versions, if there are any, below such a line. Without a `name`,
  /// there is no line.
  void add_changes(const std::string& start, const std::string& name, Versions versions);

  /// Makes the secrets of the module around `path` count.
  /// @param known Files that need not be read again, because `add_changes` gets their secrets.
  void add_module(const std::string& path, const std::vector<std::string>& known);

  /// Returns the text, which is empty if nothing differs, and prints a note about hidden values.
  [[nodiscard]] std::string finish() const;

 private:
  struct Part {
    std::string heading{};
    std::string name{};
    std::optional<Versions> versions{};
  };

  void prepare(tfpp::detail::FolderSecrets& secrets) const;

  const Comparison& options_;
  std::string directory_{};
  std::multimap<std::string, Part> parts_{};
  std::size_t changed_ = 0;
  /// They only tell which values are secret.
  std::vector<Versions> unchanged_{};
  std::vector<std::string> modules_{};
  std::vector<std::string> known_files_{};
};

}  // namespace tfpp_command
