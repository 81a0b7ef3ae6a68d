// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/terraform/program.hpp>
#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/base/opaque.hpp>
#include <tfpp/save.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/temporary_directory.hpp>

#include <filesystem>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {

namespace detail {
class CommandLine;
struct EventLog;
}  // namespace detail

/// Runs Terraform commands in a directory that holds a configuration, its state and its providers.
///
///     WorkingDirectory directory(TerraformProgram(), "out");
///     directory.save("main.tf.json", doc);
///     directory.init();
///     const Plan plan = directory.plan({.variables = {{"env", "prod"}}});
///     if (!plan) std::cerr << plan.diagnostics;    // includes C++ source locations
///     if (plan.has_changes) directory.apply();
///
/// Each command starts a process and waits for it. Errors in the configuration are returned as
/// diagnostics. Every command throws `TerraformError` if the program cannot start, is stopped, or
/// prints unrecognized output. Relative paths in options are resolved against this directory.
/// A result with an error diagnostic is never a success, whatever the exit status.
///
/// A command does not run, and reports an error, if this process's `TF_WORKSPACE`, `TF_DATA_DIR` or
/// `TF_CLI_ARGS` would lead it to another state or change what it does. To use such a variable, set
/// it in `RunOptions::environment`; to ignore it, list it there without a value.
///
/// @see https://developer.hashicorp.com/terraform/cli/init
class WorkingDirectory {
 public:
  /// Prepares to run `program`, without starting it.
  /// @param path an existing directory
  WorkingDirectory(TerraformProgram program, const std::filesystem::path& path);

  /// Returns the Terraform or OpenTofu that the commands run.
  [[nodiscard]] const TerraformProgram& program() const noexcept TFPP_LIFETIMEBOUND {
    return program_;
  }
  /// Returns the absolute path of the directory.
  [[nodiscard]] const std::filesystem::path& path() const noexcept TFPP_LIFETIMEBOUND {
    return path_;
  }

  /// Saves `document` and keeps a copy, so that diagnostics about the file can name the block and
  /// the C++ line that built it.
  /// @param file a path relative to this directory
  /// @return whether the file changed
  /// @throws Error like `Document::save`.
  bool save(const std::string& file, const Document& document, const SaveOptions& options = {});

  /// Like `save`, for a `document` that has already been saved as `file`. Writes nothing.
  ///
  ///     directory.track("../modules/network/main.tf.json", network);
  void track(const std::string& file, Document document);

  /// Runs `terraform init` to set up modules, providers and the backend. Call it before other
  /// commands; only `fmt`, and `validate` without modules or providers, work without it.
  ///
  ///     directory.init({.backend_config = {{"bucket", "state"}}});
  ///
  /// @throws Error if a path in `backend_config_files` contains `=`, or a name in `backend_config`
  /// is not an identifier.
  InitResult init(const InitOptions& options = {}) const;

  /// Runs `terraform validate`.
  ///
  ///     std::cout << directory.validate();    // valid
  ///
  /// @throws TerraformError if the program prints no verdict.
  [[nodiscard]] ValidateResult validate(const ValidateOptions& options = {}) const;

  /// Runs `terraform providers schema` and returns the schemas of the installed providers, with
  /// their versions. Call `init` first; it need not initialize the backend. Also saves them in this
  /// directory as `.tfpp-schemas`, where `tfpp check` finds them and `load_packed` opens them
  /// without Terraform.
  ///
  ///     const Schemas schemas = directory.schemas();
  ///     std::cerr << check(doc, {.schemas = &schemas});
  ///
  /// @throws TerraformError (`rejected`) if Terraform cannot load the providers.
  /// @throws Error if the file cannot be written.
  Schemas schemas(const RunOptions& options = {}) const;

  /// Runs `terraform plan` and returns the planned changes.
  ///
  ///     std::cout << directory.plan({.out = "tfplan"});    // aws_instance.web: create
  ///
  /// @throws Error if `variables` contains an expression.
  [[nodiscard]] Plan plan(const PlanOptions& options = {}) const;

  /// Runs `terraform apply` without asking for approval.
  ///
  ///     std::cout << directory.apply();    // 1 added, 0 changed, 0 destroyed
  ///
  /// @throws Error if `variables` contains an expression.
  ApplyResult apply(const ApplyOptions& options = {}) const;

  /// Like `apply` with `-destroy`: destroys all managed resources without asking for approval.
  ApplyResult destroy(ApplyOptions options = {}) const;

  /// Runs `terraform output` and returns all output values, including sensitive ones.
  ///
  ///     directory.output().at("ip").value.as_string()    // "10.0.0.1"
  ///
  /// @throws TerraformError (`rejected`) if Terraform cannot read the state.
  [[nodiscard]] OutputValues output(const RunOptions& options = {}) const;

  /// Runs `terraform show` and returns the state: `directory.show().find("aws_instance.web")`.
  /// @throws TerraformError (`rejected`) if Terraform cannot read the state.
  [[nodiscard]] State show(const RunOptions& options = {}) const;

  /// Runs `terraform test` on the `.tftest.json` and `.tftest.hcl` files.
  ///
  ///     std::cout << directory.test();    // 2 passed, 0 failed, 0 errored, 0 skipped
  ///
  /// @throws Error if `variables` contains an expression.
  TestResult test(const TestOptions& options = {}) const;

  /// Runs `terraform fmt`, which formats native-syntax files and ignores JSON files.
  ///
  ///     directory.fmt({.write = false}).files    // the files that need formatting
  ///
  /// @throws TerraformError if the program fails without reporting an error.
  FormatResult fmt(const FormatOptions& options = {}) const;

 private:
  friend struct detail::Access;

  /// Uses a directory of tfpp's own. It does not inherit the settings of Terraform, and is
  /// removed if this process dies during a command.
  WorkingDirectory(TerraformProgram program, const TemporaryDirectory& scratch,
                   const std::string& below);

  /// Runs any command. `scratch`, unless empty, holds its temporary files.
  [[nodiscard]] CommandOutput call(const std::vector<std::string>& arguments,
                                   const RunOptions& options,
                                   const std::filesystem::path& scratch = {}) const;

  /// Runs a command in a directory that has the same providers and no backend.
  [[nodiscard]] CommandOutput call_without_backend(const std::vector<std::string>& arguments,
                                                   RunOptions options) const;

  [[nodiscard]] Diagnostics redirections(std::string_view command, bool uses_state,
                                         const RunOptions& options) const;

  /// Throws the `errors`, if there are any.
  void require(std::string_view command, const Diagnostics& errors) const;

  /// Runs a command that prints JSON events, and passes each event to `log`.
  CommandOutput run(const detail::CommandLine& line, RunOptions options,
                    const TemporaryDirectory& scratch, detail::EventLog& log,
                    bool uses_state) const;

  template <class Result>
  Result with_diagnostics(Result result, std::string_view command, CommandOutput&& output,
                          detail::EventLog& log) const {
    result.diagnostics = explained(command, result.ok, std::move(output), log);
    result.ok = result.ok && !result.diagnostics.has_errors();
    return result;
  }
  Diagnostics explained(std::string_view command, bool has_succeeded, CommandOutput output,
                        detail::EventLog& log) const;

  /// Runs a command that prints a single JSON object.
  [[nodiscard]] JsonValue run_for_json(const std::vector<std::string>& arguments,
                                       const RunOptions& options,
                                       const std::filesystem::path& scratch = {}) const;

  /// @param variables A `show` command with the variables of the plan.
  [[nodiscard]] JsonValue show_plan(const std::filesystem::path& file,
                                    detail::CommandLine variables, RunOptions options,
                                    const std::filesystem::path& scratch) const;

  /// Throws if Terraform would ignore an option because of the `plan_file`.
  void require_whole_plan(const ApplyOptions& options, const std::filesystem::path& scratch) const;

  /// Returns the provider versions in the dependency lock file.
  [[nodiscard]] JsonValue provider_selections(RunOptions options) const;

  /// Disables progress callbacks and inherited flags, for commands that print one document.
  static RunOptions quiet(RunOptions options);

  /// Adds block addresses and C++ locations to diagnostics, and makes them safe to print.
  [[nodiscard]] Diagnostics located(const Diagnostics& diagnostics) const;

  TerraformProgram program_;
  std::filesystem::path path_;
  /// The `SavedDocuments`, if there are any.
  detail::Opaque documents_{};
  bool is_scratch_ = false;
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/tools/terraform/working_directory.ipp>
#endif
