// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/plans/offline.hpp>
#include <tfpp/check.hpp>
#include <tfpp/impl/features/check/loaded_check.hpp>
#include <tfpp/impl/load/places/built_lines.hpp>
#include <tfpp/impl/tools/plans/plan_origin.hpp>
#include <tfpp/impl/tools/plans/test_comparison.hpp>
#include <tfpp/load.hpp>

#include <functional>
#include <list>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Plans root modules with the same options. A variable or a mock needs to fit only one of them.
class OfflineSession {
 public:
  /// @param options must outlive this object
  /// @param is_staged whether the roots are in a temporary directory
  /// @throws Error if a variable contains an expression.
  explicit OfflineSession(const OfflineOptions& options, bool is_staged = false)
      : options_(options),
        variables_(options.variables),
        inputs_{{.target = options.target,
                 .variables = {},
                 .workspace = options.workspace,
                 .is_staged = is_staged,
                 .test = &Access::settings(options.mocks),
                 .allows_deferral = options.allow_deferral,
                 .ignores_imports = options.ignore_imports,
                 .has_unknown_workspace =
                     options.unknown_workspace && options.workspace == OfflineOptions().workspace,
                 .allows_missing_files = options.allow_missing_files},
                MockTable(options.mocks)} {
    for (const std::string& path : options.variable_files) {
      // Terraform takes any name for such a file.
      const Syntax syntax = path.ends_with(".json") ? Syntax::json : Syntax::native;
      const Loaded file = load_file(
          path, {.kind = FileKind::variables, .target = options.target, .syntax = syntax});
      for (const Diagnostic& problem : file.diagnostics()) file_problems_.add(problem);
      for (const ArgumentView& value :
           DocumentAccess::header(files_.emplace_back(file.partial())).arguments())
        inputs_.variables[value.name] = value.value;
    }
    for (const ObjectMember& variable : if_literal(variables_).members())
      inputs_.variables[variable.name] = variable.value;
  }

  /// Says which root of a project is planned next, and how to find the program's version of a file.
  void locate_in(std::string root,
                 std::function<PlanOrigin::Source(const std::string&)> source_of) {
    root_ = std::move(root);
    source_of_ = std::move(source_of);
  }

  /// Leaves out the local modules that do not exist, with a warning, instead of failing.
  void allow_missing_modules() noexcept { allows_missing_modules_ = true; }

  /// Checks and plans a root module.
  Plan plan(const LoadedDirectory& root, const RemoteStates& states = {},
            const std::optional<SavedRoot>& saved = {}) {
    const Schemas* const schemas = schemas_for(root.partial());
    const std::optional<LoadedDirectory> reloaded = reloaded_for(root, options_.target);
    const LoadedDirectory module = described(reloaded ? *reloaded : root, schemas);
    CheckOptions checked = check_options(schemas);
    if (!checked.target) checked.target = loaded_target(root);
    LoadedFolders called{.saved_root = saved};
    Diagnostics problems =
        without_excused(check_loaded(module, checked, called, /*wants_only_failure=*/true));
    if (!problems.has_errors() && !inputs_.is_staged && lacks_configuration(module)) {
      problems.add(diagnostic_for_path(
          {rules::unplanned, "No configuration files",
           joined({"The directory ", root.path(),
                   " has no .tf or .tf.json files. Load the directory of a root module."})},
          root.path()));
    }
    if (problems.has_errors()) return failed(problems);
    Plan result = planned(module, std::move(called), states);
    warn_of_gaps(result, module, schemas);
    for (const Diagnostic& problem : problems)
      if (problem.violates(rules::undeclared_variable_value)) result.diagnostics.add(problem);
    return result;
  }

  /// Checks and plans a document.
  Plan plan(const Document& document) {
    has_document_ = true;
    const Schemas* const schemas = schemas_for(document);
    CheckOptions checked = check_options(schemas);
    checked.directory = options_.directory;
    const Diagnostics problems = without_excused(check(document, checked));
    if (problems.has_errors()) return failed(problems);
    const LoadedDirectory root = as_module(document, options_.target, options_.directory);
    if (!root || root.files().empty()) return plan(root);
    const LoadedDirectory module = described(root, schemas);
    locate_in({}, [&](const std::string& path) {
      const bool is_own = path == root.files().front().path;
      return is_own ? PlanOrigin::Source{DocumentAccess::source(document).name, document}
                    : PlanOrigin::Source{path};
    });
    Plan result = planned(module, {}, {});
    source_of_ = nullptr;
    warn_of_gaps(result, module, schemas);
    if (result.diagnostics.empty()) return result;
    const LoadedFile& file = root.files().front();
    const BuiltLines lines(document, file.document);
    for (Diagnostic diagnostic : std::exchange(result.diagnostics, {})) {
      if (diagnostic.range.file == file.path) lines.add_to(diagnostic);
      result.diagnostics.add(std::move(diagnostic));
    }
    return result;
  }

  /// Says whether the next root reads sensitive outputs of another.
  void expect_secrets(bool reads_any) noexcept { inputs_.reads_secrets = reads_any; }

  /// Returns what `terraform_remote_state` will read from the root that was planned last.
  /// @param name the root's name for messages
  Traced last_state(const std::string& name) {
    if (!outputs_) return {{}, inputs_.notes.offline("the plan of the root " + name + " failed")};
    if (inputs_.has_read_workspace &&
        (inputs_.has_unknown_workspace || inputs_.workspace != OfflineOptions().workspace)) {
      return {
          {},
          inputs_.notes.offline("the root " + name +
                                " uses terraform.workspace, and is read in the default workspace")};
    }
    Traced state;
    std::vector<EvaluatedValue::Member> members;
    for (const auto& [output, found] : *outputs_) {
      // The state keeps no null outputs, and its readers see no marks.
      if (!found.value.is_null()) members.push_back({output, deeply_unmarked(found.value)});
      state.causes.add(found.causes);
    }
    state.value = EvaluatedValue::object(std::move(members));
    // The reader is planned after the root has been applied.
    state.causes.flags |= Causes::other | Causes::offline | Causes::applied;
    return state;
  }

  /// Fails a plan if the options do not fit the configuration. Call it after the last `plan`.
  void judge_options(Plan& plan) const {
    Diagnostics problems = inputs_.mocks.problems(has_seen_all_, schemas_);
    problems.add(file_problems_);
    if (!is_workspace_name(options_.workspace)) {
      problems.add(to_diagnostic(
          {rules::unplanned, "Invalid workspace name",
           joined({"OfflineOptions::workspace is ", quoted_text(options_.workspace),
                   ", but a name needs to be safe in a URL. Use letters, digits, - and _."})}));
    }
    if (!options_.directory.empty() && !has_document_ && !inputs_.is_staged) {
      Diagnostic warning =
          to_diagnostic({rules::unplanned, "Unused option",
                         "OfflineOptions::directory has no effect, because a loaded "
                         "directory has its own. Remove it."});
      warning.severity = Severity::warning;
      problems.add(std::move(warning));
    }
    for (const auto& given : inputs_.variables) {
      if (!has_seen_all_ || declared_.contains(given.first)) continue;
      SimilarNames similar(given.first);
      for (const std::string& name : declared_) similar.consider(name);
      // Terraform only warns about a file, which several roots may share.
      const bool is_in_file = !if_literal(variables_)[given.first].exists();
      Diagnostic problem = to_diagnostic(
          {rules::undeclared_variable_value,
           joined({is_in_file ? "A variable file sets " : "OfflineOptions::variables sets ",
                   quoted_text(given.first), ", but the root module has no such variable.",
                   similar.suggestion()})});
      if (is_in_file) problem.severity = Severity::warning;
      problems.add(std::move(problem));
    }
    if (!problems.has_errors()) return plan.diagnostics.add(std::move(problems));
    problems.add(std::move(plan.diagnostics));
    plan = {.diagnostics = std::move(problems)};
  }

 private:
  /// A file that was not read may be a configuration file.
  static bool lacks_configuration(const LoadedDirectory& module) {
    for (const LoadedFile& file : module.files())
      if (file.document.kind() == FileKind::configuration) return false;
    for (const Diagnostic& diagnostic : module.diagnostics())
      if (diagnostic.violates(rules::ignored_file)) return false;
    return true;
  }

  [[nodiscard]] const Schemas* schemas_for(const Document& module) const {
    return options_.schemas != nullptr ? options_.schemas : supplied_schemas(module);
  }

  /// The planner finds the errors that depend on values itself, and it knows the mocks.
  [[nodiscard]] CheckOptions check_options(const Schemas* schemas, bool has_values = false) const {
    CheckOptions options{.target = options_.target, .schemas = schemas};
    if (!has_values) options.disabled.emplace_back(rules::planned_value.id);
    if (allows_missing_modules_) options.disabled.emplace_back(rules::unreadable_module.id);
    return options;
  }

  /// The planner has not seen the values of the instances that it left out, but `check` knows their
  /// types. Terraform fails only if there are such instances.
  void warn_of_gaps(Plan& plan, const LoadedDirectory& module, const Schemas* schemas) const {
    if (!plan.ok || plan.left_out.empty()) return;
    std::set<std::pair<std::string, std::size_t>> said;
    for (const Diagnostic& own : plan.diagnostics)
      said.emplace(own.range.file, own.range.start.offset);
    for (Diagnostic problem : check(module, check_options(schemas, true))) {
      if (!problem.violates(rules::planned_value) ||
          said.contains({problem.range.file, problem.range.start.offset}))
        continue;
      problem.severity = Severity::warning;
      plan.diagnostics.add(std::move(problem));
    }
  }

  [[nodiscard]] LoadedDirectory described(const LoadedDirectory& root,
                                          const Schemas* schemas) const {
    const LoadOptions options{.target = options_.target, .schemas = schemas};
    // A plan does not read tests and queries, so an error in one must not cut the check short.
    const auto is_read = [](FileKind kind) {
      return kind != FileKind::test && kind != FileKind::query;
    };
    std::vector<LoadedFile> files;
    for (const LoadedFile& file : root.files())
      if (is_read(file.document.kind())) files.push_back(file);
    Diagnostics problems;
    for (const Diagnostic& problem : root.diagnostics())
      if (is_read(file_kind(problem.range.file))) problems.add(problem);
    return with_schemas({root.path(), root.partial(), std::move(files), std::move(problems)},
                        options);
  }

  Plan planned(const LoadedDirectory& module, LoadedFolders called, const RemoteStates& states) {
    for (const BlockView& variable : module.partial().blocks(grammar::variable_block.name))
      declared_.emplace(variable.label(0));
    inputs_.has_read_workspace = false;
    OfflinePlanner planner(module, std::move(called), inputs_, states);
    inputs_.made_up.clear();
    Plan result = planner.run();
    if (const Schemas* const schemas = schemas_for(module.partial()))
      schemas_ = result.schemas = *schemas;
    // A plan that was refused has not come to all instances.
    has_seen_all_ = has_seen_all_ && result.json.exists();
    if (result.ok) {
      outputs_.emplace(planner.outputs().begin(), planner.outputs().end());
    } else {
      outputs_.reset();
    }
    TestComparison(options_, inputs_, module, states).complete(result);
    auto origin = std::make_shared<PlanOrigin>(planner.origin());
    origin->root = root_;
    origin->variables = variables_;
    for (const Document& file : origin->files) {
      const std::string& path = DocumentAccess::source(file).name;
      origin->sources.push_back(source_of_ ? source_of_(path) : PlanOrigin::Source{path});
    }
    origin->files.insert(origin->files.end(), files_.begin(), files_.end());
    result.origins.emplace_back(std::shared_ptr<const PlanOrigin>(std::move(origin)));
    return result;
  }

  /// Returns the plan for a configuration with errors.
  Plan failed(const Diagnostics& problems) {
    has_seen_all_ = false;
    outputs_.reset();
    Plan result;
    for (const Diagnostic& problem : problems) result.diagnostics.add(problem);
    return result;
  }

  /// The options may replace the values in `.tfvars` files. The planner checks those that remain,
  /// and warns of missing files.
  [[nodiscard]] Diagnostics without_excused(const Diagnostics& problems) const {
    Diagnostics out;
    for (const Diagnostic& problem : problems) {
      if (problem.cause == Cause::missing_file && options_.allow_missing_files) continue;
      if (file_kind(problem.range.file) != FileKind::variables ||
          !problem.violates(rules::failed_validation, rules::invalid_variable_value,
                            rules::null_module_argument))
        out.add(problem);
    }
    return out;
  }

  const OfflineOptions& options_;
  JsonValue variables_;
  std::list<Document> files_{};
  Diagnostics file_problems_{};
  PlanInputs inputs_;
  std::string root_{};
  std::function<PlanOrigin::Source(const std::string&)> source_of_{};
  /// Those of the last root that had any.
  Schemas schemas_{};
  /// The variables of the roots.
  std::set<std::string, std::less<>> declared_{};
  bool has_seen_all_ = true;
  bool allows_missing_modules_ = false;
  bool has_document_ = false;
  /// Those of the last plan, unless it failed.
  std::optional<std::vector<std::pair<std::string, Traced>>> outputs_{};
};

}  // namespace tfpp::detail
