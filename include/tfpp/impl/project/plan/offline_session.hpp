// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check.hpp>
#include <tfpp/impl/check/loaded_check.hpp>
#include <tfpp/impl/files/places/built_lines.hpp>
#include <tfpp/impl/project/plan/offline_planner.hpp>
#include <tfpp/plan/offline.hpp>

#include <algorithm>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Plans root modules with the same options. A variable or a mock needs to fit only one of them.
class OfflineSession {
 public:
  /// @param options must outlive this object
  /// @param is_staged whether the roots are in a temporary directory
  /// @throws Error if a variable contains an expression.
  explicit OfflineSession(const OfflineOptions& options, bool is_staged = false)
      : options_(options), variables_(options.variables), inputs_{options.target,
                                                                  {},
                                                                  options.workspace,
                                                                  MockTable(options.mocks),
                                                                  is_staged,
                                                                  &options.mocks.settings()} {
    for (const ObjectMember& variable : variables_.members())
      inputs_.variables[variable.name] = variable.value;
  }

  /// Leaves out the local modules that do not exist, with a warning, instead of failing.
  void allow_missing_modules() noexcept { allows_missing_modules_ = true; }

  /// Checks and plans a root module.
  Plan plan(const LoadedDirectory& root, const RemoteStates& states = {}) {
    const Schemas* const schemas = schemas_for(*root);
    const LoadedDirectory module = described(root, schemas);
    LoadedFolders called;
    Diagnostics problems = without_replaced_values(
        check_loaded(module, check_options(schemas), called, /*wants_only_failure=*/true));
    if (!problems.has_errors() && !inputs_.is_staged && lacks_configuration(module)) {
      problems.add(diagnostic_for_path(
          {rules::unplanned, "No configuration files",
           joined({"The directory ", root.path(),
                   " has no .tf or .tf.json files. Load the directory of a root module."})},
          root.path()));
    }
    if (problems.has_errors()) return failed(problems);
    Plan result = planned(module, std::move(called), states);
    if (has_gaps(result)) warn_of_gaps(result, check(module, check_options(schemas, true)));
    for (const Diagnostic& problem : problems)
      if (problem.violates(rules::undeclared_variable_value)) result.diagnostics.add(problem);
    return result;
  }

  /// Checks and plans a document.
  Plan plan(const Document& document) {
    const Schemas* const schemas = schemas_for(document);
    CheckOptions checked = check_options(schemas);
    checked.TFPP_RENAMED(directory, folder) = options_.directory;
    const Diagnostics problems = check(document, checked);
    if (problems.has_errors()) return failed(problems);
    const LoadedDirectory root = as_module(document, options_.target, options_.directory);
    if (!root) return plan(root);
    const LoadedDirectory module = described(root, schemas);
    Plan result = planned(module, {}, {});
    if (has_gaps(result)) warn_of_gaps(result, check(module, check_options(schemas, true)));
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
    if (inputs_.has_read_workspace && inputs_.workspace != OfflineOptions().workspace) {
      return {
          {},
          inputs_.notes.offline("the root " + name +
                                " uses terraform.workspace, and is read in the default workspace")};
    }
    Traced state;
    std::vector<EvaluatedValue::Member> members;
    for (const auto& [output, found] : *outputs_) {
      // The state keeps no null outputs, and its readers see no marks.
      if (!found.value.is_null()) members.push_back({output, found.value.deeply_unmarked()});
      state.causes.add(found.causes);
    }
    state.value = EvaluatedValue::object(std::move(members));
    // The reader is planned after the root has been applied.
    state.causes.flags |= Causes::other | Causes::offline | Causes::applied;
    return state;
  }

  /// Fails a plan if the options do not fit the configuration. Call it after the last `plan`.
  void judge_options(Plan& plan) const {
    Diagnostics problems = inputs_.mocks.problems(has_seen_all_);
    for (const auto& given : inputs_.variables) {
      if (!has_seen_all_ || declared_.contains(given.first)) continue;
      SimilarNames similar(given.first);
      for (const std::string& name : declared_) similar.consider(name);
      problems.add(to_diagnostic(
          {rules::undeclared_variable_value,
           joined({"OfflineOptions::variables sets ", quoted_text(given.first),
                   ", but the root module has no such variable.", similar.suggestion()})}));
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

  static bool has_gaps(const Plan& plan) { return plan.ok && !plan.left_out.empty(); }

  /// The planner has not seen the values of the instances that it left out, but `check` knows their
  /// types. Terraform fails only if there are such instances.
  static void warn_of_gaps(Plan& plan, const Diagnostics& checked) {
    for (Diagnostic problem : checked) {
      if (!problem.violates(rules::planned_value)) continue;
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
    return with_schemas({root.path(), *root, std::move(files), std::move(problems)}, options);
  }

  Plan planned(const LoadedDirectory& module, LoadedFolders called, const RemoteStates& states) {
    for (const BlockView& variable : module->blocks(grammar::variable_block.name))
      declared_.emplace(variable.label(0));
    inputs_.has_read_workspace = false;
    OfflinePlanner planner(module, std::move(called), inputs_, states);
    Plan result = planner.run();
    if (const Schemas* const schemas = schemas_for(*module)) result.schemas = *schemas;
    warn_of_choices(module, result);
    // A plan that was refused has not come to all instances.
    has_seen_all_ = has_seen_all_ && result.json.exists();
    outputs_.reset();
    if (result.ok) outputs_.emplace(planner.outputs().begin(), planner.outputs().end());
    if (result.ok || options_.mocks.settings().only_plans) plan_as_test(module, states, result);
    return result;
  }

  /// Plans again as Terraform's test command does. Names the instances that it cannot know, or
  /// replaces a plan that fails only because it knows more.
  void plan_as_test(const LoadedDirectory& module, const RemoteStates& states, Plan& plan) const {
    const std::optional<Target> target = options_.target ? options_.target : loaded_target(module);
    if ((target && !is_terraform(target)) ||
        std::ranges::none_of(options_.mocks.all(), MockTable::is_early))
      return;
    PlanInputs inputs{inputs_.target,    inputs_.variables,
                      inputs_.workspace, MockTable(options_.mocks, /*defers=*/true),
                      inputs_.is_staged, inputs_.test};
    const std::set<std::string_view> known(plan.left_out.begin(), plan.left_out.end());
    Plan later = OfflinePlanner(module, {}, inputs, states).run();
    if (!plan.ok) {
      if (!later.ok) return;
      later.schemas = plan.schemas;
      plan = std::move(later);
      return warn(plan,
                  "The mocks of resources are left unknown, as in terraform test. Their values "
                  "would fail an apply.");
    }
    const auto is_import = [](const Diagnostic& one) {
      return one.address == grammar::import_block.name;
    };
    if (std::ranges::count_if(later.diagnostics, is_import) >
        std::ranges::count_if(plan.diagnostics, is_import))
      warn(plan,
           "terraform test cannot plan an import that depends on the mock of a resource. Give "
           "that mock override_during = plan.");
    for (const std::string& address : later.left_out) {
      if (known.contains(address)) continue;
      warn(plan, joined({"terraform test cannot plan ", address,
                         ", whose instances depend on the mock of a resource. Give that mock "
                         "override_during = plan."}));
    }
  }

  /// Says where the run of a test would plan something else.
  void warn_of_choices(const LoadedDirectory& module, Plan& plan) const {
    const auto last_name = [](std::string_view path) {
      path = path.substr(0, path.find_last_not_of("/.") + 1);
      return path.substr(path.rfind('/') + 1);
    };
    for (const TestSettings::Entry& choice : options_.mocks.settings().choices) {
      const bool is_source = choice.name == "source";
      const std::string_view source = is_source ? choice.value.node().text() : "";
      if (is_source && (last_name(source).empty() || last_name(source) == last_name(module.path())))
        continue;
      warn(plan, is_source ? joined({"The run plans the module ", quoted_text(source),
                                     ", not this one. Pass its directory to plan_offline."})
                           : "The run has a target, but an offline plan has all objects.");
    }
    const TestSettings& test = options_.mocks.settings();
    if (!test.folder.empty() &&
        ModuleFolders::identity_of(test.folder) != ModuleFolders::identity_of(module.path())) {
      system::for_each_entry(test.folder, [&](std::string_view name) {
        if (FileName(name).is_automatic()) warn_of_values(joined({test.folder, name}), plan);
      });
    }
    for (const TestSettings::Entry& passed : test.providers) {
      const std::string_view name = passed.value.node().text();
      if (!test.configurations.empty() &&
          std::ranges::find(test.configurations, name, &TestSettings::Entry::name) ==
              test.configurations.end())
        warn(plan,
             joined({"The run passes the provider ", name, ", which the test does not define."}));
    }
    if (!test.unread_sources.empty() && !test.has_mock_file)
      warn(plan, joined({"The source of the mock provider ", test.unread_sources.front(),
                         " is not read. Load its files, and pass them to Mocks::add."}));
  }

  /// Names the variables that only a file beside the test would set.
  void warn_of_values(const std::string& path, Plan& plan) const {
    const std::vector<TestSettings::Entry>& own = options_.mocks.settings().variables;
    const Loaded file = load_file(path);
    if (!file) warn(plan, joined({"terraform test also reads ", path, ", which has errors."}));
    for (const ArgumentView& value : DocumentAccess::header(*file).arguments()) {
      if (declared_.contains(value.name) && !inputs_.variables.contains(value.name) &&
          std::ranges::find(own, value.name, &TestSettings::Entry::name) == own.end())
        warn(plan, joined({"terraform test takes var.", value.name, " from ", path,
                           ". Pass that value in OfflineOptions::variables."}));
    }
  }

  static void warn(Plan& plan, std::string_view detail) {
    Diagnostic warning = to_diagnostic({rules::invalid_mock, text::printable(detail)});
    warning.severity = Severity::warning;
    plan.diagnostics.add(std::move(warning));
  }

  /// Returns the plan for a configuration with errors.
  Plan failed(const Diagnostics& problems) {
    has_seen_all_ = false;
    outputs_.reset();
    Plan result;
    for (const Diagnostic& problem : problems) result.diagnostics.add(problem);
    return result;
  }

  /// The options may replace the values in `.tfvars` files. The planner checks those that remain.
  static Diagnostics without_replaced_values(const Diagnostics& problems) {
    Diagnostics out;
    for (const Diagnostic& problem : problems) {
      if (file_kind(problem.range.file) != FileKind::variables ||
          !problem.violates(rules::failed_validation, rules::invalid_variable_value,
                            rules::null_module_argument))
        out.add(problem);
    }
    return out;
  }

  const OfflineOptions& options_;
  JsonValue variables_;
  PlanInputs inputs_;
  /// The variables of the roots.
  std::set<std::string, std::less<>> declared_{};
  bool has_seen_all_ = true;
  bool allows_missing_modules_ = false;
  /// Those of the last plan, unless it failed.
  std::optional<std::vector<std::pair<std::string, Traced>>> outputs_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
