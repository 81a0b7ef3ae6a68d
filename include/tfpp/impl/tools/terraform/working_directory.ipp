// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/terraform/working_directory.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/compare/secrets/secret_excerpts.hpp>
#include <tfpp/impl/tools/plans/reader.hpp>
#include <tfpp/impl/tools/terraform/built_block_locator.hpp>
#include <tfpp/impl/tools/terraform/command_line.hpp>
#include <tfpp/impl/tools/terraform/environment.hpp>
#include <tfpp/impl/tools/terraform/events.hpp>
#include <tfpp/impl/tools/terraform/input_variables.hpp>
#include <tfpp/impl/tools/terraform/provider_directory.hpp>
#include <tfpp/impl/tools/terraform/verdicts.hpp>

#include <functional>
#include <optional>
#include <system_error>

namespace tfpp {

TFPP_INLINE WorkingDirectory::WorkingDirectory(TerraformProgram program,
                                               const std::filesystem::path& path)
    : program_(std::move(program)), path_(std::filesystem::absolute(path)) {}

TFPP_INLINE WorkingDirectory::WorkingDirectory(TerraformProgram program,
                                               const TemporaryDirectory& scratch,
                                               const std::string& below)
    : WorkingDirectory(std::move(program),
                       below.empty() ? scratch.path() : scratch.path() / below) {
  is_scratch_ = true;
}

TFPP_INLINE bool WorkingDirectory::save(const std::string& file, const Document& document,
                                        const SaveOptions& options) {
  const bool has_changed = document.save((path_ / file).native(), options);
  track(file, document);
  return has_changed;
}

TFPP_INLINE void WorkingDirectory::track(const std::string& file, Document document) {
  documents_.ensure<detail::SavedDocuments>().insert_or_assign(file, std::move(document));
}

TFPP_INLINE InitResult WorkingDirectory::init(const InitOptions& options) const {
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

TFPP_INLINE ValidateResult WorkingDirectory::validate(const ValidateOptions& options) const {
  CommandOutput output = call({"validate", "-json", "-no-color"}, quiet(options.run));
  std::optional<boost::json::value> json = detail::read_json(detail::json_in(output.out));
  const JsonValue members = json ? detail::readable(*json) : JsonValue();
  if (!json || members["valid"].kind() != ValueKind::boolean)
    detail::fail_rejected(program_.name_of("validate"), std::move(output));
  ValidateResult result;
  result.diagnostics = located(detail::diagnostics_from(members["diagnostics"]));
  result.valid = detail::is_true_in(members, "valid") && !result.diagnostics.has_errors();
  result.json = *std::move(json);
  return result;
}

TFPP_INLINE Schemas WorkingDirectory::schemas(const RunOptions& options) const {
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
  for (const ObjectMember& selected : detail::if_literal(selections).members()) {
    if (selected.value.is_string() && result.find_provider(selected.name) != nullptr)
      result.set_version(selected.name, selected.value.as_string());
  }
  result.save_packed((path_ / packed_schemas_suffix).native());
  return result;
}

TFPP_INLINE Plan WorkingDirectory::plan(const PlanOptions& options) const {
  const TemporaryDirectory scratch;
  const std::filesystem::path file = options.out.empty() ? scratch.path() / "plan" : options.out;
  detail::CommandLine line("plan");
  line.flag("-json").flag("-input=false").flag("-detailed-exitcode");
  line.flag(detail::joined({"-out=", file.native()}));
  if (!options.generate_config_out.empty())
    line.flag(detail::joined({"-generate-config-out=", options.generate_config_out.native()}));
  line.planning(options, scratch.path());
  if (const Diagnostics wrong = detail::undeclared_variables(options.variables, path_);
      !wrong.empty())
    return {.ok = false, .diagnostics = located(wrong)};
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
  detail::CommandLine variables("show");
  variables.variables(options, scratch.path());
  Plan plan = detail::plan_from(show_plan(file, variables, options.run, scratch.path()));
  plan.has_changes = status == 2;
  if (detail::is_targeted(options, result.diagnostics)) plan.is_complete = false;
  result.diagnostics.add(std::move(plan.diagnostics));
  plan.diagnostics = std::move(result.diagnostics);
  return plan;
}

TFPP_INLINE ApplyResult WorkingDirectory::apply(const ApplyOptions& options) const {
  const TemporaryDirectory scratch;
  detail::CommandLine line("apply");
  line.flag("-json").flag("-input=false");
  if (options.plan_file.empty()) line.flag("-auto-approve");
  line.planning(options, scratch.path());
  if (const Diagnostics wrong = detail::undeclared_variables(options.variables, path_);
      !wrong.empty())
    return {.diagnostics = located(wrong)};
  if (!options.plan_file.empty()) {
    require_whole_plan(options, scratch.path());
    line.last(options.plan_file);
  }
  ApplyResult result;
  detail::EventLog log;
  log.on_event = [&](const ValueReader& event) { detail::take_apply_event(result, event); };
  CommandOutput output = run(line, options.run, scratch, log, true);
  result.ok = output.status == 0;
  return with_diagnostics(std::move(result), "apply", std::move(output), log);
}

TFPP_INLINE ApplyResult WorkingDirectory::destroy(ApplyOptions options) const {
  options.destroy = true;
  return apply(options);
}

TFPP_INLINE OutputValues WorkingDirectory::output(const RunOptions& options) const {
  require("output", redirections("output", true, options));
  return detail::outputs_from(run_for_json({"output", "-json", "-no-color"}, options));
}

TFPP_INLINE State WorkingDirectory::show(const RunOptions& options) const {
  require("show", redirections("show", true, detail::without_inherited_flags(options)));
  return detail::state_from(run_for_json({"show", "-json", "-no-color"}, options));
}

TFPP_INLINE TestResult WorkingDirectory::test(const TestOptions& options) const {
  const TemporaryDirectory scratch;
  detail::CommandLine line("test");
  line.flag("-json").variables(options, scratch.path());
  for (const std::string& file : options.filter) line.flag(detail::joined({"-filter=", file}));
  if (!options.test_directory.empty())
    line.flag(detail::joined({"-test-directory=", options.test_directory.native()}));
  TestResult result;
  detail::TestEvents events(result);
  detail::EventLog log;
  log.on_event = [&](const ValueReader& event) { events.take(event); };
  CommandOutput output = run(line, options.run, scratch, log, false);
  result.ok = output.status == 0 && result.failed == 0 && result.errored == 0;
  for (TestFileResult& file : result.files) {
    for (TestRunResult& entry : file.runs) {
      line.secrets().hide_in(entry.diagnostics);
      entry.diagnostics = located(entry.diagnostics);
    }
  }
  return with_diagnostics(std::move(result), "test", std::move(output), log);
}

TFPP_INLINE FormatResult WorkingDirectory::fmt(const FormatOptions& options) const {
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

TFPP_INLINE CommandOutput WorkingDirectory::call(const std::vector<std::string>& arguments,
                                                 const RunOptions& options,
                                                 const std::filesystem::path& scratch) const {
  std::vector<std::filesystem::path> removed;
  if (!scratch.empty()) removed.push_back(scratch);
  if (is_scratch_) removed.push_back(path_);
  return detail::Access::run_with_scratch(
      program_, arguments, path_, is_scratch_ ? detail::for_scratch_directory(options) : options,
      std::move(removed));
}

TFPP_INLINE CommandOutput WorkingDirectory::call_without_backend(
    const std::vector<std::string>& arguments, RunOptions options) const {
  options.arguments.clear();
  require("providers schema", detail::installation_errors(validate({options}).diagnostics));
  const TemporaryDirectory scratch;
  const RunOptions own = is_scratch_ ? detail::for_scratch_directory(options) : options;
  detail::share_providers(scratch.path(), path_, detail::data_directory(path_, own),
                          provider_selections(options));
  options.environment.push_back({"TF_DATA_DIR", {}});
  options.environment.push_back({"TF_WORKSPACE", {}});
  return WorkingDirectory(program_, scratch, "").call(arguments, quiet(std::move(options)));
}

TFPP_INLINE Diagnostics WorkingDirectory::redirections(std::string_view command, bool uses_state,
                                                       const RunOptions& options) const {
  return is_scratch_ ? Diagnostics() : detail::redirections(command, uses_state, path_, options);
}

TFPP_INLINE void WorkingDirectory::require(std::string_view command,
                                           const Diagnostics& errors) const {
  if (errors.empty()) return;
  throw TerraformError(TerraformFailure::rejected,
                       detail::joined({program_.name_of(command), ": ", located(errors).text()}));
}

TFPP_INLINE CommandOutput WorkingDirectory::run(const detail::CommandLine& line, RunOptions options,
                                                const TemporaryDirectory& scratch,
                                                detail::EventLog& log, bool uses_state) const {
  const std::vector<std::string> arguments = line.take();
  log.diagnostics = redirections(arguments.front(), uses_state, options);
  if (!log.diagnostics.empty()) return {.status = 1};
  const std::function<void(const ProgressEvent&)> listener = std::move(options.on_progress);
  options.on_progress = [&](const ProgressEvent& event) {
    if (!event.is_error_stream) log.take(event.json);
    if (listener) listener(event);
  };
  CommandOutput output = call(arguments, options, scratch.path());
  line.secrets().hide_in(log.diagnostics);
  return output;
}

TFPP_INLINE Diagnostics WorkingDirectory::explained(std::string_view command, bool has_succeeded,
                                                    CommandOutput output,
                                                    detail::EventLog& log) const {
  return located(detail::explained(program_.name_of(command), has_succeeded, std::move(output),
                                   std::move(log)));
}

TFPP_INLINE JsonValue WorkingDirectory::run_for_json(const std::vector<std::string>& arguments,
                                                     const RunOptions& options,
                                                     const std::filesystem::path& scratch) const {
  CommandOutput output = call(arguments, quiet(options), scratch);
  if (output.status != 0)
    detail::fail_rejected(program_.name_of(arguments.front()), std::move(output));
  Diagnostics ignored;
  JsonValue json = detail::parse_json_object(detail::json_in(output.out), {}, ignored);
  if (!json) detail::fail_unreadable(program_.name_of(arguments.front()), std::move(output));
  return json;
}

TFPP_INLINE JsonValue WorkingDirectory::show_plan(const std::filesystem::path& file,
                                                  detail::CommandLine variables, RunOptions options,
                                                  const std::filesystem::path& scratch) const {
  // The other extra flags apply only to the command that they were given for.
  variables.variable_flags(std::exchange(options.arguments, {}));
  try {
    return run_for_json({"show", "-json", "-no-color", detail::path_operand(file)}, options,
                        scratch);
  } catch (const TerraformError& error) {
    // Only a program that needs variables to read a plan has the flags for them.
    if (!variables.has_flags() || !std::string_view(error.what()).contains("ariable")) throw;
  }
  variables.flag("-json").last(file);
  return run_for_json(variables.take(), options, scratch);
}

TFPP_INLINE void WorkingDirectory::require_whole_plan(const ApplyOptions& options,
                                                      const std::filesystem::path& scratch) const {
  if (!options.targets.empty() || !options.exclude.empty() || !options.replace.empty() ||
      options.refresh_only)
    throw Error(
        "apply: Terraform applies all of a plan_file, and would ignore targets, exclude, "
        "replace and refresh_only; pass them to plan instead");
  if (!options.destroy) return;
  detail::CommandLine variables("show");
  variables.variables(options, scratch);
  const JsonValue plan = show_plan(options.plan_file, variables, options.run, scratch);
  for (const ValueReader change : plan["resource_changes"]) {
    for (const ValueReader action : change["change"]["actions"]) {
      if (action.as_string() == "delete" || action.as_string() == "forget") continue;
      detail::fail(
          {"destroy: the plan_file does not destroy ",
           detail::text::printable(detail::string_in(change, "address")),
           ", and Terraform would apply it as it is; make the plan with the option destroy"});
    }
  }
}

TFPP_INLINE JsonValue WorkingDirectory::provider_selections(RunOptions options) const {
  options.arguments.clear();
  const JsonValue json = run_for_json({"version", "-json"}, options);
  return json.share(json["provider_selections"]);
}

TFPP_INLINE RunOptions WorkingDirectory::quiet(RunOptions options) {
  options.on_progress = nullptr;
  return detail::without_inherited_flags(std::move(options));
}

TFPP_INLINE Diagnostics WorkingDirectory::located(const Diagnostics& diagnostics) const {
  const Diagnostics hidden = detail::without_secret_excerpts(diagnostics, PathText(path_));
  const auto* const saved = documents_.get<detail::SavedDocuments>();
  return detail::safe_to_print(saved == nullptr ? hidden
                                                : detail::with_locations(hidden, *saved, path_));
}

}  // namespace tfpp
