// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/terraform/options.hpp>
#include <tfpp/error.hpp>
#include <tfpp/impl/base/replacement_file.hpp>
#include <tfpp/impl/document/write/json_value_writer.hpp>
#include <tfpp/impl/tools/terraform/backend_settings_file.hpp>
#include <tfpp/impl/tools/terraform/given_secrets.hpp>
#include <tfpp/save.hpp>
#include <tfpp/value.hpp>

#include <filesystem>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns `path` as an argument. Prefixes `./` if the path looks like a flag.
inline std::string path_operand(const std::filesystem::path& path) {
  return path.native().starts_with('-') ? joined({"./", path.native()}) : path.native();
}

/// Writes input variables to a `.tfvars.json` file, where strings are literal.
inline void save_variables(const Object& variables, const std::filesystem::path& file) {
  if (variables.holds_expression())
    throw Error("the variables option contains an expression; pass literal values instead");
  StringOutput out(256);
  JsonValueWriter(out, {.layout = Layout::compact})
      .write_value(node_of(variables), TextForm::literal);
  replace_file(file.native(), out.take());
}

/// Builds the argument list of a Terraform command.
class CommandLine {
 public:
  explicit CommandLine(std::string command) : flags_{std::move(command), "-no-color"} {}

  CommandLine& flag(std::string text) {
    flags_.push_back(std::move(text));
    return *this;
  }
  void flag_if(bool condition, std::string_view text) {
    if (condition) flags_.emplace_back(text);
  }
  void paths(std::string_view flag, const std::vector<std::filesystem::path>& paths) {
    for (const std::filesystem::path& path : paths) flags_.push_back(joined({flag, path.native()}));
  }
  /// Adds a path after all flags.
  void last(const std::filesystem::path& path) { operands_.push_back(path_operand(path)); }

  /// Adds the `-backend-config` flags. Inline settings are written to a file in `directory`.
  void backend(const InitOptions& options, const std::filesystem::path& directory) {
    std::vector<std::filesystem::path> files = options.backend_config_files;
    if (!options.backend_config.empty()) {
      files.push_back(directory / "backend_config.tfbackend");
      replace_file(files.back().native(), backend_settings_text(options.backend_config));
    }
    for (const std::filesystem::path& file : files) {
      if (file.native().find('=') == std::string::npos) continue;
      fail({"init: the backend configuration path ", text::printable(file.native()),
            " contains =, so Terraform would read it as key=value; ",
            file.parent_path() == directory ? "change TMPDIR" : "rename the file"});
    }
    paths("-backend-config=", files);
  }

  /// Adds the `-var-file` flags. Inline values are written to a file in `directory`.
  template <class Options>
  void variables(const Options& options, const std::filesystem::path& directory) {
    paths("-var-file=", options.variable_files);
    if (options.variables.empty()) return;
    const std::filesystem::path file = directory / "variables.tfvars.json";
    save_variables(options.variables, file);
    secrets_.add(node_of(options.variables));
    paths("-var-file=", {file});
  }

  /// Adds the `-var` and `-var-file` flags among `arguments`, with their values.
  void variable_flags(const std::vector<std::string>& arguments) {
    for (std::size_t i = 0; i < arguments.size(); ++i) {
      const std::string& one = arguments[i];
      if (!one.starts_with("-var") && !one.starts_with("--var")) continue;
      flag(one);
      if (one.find('=') == std::string::npos && i + 1 < arguments.size()) flag(arguments[++i]);
    }
  }

  /// Returns whether any flag has been added.
  [[nodiscard]] bool has_flags() const noexcept { return flags_.size() > 2; }

  /// Adds the flags that `plan` and `apply` share.
  template <class Options>
  void planning(const Options& options, const std::filesystem::path& directory) {
    variables(options, directory);
    for (const std::string& address : options.targets) flag(joined({"-target=", address}));
    for (const std::string& address : options.exclude) flag(joined({"-exclude=", address}));
    for (const std::string& address : options.replace) flag(joined({"-replace=", address}));
    flag_if(options.destroy, "-destroy");
    flag_if(!options.refresh, "-refresh=false");
    flag_if(options.refresh_only, "-refresh-only");
  }

  [[nodiscard]] const GivenSecrets& secrets() const noexcept { return secrets_; }

  [[nodiscard]] std::vector<std::string> take() const {
    std::vector<std::string> all = flags_;
    all.insert(all.end(), operands_.begin(), operands_.end());
    return all;
  }

 private:
  std::vector<std::string> flags_;
  std::vector<std::string> operands_{};
  GivenSecrets secrets_{};
};

}  // namespace tfpp::detail
