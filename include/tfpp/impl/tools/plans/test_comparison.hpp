// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/plans/offline.hpp>
#include <tfpp/impl/tools/plans/offline_planner.hpp>
#include <tfpp/load.hpp>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Compares an offline plan with a real one, and with Terraform's test command on the same mocks.
class TestComparison {
 public:
  /// The arguments must outlive this object.
  TestComparison(const OfflineOptions& options, const PlanInputs& inputs,
                 const LoadedDirectory& module, const RemoteStates& states)
      : options_(options), inputs_(inputs), module_(module), states_(states) {
    for (const TestSettings::Entry& one : test_.variables) set_by_test_.insert(one.name);
    for (const TestSettings::Entry& one : test_.declarations) declared_by_test_.insert(one.name);
  }

  /// Adds a warning for each difference, or replaces a plan that the test would not fail.
  void complete(Plan& plan) const {
    if (!plan.ok) plan_without_types(plan);
    if (plan.ok || test_.only_plans) plan_as_test(plan);
    if (plan.ok) plan_without_computed(plan);
    warn_of_choices(plan);
    warn_of_tuples(plan);
    if (plan.ok || inputs_.made_up.empty()) return;
    std::string names;
    for (const std::string& name : inputs_.made_up) names.append(names.empty() ? "" : ", ") += name;
    warn(plan, joined({"As in terraform test, these are empty unless a mock gives them a value: ",
                       names, "."}));
  }

 private:
  [[nodiscard]] Plan planned_again(MockTable::Hiding hiding) const {
    PlanSettings settings = static_cast<const PlanSettings&>(inputs_);
    if (hiding == MockTable::Hiding::computed) settings.allows_deferral = false;
    PlanInputs inputs{std::move(settings), MockTable(options_.mocks, hiding)};
    return OfflinePlanner(module_, {}, inputs, states_).run();
  }

  static bool doubts_more_imports(const Plan& other, const Plan& plan) {
    const auto is_import = [](const Diagnostic& one) {
      return one.address == grammar::import_block.name;
    };
    return std::ranges::count_if(other.diagnostics, is_import) >
           std::ranges::count_if(plan.diagnostics, is_import);
  }

  /// Replaces a plan that may fail only because the values of a test have not been converted to the
  /// provider's types. Its errors stay as warnings.
  void plan_without_types(Plan& plan) const {
    const auto is_certain = [](const Diagnostic& one) {
      return one.severity == Severity::error &&
             !one.violates(rules::invalid_for_each_argument, rules::unsupported_attribute);
    };
    const auto is_block = [](const Mock& mock) { return mock.origin != Mock::Origin::call; };
    if (std::ranges::none_of(Access::all(options_.mocks), is_block) ||
        std::ranges::any_of(plan.diagnostics, is_certain))
      return;
    Plan later = planned_again(MockTable::Hiding::untyped);
    if (!later.ok) return;
    later.schemas = plan.schemas;
    for (Diagnostic problem : std::exchange(plan, std::move(later)).diagnostics) {
      if (std::exchange(problem.severity, Severity::warning) == Severity::error)
        plan.diagnostics.add(std::move(problem));
    }
    warn(plan,
         "The collections in the mocks are left unknown, because they fail the plan unless the "
         "provider gives them other types. Pass OfflineOptions::schemas.");
  }

  /// Plans again as Terraform's test command does. Names the instances that it cannot know, or
  /// replaces a plan that fails only because it knows more.
  void plan_as_test(Plan& plan) const {
    const std::optional<Target> target = options_.target ? options_.target : loaded_target(module_);
    if ((target && !is_terraform(target)) ||
        std::ranges::none_of(Access::all(options_.mocks), MockTable::is_early))
      return;
    const std::set<std::string_view> known(plan.left_out.begin(), plan.left_out.end());
    Plan later = planned_again(MockTable::Hiding::early);
    if (!plan.ok) {
      if (!later.ok) return;
      later.schemas = plan.schemas;
      plan = std::move(later);
      return warn(plan,
                  "The mocks of resources are left unknown, as in terraform test. Their values "
                  "would fail an apply.");
    }
    if (doubts_more_imports(later, plan))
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

  /// Names the instances that a real plan may not know, and the errors that it has, because it
  /// lacks the mocks of resources, modules and functions.
  void plan_without_computed(Plan& plan) const {
    const auto may_hide = [&](const Mock& mock) {
      return MockTable::gives_computed(mock) ||
             (mock.origin == Mock::Origin::call && !states_.empty());
    };
    if (std::ranges::none_of(Access::all(options_.mocks), may_hide)) return;
    const auto is_late = [](const Diagnostic& one) {
      return one.cause == Cause::late_instances || one.cause == Cause::late_reads;
    };
    std::set<std::string, std::less<>> excused(plan.mocked_modules.begin(),
                                               plan.mocked_modules.end());
    excused.insert(plan.left_out.begin(), plan.left_out.end());
    for (const Diagnostic& problem : plan.diagnostics)
      if (is_late(problem)) excused.insert(problem.address);
    const auto is_excused = [&](std::string_view address) {
      for (std::size_t end = 0; (end = address.find('.', end + 1)) != std::string_view::npos;)
        if (excused.contains(address.substr(0, end))) return true;
      return excused.contains(address);
    };
    const Plan real = planned_again(MockTable::Hiding::computed);
    if (doubts_more_imports(real, plan))
      warn(plan,
           "An import is known only because a mock stands for new resources. Terraform may refuse "
           "to plan it before those exist.");
    for (const Diagnostic& problem : real.diagnostics) {
      const bool is_certain =
          problem.severity == Severity::error &&
          problem.violates(rules::invalid_for_each_argument, rules::invalid_count_argument);
      // Nobody is told of the instances in a mocked module.
      if (problem.severity == Severity::error && (!is_certain || is_excused(problem.address)) &&
          !problem.violates(rules::unplanned)) {
        warn(plan, joined({"Only its mocks let the plan pass. Without them, ", problem.address,
                           " fails: ", problem.summary, "."}));
      }
      if ((!is_certain && !is_late(problem)) || is_excused(problem.address)) continue;
      warn(plan, joined({"The instances of ", problem.address,
                         " are known only because a mock stands for new resources or a late call. "
                         "Terraform refuses to plan them before the apply",
                         is_certain ? "" : ", unless the provider plans the value",
                         ". Derive them from values that are known earlier."}));
    }
  }

  /// Says where the run of a test would plan something else.
  void warn_of_choices(Plan& plan) const {
    const auto last_name = [](std::string_view path) {
      path = path.substr(0, path.find_last_not_of("/.") + 1);
      return path.substr(path.rfind('/') + 1);
    };
    for (const TestSettings::Entry& choice : test_.choices) {
      const bool is_source = choice.name == "source";
      const std::string_view source = is_source ? node_of(choice.value).text() : "";
      if (is_source &&
          (last_name(source).empty() || last_name(source) == last_name(module_.path())))
        continue;
      warn(plan, is_source ? joined({"The run plans the module ", quoted_text(source),
                                     ", not this one. Pass its directory to plan_offline."})
                           : "The run has a target, but an offline plan has all objects.");
    }
    if (!test_.folder.empty() &&
        ModuleFolders::identity_of(test_.folder) != ModuleFolders::identity_of(module_.path())) {
      system::for_each_entry(test_.folder, [&](std::string_view name) {
        const std::string path = joined({test_.folder, name});
        if (FileName(name).is_automatic() && system::type_of(path) != system::FileType::other)
          warn_of_values(path, plan);
      });
    }
    for (const TestSettings::Entry& value : test_.variables) warn_of_variable(value, plan);
    for (const TestSettings::Entry& passed : test_.providers) warn_of_provider(passed, plan);
    for (const CheckResult& result : plan.checks) {
      if (test_.only_plans && result.status == "unknown" &&
          result.address.starts_with(joined({grammar::check_block.name, "."})))
        warn(plan, joined({"A run with command = plan fails if ", result.address,
                           " is known only after apply. Mock the values that it needs."}));
    }
    if (!test_.unread_sources.empty() && !test_.has_mock_file)
      warn(plan, joined({"The source of the mock provider ", test_.unread_sources.front(),
                         " is not read. Load its files, and pass them to Mocks::add."}));
  }

  void warn_of_variable(const TestSettings::Entry& value, Plan& plan) const {
    if (value.is_of_run && !is_declared(value.name))
      warn(plan, joined({"The run sets var.", value.name, ", which the module does not declare."}));
    if (!value.is_of_run && declared_by_test_.contains(value.name))
      warn(plan, joined({"The test both declares var.", value.name,
                         " and sets it in variables. terraform test refuses that; give the "
                         "declaration a default."}));
    for_each_reference_in(ValueReader(node_of(value.value), {}), [&](const SyntaxNode& reference,
                                                                     const ValueReader&) {
      const ReferenceSteps steps(reference);
      if (!steps.starts_with(AddressKind::variable) || is_declared(steps[1]) ||
          set_by_test_.contains(steps[1]) || declared_by_test_.contains(steps[1]))
        return;
      warn(plan, joined({"The test's value of var.", value.name, " refers to var.", steps[1],
                         ", which neither the test nor the module has."}));
    });
  }

  void warn_of_provider(const TestSettings::Entry& passed, Plan& plan) const {
    const std::string_view name = node_of(passed.value).text();
    // A run may have been added without its file.
    if ((!test_.configurations.empty() || test_.has_test_file) &&
        !std::ranges::contains(test_.configurations, name, &TestSettings::Entry::name))
      warn(plan,
           joined({"The run passes the provider ", name, ", which the test does not define."}));
    if (type_of_provider(name) != type_of_provider(passed.name))
      warn(plan, joined({"The run passes ", name, " as ", passed.name,
                         ", which is another provider. terraform test refuses that."}));
  }

  [[nodiscard]] std::string type_of_provider(std::string_view reference) const {
    const std::string_view name = provider_name(reference).name;
    for (const BlockView& block : module_.partial().blocks(grammar::terraform_block.name)) {
      const std::string_view source =
          text_in(if_literal(block.static_block("required_providers").argument(name))["source"]);
      if (!source.empty()) return std::string(source.substr(source.rfind('/') + 1));
    }
    return std::string(name);
  }

  /// Only the user knows the types in another root's state, or in a module that cannot be read.
  void warn_of_tuples(Plan& plan) const {
    const auto is_untyped = [](const Mock& mock) {
      return mock.origin == Mock::Origin::call &&
             (mock.kind == Mock::Kind::module ||
              if_literal({node_of(mock.values), {}})[remote_state_outputs].exists());
    };
    const auto wants_set = [](const Diagnostic& one) {
      return one.severity == Severity::error && one.violates(rules::invalid_for_each_argument);
    };
    if (std::ranges::any_of(plan.diagnostics, wants_set) &&
        std::ranges::any_of(Access::all(options_.mocks), is_untyped))
      warn(plan,
           "A List in the mock of an output is a tuple. If the output is a set, mock it with "
           "fn::toset.");
  }

  /// Names the variables that only a file beside the test would set.
  void warn_of_values(const std::string& path, Plan& plan) const {
    const Loaded file = load_file(path);
    if (!file) warn(plan, joined({"terraform test also reads ", path, ", which has errors."}));
    for (const ArgumentView& value : DocumentAccess::header(file.partial()).arguments()) {
      if (is_declared(value.name) && !inputs_.variables.contains(value.name) &&
          !set_by_test_.contains(value.name))
        warn(plan, joined({"terraform test takes var.", value.name, " from ", path,
                           ". Pass that value in OfflineOptions::variables."}));
    }
  }

  [[nodiscard]] bool is_declared(std::string_view variable) const {
    return text::is_identifier(variable) && module_.partial().find(joined({"var.", variable}));
  }

  static void warn(Plan& plan, std::string_view detail) {
    plan.diagnostics.add(mock_warning(text::printable(detail)));
  }

  const OfflineOptions& options_;
  const TestSettings& test_ = Access::settings(options_.mocks);
  const PlanInputs& inputs_;
  const LoadedDirectory& module_;
  const RemoteStates& states_;
  std::set<std::string_view> set_by_test_{};
  std::set<std::string_view> declared_by_test_{};
};

}  // namespace tfpp::detail
