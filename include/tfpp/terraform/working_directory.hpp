// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/places/secret_excerpts.hpp>
#include <tfpp/plan/reader.hpp>
#include <tfpp/save.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/temporary_directory.hpp>
#include <tfpp/terraform/built_block_locator.hpp>
#include <tfpp/terraform/command_line.hpp>
#include <tfpp/terraform/environment.hpp>
#include <tfpp/terraform/events.hpp>
#include <tfpp/terraform/program.hpp>
#include <tfpp/terraform/provider_directory.hpp>
#include <tfpp/terraform/verdicts.hpp>

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {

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
  WorkingDirectory(TerraformProgram program, const std::filesystem::path& path)
      : program_(std::move(program)), path_(std::filesystem::absolute(path)) {}

  /// Internal: a directory of tfpp's own. It does not inherit the settings of Terraform, and is
  /// removed if this process dies during a command.
  static WorkingDirectory in_scratch(TerraformProgram program, const TemporaryDirectory& scratch) {
    WorkingDirectory directory(std::move(program), scratch.path());
    directory.is_scratch_ = true;
    return directory;
  }

  /// Returns the Terraform or OpenTofu that the commands run.
  [[nodiscard]] const TerraformProgram& program() const noexcept { return program_; }
  /// Returns the absolute path of the directory.
  [[nodiscard]] const std::filesystem::path& path() const noexcept { return path_; }

  /// Saves `document` and keeps a copy, so that diagnostics about the file can name the block and
  /// the C++ line that built it.
  /// @param file a path relative to this directory
  /// @return whether the file changed
  /// @throws Error like `Document::save`.
  bool save(const std::string& file, const Document& document, const SaveOptions& options = {}) {
    const bool has_changed = document.save((path_ / file).native(), options);
    track(file, document);
    return has_changed;
  }

  /// Like `save`, for a `document` that has already been saved as `file`. Writes nothing.
  ///
  ///     directory.track("../modules/network/main.tf.json", network);
  void track(const std::string& file, Document document) {
    documents_.insert_or_assign(file, std::move(document));
  }

  /// Runs `terraform init` to set up modules, providers and the backend. Call it before other
  /// commands; only `fmt`, and `validate` without modules or providers, work without it.
  ///
  ///     directory.init({.backend_config = {{"bucket", "state"}}});
  ///
  /// @throws Error if a path in `backend_config_files` contains `=`, or a name in `backend_config`
  /// is not an identifier.
  InitResult init(const InitOptions& options = {}) const {
    const TemporaryDirectory scratch;
    detail::CommandLine line("init");
    line.flag("-input=false");
    line.flag_if(!options.backend, "-backend=false");
    line.backend(options, scratch.path());
    line.flag_if(options.upgrade, "-upgrade");
    line.flag_if(options.reconfigure, "-reconfigure");
    line.paths("-plugin-dir=", options.plugin_directories);

    detail::CommandLine with_events = line;
    with_events.flag("-json");
    detail::EventLog log;
    CommandOutput output = run(with_events, options.run, scratch, log, options.backend);
    if (output.status != 0 && detail::rejects_json(log)) {
      log = {};
      output = run(line, options.run, scratch, log, options.backend);
      log.diagnostics = detail::reasons_in(output);
      if (output.status == 0) ++log.count;
    }
    InitResult result{output.status == 0};
    return with_diagnostics(std::move(result), "init", std::move(output), log);
  }

  /// Runs `terraform validate`.
  ///
  ///     std::cout << directory.validate();    // valid
  ///
  /// @throws TerraformError if the program prints no verdict.
  [[nodiscard]] ValidateResult validate(const ValidateOptions& options = {}) const {
    CommandOutput output = call({"validate", "-json", "-no-color"}, quiet(options.run));
    std::optional<boost::json::value> json = detail::read_json(detail::json_in(output.out));
    if (!json || detail::member(*json, "valid").if_bool() == nullptr)
      detail::fail_rejected(program_.name_of("validate"), std::move(output));
    ValidateResult result;
    result.diagnostics = located(detail::diagnostics_from(detail::member(*json, "diagnostics")));
    result.valid = detail::true_member(*json, "valid") && !result.diagnostics.has_errors();
    result.json = *std::move(json);
    return result;
  }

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
  Schemas schemas(const RunOptions& options = {}) const {
    const std::vector<std::string> command{"providers", "schema", "-json", "-no-color"};
    CommandOutput output = call(command, quiet(options));
    if (output.status != 0 && detail::lacks_backend(output.err))
      output = call_without_backend(command, options);
    if (output.status != 0)
      detail::fail_rejected(program_.name_of("providers schema"), std::move(output));
    LoadedSchemas loaded = parse_schemas(detail::json_in(output.out));
    if (!loaded) detail::fail_unreadable(program_.name_of("providers schema"), std::move(output));
    Schemas result = *std::move(loaded);
    const JsonValue selections = provider_selections(options);
    for (const ObjectMember& selected : selections.members()) {
      if (selected.value.is_string() && result.find_provider(selected.name) != nullptr)
        result.set_version(selected.name, selected.value.as_string());
    }
    result.save_packed((path_ / packed_schemas_suffix).native());
    return result;
  }

  /// Runs `terraform plan` and returns the planned changes.
  ///
  ///     std::cout << directory.plan({.out = "tfplan"});    // aws_instance.web: create
  ///
  /// @throws Error if `variables` contains an expression.
  [[nodiscard]] Plan plan(const PlanOptions& options = {}) const {
    const TemporaryDirectory scratch;
    const std::filesystem::path file = options.out.empty() ? scratch.path() / "plan" : options.out;
    detail::CommandLine line("plan");
    line.flag("-json").flag("-input=false").flag("-detailed-exitcode");
    line.flag(detail::joined({"-out=", file.native()}));
    if (!options.generate_config_out.empty())
      line.flag(detail::joined({"-generate-config-out=", options.generate_config_out.native()}));
    line.planning(options, scratch.path());
    detail::EventLog log;
    CommandOutput output = run(line, options.run, scratch, log, true);
    const int status = output.status;
    const bool is_saved = status == 0 || status == 2;
    Plan result = with_diagnostics(Plan{.ok = is_saved}, "plan", std::move(output), log);
    if (!result.ok) {
      // After some errors, Terraform saves a plan that ignores the variables and can be applied.
      std::error_code ignored;
      if (is_saved && std::filesystem::is_regular_file(path_ / file, ignored))
        std::filesystem::remove(path_ / file, ignored);
      return result;
    }
    RunOptions show = options.run;
    show.arguments.clear();  // The extra flags apply only to `plan`.
    Plan plan = detail::plan_from(run_show(file, show, scratch.path()));
    plan.has_changes = status == 2;
    if (detail::is_targeted(options, result.diagnostics)) plan.is_complete = false;
    result.diagnostics.add(std::move(plan.diagnostics));
    plan.diagnostics = std::move(result.diagnostics);
    return plan;
  }

  /// Reads a plan that was saved with `PlanOptions::out`: `directory.show_plan("tfplan")`.
  /// @throws TerraformError (`rejected`) if Terraform cannot read the file.
  [[nodiscard]] Plan show_plan(const std::filesystem::path& file,
                               const RunOptions& options = {}) const {
    return detail::plan_from(run_show(file, options));
  }

  /// Runs `terraform apply` without asking for approval.
  ///
  ///     std::cout << directory.apply();    // 1 added, 0 changed, 0 destroyed
  ///
  /// @throws Error if `variables` contains an expression.
  ApplyResult apply(const ApplyOptions& options = {}) const {
    const TemporaryDirectory scratch;
    detail::CommandLine line("apply");
    line.flag("-json").flag("-input=false");
    if (options.plan_file.empty()) line.flag("-auto-approve");
    line.planning(options, scratch.path());
    if (!options.plan_file.empty()) line.last(options.plan_file);
    detail::EventLog log;
    ApplyResult result;
    CommandOutput output =
        run(line, options.run, scratch, log, true,
            [&](const boost::json::value& event) { detail::take_apply_event(result, event); });
    result.ok = output.status == 0;
    return with_diagnostics(std::move(result), "apply", std::move(output), log);
  }

  /// Like `apply` with `-destroy`: destroys all managed resources without asking for approval.
  ApplyResult destroy(ApplyOptions options = {}) const {
    options.destroy = true;
    return apply(options);
  }

  /// Runs `terraform output` and returns all output values, including sensitive ones.
  ///
  ///     directory.output().at("ip").value.as_string()    // "10.0.0.1"
  ///
  /// @throws TerraformError (`rejected`) if Terraform cannot read the state.
  [[nodiscard]] OutputValues output(const RunOptions& options = {}) const {
    require("output", redirections("output", true, options));
    return detail::outputs_from(run_for_json({"output", "-json", "-no-color"}, options));
  }

  /// Runs `terraform show` and returns the state: `directory.show().find("aws_instance.web")`.
  /// @throws TerraformError (`rejected`) if Terraform cannot read the state.
  [[nodiscard]] State show(const RunOptions& options = {}) const {
    require("show", redirections("show", true, detail::without_inherited_flags(options)));
    return detail::state_from(run_show({}, options));
  }

  /// Runs `terraform test` on the `.tftest.json` and `.tftest.hcl` files.
  ///
  ///     std::cout << directory.test();    // 2 passed, 0 failed, 0 errored, 0 skipped
  ///
  /// @throws Error if `variables` contains an expression.
  TestResult test(const TestOptions& options = {}) const {
    const TemporaryDirectory scratch;
    detail::CommandLine line("test");
    line.flag("-json").variables(options, scratch.path());
    for (const std::string& file : options.filter) line.flag(detail::joined({"-filter=", file}));
    if (!options.test_directory.empty())
      line.flag(detail::joined({"-test-directory=", options.test_directory.native()}));
    detail::EventLog log;
    TestResult result;
    detail::TestEvents events(result);
    CommandOutput output = run(line, options.run, scratch, log, false,
                               [&](const boost::json::value& event) { events.take(event); });
    result.ok = output.status == 0 && result.failed == 0 && result.errored == 0;
    for (TestFileResult& file : result.files) {
      for (TestRunResult& entry : file.runs) entry.diagnostics = located(entry.diagnostics);
    }
    return with_diagnostics(std::move(result), "test", std::move(output), log);
  }

  /// Runs `terraform fmt`, which formats native-syntax files and ignores JSON files.
  ///
  ///     directory.fmt({.write = false}).files    // the files that need formatting
  ///
  /// @throws TerraformError if the program fails without reporting an error.
  FormatResult fmt(const FormatOptions& options = {}) const {
    detail::CommandLine line("fmt");
    line.flag("-list=true");
    line.flag_if(!options.write, "-write=false");
    line.flag_if(options.recursive, "-recursive");
    for (const std::filesystem::path& path : options.paths) line.last(path);
    const CommandOutput output = call(line.take(), detail::without_inherited_flags(options.run));
    FormatResult result;
    if (const Diagnostics reasons = detail::reasons_in(output); reasons.has_errors())
      result.diagnostics = located(reasons);
    // With `-check`, status 3 says that files need formatting.
    result.ok = (output.status == 0 || output.status == 3) && !result.diagnostics.has_errors();
    if (!result.ok && !result.diagnostics.has_errors())
      detail::fail_unreadable(program_.name_of("fmt"), output);
    result.files = detail::formatted_files(output.out);
    return result;
  }

 private:
  /// Runs any command. `scratch`, unless empty, holds its temporary files.
  [[nodiscard]] CommandOutput call(const std::vector<std::string>& arguments,
                                   const RunOptions& options,
                                   const std::filesystem::path& scratch = {}) const {
    std::vector<std::filesystem::path> removed;
    if (!scratch.empty()) removed.push_back(scratch);
    if (is_scratch_) removed.push_back(path_);
    return program_.run_with_scratch(arguments, path_,
                                     is_scratch_ ? detail::for_scratch_directory(options) : options,
                                     std::move(removed));
  }

  /// Runs a command in a directory that has the same providers and no backend.
  [[nodiscard]] CommandOutput call_without_backend(const std::vector<std::string>& arguments,
                                                   RunOptions options) const {
    options.arguments.clear();
    require("providers schema", detail::installation_errors(validate({options}).diagnostics));
    const TemporaryDirectory scratch;
    const RunOptions own = is_scratch_ ? detail::for_scratch_directory(options) : options;
    detail::share_providers(scratch.path(), path_, detail::data_directory(path_, own),
                            provider_selections(options));
    options.environment.push_back({"TF_DATA_DIR", {}});
    options.environment.push_back({"TF_WORKSPACE", {}});
    return in_scratch(program_, scratch).call(arguments, quiet(std::move(options)));
  }

  [[nodiscard]] Diagnostics redirections(std::string_view command, bool uses_state,
                                         const RunOptions& options) const {
    return is_scratch_ ? Diagnostics() : detail::redirections(command, uses_state, path_, options);
  }

  /// Throws the `errors`, if there are any.
  void require(std::string_view command, const Diagnostics& errors) const {
    if (errors.empty()) return;
    throw TerraformError(TerraformFailure::rejected,
                         detail::joined({program_.name_of(command), ": ", located(errors).text()}));
  }

  /// Runs a command that prints JSON events, and passes each event to `take`.
  CommandOutput run(const detail::CommandLine& line, RunOptions options,
                    const TemporaryDirectory& scratch, detail::EventLog& log, bool uses_state,
                    const std::function<void(const boost::json::value&)>& take = {}) const {
    const std::vector<std::string> arguments = line.take();
    log.diagnostics = redirections(arguments.front(), uses_state, options);
    if (!log.diagnostics.empty()) return {.status = 1};
    const std::function<void(const ProgressEvent&)> listener = std::move(options.on_progress);
    options.on_progress = [&](const ProgressEvent& event) {
      if (!event.is_error_stream) {
        log.take(event.json);
        if (take) take(event.json);
      }
      if (listener) listener(event);
    };
    return call(arguments, options, scratch.path());
  }

  template <class Result>
  Result with_diagnostics(Result result, std::string_view command, CommandOutput output,
                          detail::EventLog& log) const {
    const bool has_succeeded = result.ok;
    result.diagnostics = located(detail::explained(program_.name_of(command), has_succeeded,
                                                   std::move(output), std::move(log)));
    result.ok = result.ok && !result.diagnostics.has_errors();
    return result;
  }

  /// Runs a command that prints a single JSON object.
  [[nodiscard]] JsonValue run_for_json(const std::vector<std::string>& arguments,
                                       const RunOptions& options,
                                       const std::filesystem::path& scratch = {}) const {
    CommandOutput output = call(arguments, quiet(options), scratch);
    if (output.status != 0)
      detail::fail_rejected(program_.name_of(arguments.front()), std::move(output));
    Diagnostics ignored;
    JsonValue json = detail::parse_json_object(detail::json_in(output.out), {}, ignored);
    if (!json) detail::fail_unreadable(program_.name_of(arguments.front()), std::move(output));
    return json;
  }

  [[nodiscard]] JsonValue run_show(const std::filesystem::path& file, const RunOptions& options,
                                   const std::filesystem::path& scratch = {}) const {
    std::vector<std::string> arguments{"show", "-json", "-no-color"};
    if (!file.empty()) arguments.push_back(detail::path_operand(file));
    return run_for_json(arguments, options, scratch);
  }

  /// Returns the provider versions in the dependency lock file.
  [[nodiscard]] JsonValue provider_selections(RunOptions options) const {
    options.arguments.clear();
    const JsonValue json = run_for_json({"version", "-json"}, options);
    return json.share(json["provider_selections"]);
  }

  /// Disables progress callbacks and inherited flags, for commands that print one document.
  static RunOptions quiet(RunOptions options) {
    options.on_progress = nullptr;
    return detail::without_inherited_flags(std::move(options));
  }

  /// Adds block addresses and C++ locations to diagnostics, and makes them safe to print.
  [[nodiscard]] Diagnostics located(const Diagnostics& diagnostics) const {
    const Diagnostics hidden = detail::without_secret_excerpts(diagnostics, PathText(path_));
    return detail::safe_to_print(detail::with_locations(hidden, documents_, path_));
  }

  TerraformProgram program_;
  std::filesystem::path path_;
  detail::SavedDocuments documents_{};
  bool is_scratch_ = false;
};

}  // namespace v1
}  // namespace tfpp
