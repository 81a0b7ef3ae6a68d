// SPDX-License-Identifier: BSL-1.0
#pragma once

// Decides which of this process's `TF_` variables reach Terraform. A variable that
// `RunOptions::environment` names is the caller's choice, and is never touched.
//
// See https://developer.hashicorp.com/terraform/cli/config/environment-variables

#include <tfpp/api/tools/terraform/options.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/error.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/language/diagnostic/remedies.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/tools/terraform/program_run.hpp>

#include <algorithm>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns the `TF_` variables that a program would inherit, and that `options` does not name.
inline std::vector<EnvironmentVariable> inherited_settings(const RunOptions& options) {
  std::vector<EnvironmentVariable> found;
  if (!options.inherit_environment) return found;
  for (auto& [name, value] : process_variables("TF_")) {
    if (!std::ranges::contains(options.environment, name, &EnvironmentVariable::name))
      found.push_back({std::move(name), std::move(value)});
  }
  return found;
}

/// Returns `options`, which now unsets the inherited `TF_` variables whose names `is_dropped`.
template <class Predicate>
RunOptions without_inherited(RunOptions options, const Predicate& is_dropped) {
  for (EnvironmentVariable& variable : inherited_settings(options)) {
    if (is_dropped(variable.name)) options.environment.push_back({std::move(variable.name), {}});
  }
  return options;
}

inline RunOptions without_inherited_flags(RunOptions options) {
  return without_inherited(std::move(options),
                           [](std::string_view name) { return name.starts_with("TF_CLI_ARGS"); });
}

/// Returns options for a directory of tfpp's own. It inherits only the variables that say how to
/// download providers and modules, and how to log.
inline RunOptions for_scratch_directory(RunOptions options) {
  return without_inherited(std::move(options), [](std::string_view name) {
    for (const std::string_view kept : {"TF_CLI_CONFIG_FILE", "TF_PLUGIN_CACHE_", "TF_TOKEN_",
                                        "TF_REGISTRY_", "TF_PROVIDER_DOWNLOAD_", "TF_LOG"}) {
      if (name.starts_with(kept)) return false;
    }
    return true;
  });
}

/// Returns the value that a command gets for an environment variable, or an empty string.
inline std::string variable_in(const RunOptions& options, std::string_view name) {
  const auto own = std::ranges::find_last(options.environment, name, &EnvironmentVariable::name);
  if (!own.empty()) return own.front().value.value_or("");
  return options.inherit_environment ? system::environment_variable(std::string(name).c_str()) : "";
}

/// Returns where Terraform keeps the providers, modules and backend settings of `directory`.
inline std::filesystem::path data_directory(const std::filesystem::path& directory,
                                            const RunOptions& options) {
  const std::string name = variable_in(options, "TF_DATA_DIR");
  return directory / (name.empty() ? ".terraform" : name);
}

/// Returns the workspace that `terraform workspace select` has chosen for `directory`.
inline std::string selected_workspace(const std::filesystem::path& directory,
                                      const RunOptions& options) {
  int ignored = 0;
  std::string name =
      read_file((data_directory(directory, options) / "environment").native(), ignored);
  name.erase(name.find_last_not_of(" \t\r\n") + 1);
  return name.empty() ? std::string(default_workspace) : name;
}

inline bool is_inside(const std::filesystem::path& path, const std::filesystem::path& directory) {
  std::error_code ignored;
  const std::filesystem::path way = std::filesystem::relative(path, directory, ignored);
  return !way.empty() && *way.begin() != "..";
}

/// Returns the first flag in `words` that could change what a command does, without its value.
inline std::optional<std::string> first_effective_flag(std::string_view words) {
  constexpr std::string_view switches[] = {"-auto-approve", "-compact-warnings", "-concise",
                                           "-json",         "-no-color",         "-verbose"};
  constexpr std::string_view with_value[] = {"-lock-timeout", "-lockfile", "-parallelism",
                                             "-plugin-dir"};
  bool is_value = false;
  while (!words.empty()) {
    std::string_view word = words.substr(0, words.find_first_of(" \t\r\n"));
    words.remove_prefix((std::min)(word.size() + 1, words.size()));
    if (word.empty() || std::exchange(is_value, false)) continue;
    if (word.starts_with("--")) word.remove_prefix(1);
    const std::string_view name = word.substr(0, word.find('='));
    if (std::ranges::contains(with_value, name)) {
      is_value = name == word;
    } else if (!std::ranges::contains(switches, name) && word != "-input=false") {
      return name.starts_with('-') ? std::string(name) : "an argument";
    }
  }
  return std::nullopt;
}

/// Returns an error for each inherited variable that would change what `command` does in
/// `directory`. To obey it could destroy something, and so could to ignore it.
inline Diagnostics redirections(std::string_view command, bool uses_state,
                                const std::filesystem::path& directory, const RunOptions& options) {
  Diagnostics found;
  for (const auto& [name, value] : inherited_settings(options)) {
    std::string effect;
    if (value->empty()) continue;
    if (name == "TF_CLI_ARGS" || name == joined({"TF_CLI_ARGS_", command})) {
      if (const auto flag = first_effective_flag(*value))
        effect = joined({"add ", *flag, " to the command"});
    } else if (uses_state && name == "TF_WORKSPACE") {
      if (const std::string selected = selected_workspace(directory, options); selected != *value)
        effect = joined({"select the workspace ", *value, " instead of ", selected});
    } else if (uses_state && name == "TF_DATA_DIR" && !is_inside(directory / *value, directory)) {
      effect = joined(
          {"take the backend's settings from ", *value, ", which other directories may share"});
    }
    if (effect.empty()) continue;
    found.add(
        Diagnostic{.summary = joined({"Inherited environment variable ", name}),
                   .detail = joined({command, " was not run in ", directory.native(), ", because ",
                                     name, " would ", effect, ".\n", environment_remedy})});
  }
  return found;
}

}  // namespace tfpp::detail
