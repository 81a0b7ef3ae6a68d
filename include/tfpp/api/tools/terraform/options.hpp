// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/value.hpp>

#include <boost/json/value.hpp>

#include <chrono>
#include <filesystem>
#include <functional>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {

/// A line of output from a running command. Valid only during the `on_progress` call.
struct ProgressEvent {
  /// The raw line.
  std::string_view line{};
  /// Whether the line was written to standard error.
  bool is_error_stream = false;
  /// The event type, such as `apply_start` or `planned_change`. Empty if the line is not JSON.
  std::string_view type{};
  /// The human-readable message, with control characters escaped.
  std::string_view message{};
  /// The parsed line, or null if the line is not JSON.
  const boost::json::value& json;
};

/// An environment variable for the program. Omit the value to unset the variable.
struct EnvironmentVariable {
  std::string name{};
  std::optional<std::string> value{};
};

/// Process options that all commands accept.
///
///     directory.apply({.run = {.timeout = std::chrono::minutes(30)}});
struct RunOptions {
  /// The time limit, capped at 100 years. Unlimited by default.
  std::optional<std::chrono::milliseconds> timeout{};
  /// Lets another thread cancel the command through `std::stop_source::request_stop`.
  std::stop_token stop{};
  /// The time that Terraform has after SIGINT to save its state and release its lock, or to destroy
  /// what a test has created. After that, it is killed together with its child processes.
  std::chrono::milliseconds grace = std::chrono::minutes(10);
  /// Variables to set or unset. `TF_IN_AUTOMATION=1` and `CHECKPOINT_DISABLE=1` are set by default.
  std::vector<EnvironmentVariable> environment{};
  /// Whether to start from this process's environment. `WorkingDirectory` says what becomes of its
  /// `TF_` variables.
  bool inherit_environment = true;
  /// Called on the calling thread for each line of output, except by `validate`, `output` and
  /// `show`. An exception stops the program and propagates to the caller.
  std::function<void(const ProgressEvent&)> on_progress{};
  /// Extra flags, such as `-parallelism=3`. They follow the flags that tfpp generates, and
  /// precede operands such as a plan file.
  std::vector<std::string> arguments{};
};

/// Options for `WorkingDirectory::init`.
/// @see https://developer.hashicorp.com/terraform/cli/commands/init
struct InitOptions {
  /// Whether to initialize the backend. `validate` does not need it.
  bool backend = true;
  /// Backend settings files, as saved by `BackendConfig`. Later files take precedence. A path must
  /// not contain `=`, because Terraform would read it as `key=value`.
  std::vector<std::filesystem::path> backend_config_files{};
  /// Backend settings that override the configuration and the files. They are passed in a temporary
  /// file that only the current user can read. As with `-backend-config=NAME=VALUE`, a value is
  /// literal text, or an expression such as `["a", "b"]` if the setting is a collection or object.
  std::vector<std::pair<std::string, std::string>> backend_config{};
  bool upgrade = false;
  bool reconfigure = false;
  /// Directories to install providers from, instead of downloading them.
  std::vector<std::filesystem::path> plugin_directories{};
  RunOptions run{};
};

/// Options for `WorkingDirectory::validate`.
/// @see https://developer.hashicorp.com/terraform/cli/commands/validate
struct ValidateOptions {
  RunOptions run{};
};

/// Options for `WorkingDirectory::plan`.
/// @see https://developer.hashicorp.com/terraform/cli/commands/plan
struct PlanOptions {
  /// Input variables: `{{"env", "prod"}, {"zones", List{"a", "b"}}}`. They are passed in a
  /// temporary file that only the current user can read, and must not contain expressions. The
  /// command fails if the root module does not declare one of them.
  Object variables{};
  std::vector<std::filesystem::path> variable_files{};
  /// Limits the plan to these addresses, unless empty.
  std::vector<std::string> targets{};
  /// Addresses to exclude (OpenTofu 1.9). Cannot be combined with `targets`.
  std::vector<std::string> exclude{};
  /// Addresses of resources to replace.
  std::vector<std::string> replace{};
  /// Whether to plan the destruction of all resources.
  bool destroy = false;
  /// Whether to refresh the state before planning.
  bool refresh = true;
  /// Whether to only update the state to match changes made outside Terraform.
  bool refresh_only = false;
  /// The file to save the plan to, for `ApplyOptions::plan_file`. By default the plan is discarded.
  std::filesystem::path out{};
  /// A new file for generated configuration, in native syntax, for undeclared `import` targets
  /// (Terraform 1.5, OpenTofu 1.6).
  std::filesystem::path generate_config_out{};
  RunOptions run{};
};

/// The planning options have the same meaning as in `PlanOptions`.
/// @see https://developer.hashicorp.com/terraform/cli/commands/apply
struct ApplyOptions {
  /// A saved plan to apply. It already includes the planning options, so `targets`, `exclude`,
  /// `replace` and `refresh_only` throw `Error`. So does `destroy`, unless the plan destroys.
  std::filesystem::path plan_file{};
  Object variables{};
  std::vector<std::filesystem::path> variable_files{};
  std::vector<std::string> targets{};
  std::vector<std::string> exclude{};
  std::vector<std::string> replace{};
  bool destroy = false;
  bool refresh = true;
  bool refresh_only = false;
  RunOptions run{};
};

/// Options for `WorkingDirectory::test`.
/// @see https://developer.hashicorp.com/terraform/cli/commands/test
struct TestOptions {
  Object variables{};
  std::vector<std::filesystem::path> variable_files{};
  /// Limits the run to these test files, unless empty.
  std::vector<std::string> filter{};
  /// Where to find test files, in addition to the working directory. Defaults to `tests`.
  std::filesystem::path test_directory{};
  RunOptions run{};
};

/// Options for `WorkingDirectory::fmt`.
/// @see https://developer.hashicorp.com/terraform/cli/commands/fmt
struct FormatOptions {
  /// The files and directories to format. Defaults to the working directory.
  std::vector<std::filesystem::path> paths{};
  /// Whether to rewrite the files or only list them.
  bool write = true;
  bool recursive = false;
  RunOptions run{};
};

}  // namespace tfpp
