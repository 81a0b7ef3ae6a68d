// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>
#include <tfpp/impl/features/check/rules/features.hpp>
#include <tfpp/impl/features/check/rules/module_source.hpp>
#include <tfpp/impl/features/check/rules/module_under_test.hpp>
#include <tfpp/impl/features/check/rules/references.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>
#include <tfpp/impl/language/syntax/address/object_steps.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <utility>

namespace tfpp::detail {

/// The names that a test file declares.
class TestFileNames {
 public:
  TestFileNames(const Document& document, ModulesUnderTest& modules) {
    for (const BlockView& block : document.blocks()) {
      const grammar::BlockType& row = block.row();
      if (row == grammar::run_block) {
        ModuleUnderTest* module = modules.tested_by(block);
        runs_.emplace(block.label(0), Run{runs_.size(), module});
        has_other_modules_ = has_other_modules_ || module != &modules.own();
      }
      if (row == grammar::variables_block) add_variables(block);
      if (row == grammar::variable_block) variables_.insert(block.label(0));
      if (row == grammar::test_provider_block || row == grammar::mock_provider_block)
        add_provider(block);
    }
  }

  /// A `run` block.
  struct Run {
    /// The position of the run in its file.
    std::size_t number = 0;
    /// The module under test, or null if it is unknown.
    ModuleUnderTest* module = nullptr;
  };
  [[nodiscard]] const Run* run(std::string_view name) const {
    const auto found = runs_.find(name);
    return found == runs_.end() ? nullptr : &found->second;
  }
  [[nodiscard]] bool has_variable(std::string_view name) const { return variables_.contains(name); }
  /// Returns whether the top-level `variables` block sets a variable.
  [[nodiscard]] bool sets_variable(std::string_view name) const { return set_.contains(name); }
  [[nodiscard]] bool has_provider(const ProviderName& provider) const {
    return providers_.contains(joined({provider.name, ".", provider.alias}));
  }
  /// Returns whether any run has its own `module` block.
  [[nodiscard]] bool has_other_modules() const noexcept { return has_other_modules_; }

 private:
  void add_variables(const BlockView& values) {
    for (const ArgumentView& value : values.arguments()) {
      variables_.insert(value.name);
      set_.insert(value.name);
    }
  }
  void add_provider(const BlockView& block) {
    const std::string alias = block.argument("alias").try_as<std::string>().value_or("");
    providers_.insert(joined({block.label(0), ".", alias}));
  }

  std::unordered_map<std::string_view, Run> runs_{};
  std::unordered_set<std::string_view> set_{};
  std::unordered_set<std::string_view> variables_{};
  std::unordered_set<std::string> providers_{};
  bool has_other_modules_ = false;
};

/// Checks test files against the module under test, as `terraform test` does.
class TestFileCheck : public RuleCheck {
 public:
  explicit TestFileCheck(const RuleContext& context)
      : RuleCheck(context), modules_(context.module, context.folders, context.problems) {
    for (const CheckedFile& file : module_.files(FileKind::variables)) {
      for (const ArgumentView& value : DocumentAccess::header(*file.document).view().arguments())
        given_.insert(value.name);
    }
  }

  void on_finish() override {
    for (const CheckedFile& file : module_.files(FileKind::test)) {
      const TestFileNames names(*file.document, modules_);
      for (const BlockView& block : file.document->blocks()) check(names, block);
    }
  }

 private:
  void check(const TestFileNames& names, const BlockView& block) {
    const bool is_run = block.row() == grammar::run_block;
    ModuleUnderTest* module = names.has_other_modules() ? nullptr : &modules_.own();
    if (is_run) {
      module = modules_.tested_by(block);
      modules_.check_source(block);
      check_providers(names, block);
      if (const BlockView call = block.static_block(grammar::run_module_block.name))
        ModuleSourceCheck(module_, problems_).on_block(call);
    }
    check_mock_values(block);
    check_targets(block, module);
    for_each_value_in(block, [&](const ValuePosition& position) {
      if (problems_.is_full()) return;
      const TextRole role = role_at(position);
      with_syntax_as(position.value, role,
                     [&](const SyntaxTree& tree) { check(names, {position, role, tree}, module); });
    });
  }

  void check_targets(const BlockView& block, ModuleUnderTest* module) {
    const bool is_known = module != nullptr;
    TestTargetCheck& targets = (is_known ? *module : modules_.own()).targets();
    if (is_override(block)) targets.check_override(block, is_known);
    for (const BlockView& nested : block.blocks()) {
      if (is_override(nested)) targets.check_override(nested, is_known);
      if (nested.row() == grammar::plan_options_block) targets.check_options(nested);
    }
  }
  /// The versions that read the values of overrides as literals require an object at once.
  void check_mock_values(const BlockView& block) {
    if (module_.evaluates(grammar::Reading::mock_data)) return;
    for (const BlockView& nested : block.blocks()) check_mock_values(nested);
    if (!is_override(block) && !module_.is_for_opentofu()) return;
    for (const ArgumentView& argument : block.arguments()) {
      const ValueReader& value = argument.value;
      const bool is_computed = is_written_expression(value);
      if (place_of(value).reading != grammar::Reading::mock_data || value.is_object() ||
          is_computed)
        continue;
      problems_.add({rules::mock_values,
                     module_.is_for_opentofu() ? std::string("Object expected")
                                               : joined({"Invalid ", argument.name, " attribute"}),
                     joined({argument.name, " must be an object that maps names to values."})},
                    part_of(value));
    }
  }

  static bool is_override(const BlockView& block) noexcept {
    return block.row() == grammar::override_resource_block ||
           block.row() == grammar::override_data_block ||
           block.row() == grammar::override_ephemeral_block ||
           block.row() == grammar::override_module_block;
  }

  void check_providers(const TestFileNames& names, const BlockView& run) {
    for (const ObjectMember& member : if_literal(run.argument("providers")).members()) {
      if (!is_written_string(member.value)) continue;
      const std::string_view text = text_in(member.value);
      if (names.has_provider(provider_name(text))) continue;
      problems_.add(
          {rules::undeclared_test_provider, joined({"Missing provider definition for ", text}),
           joined({"The test file has no provider or mock_provider block for ", text,
                   ". A run can use only the providers that its file declares."})},
          part_of(member.value));
    }
  }

  // Expressions.

  /// @param module the module under test, or null if it is unknown
  void check(const TestFileNames& names, const CheckedExpression& expression,
             ModuleUnderTest* module) {
    if (expression.block().row() == grammar::variables_block) {
      check_calls(expression, true);
      TypeArguments types(expression.tree);
      return expression.for_each_reference([&](const SyntaxNode& node) {
        if (types.contain(node)) return;
        check_shared_value(names, expression, ReferenceSteps(node), module);
      });
    }
    if (expression.block().row() != grammar::run_block) return;
    const bool is_assert = expression.is_inside(grammar::assert_block);
    const bool is_value = expression.is_inside(grammar::variables_block);
    const bool is_expected = expression.argument_role() == grammar::Role::expected_failures;
    if (is_assert || is_value) check_calls(expression, is_value);
    TypeArguments types(expression.tree);
    expression.for_each_reference([&](const SyntaxNode& node) {
      if (types.contain(node)) return;
      const ReferenceSteps steps(node);
      if (is_assert) check_asserted(names, expression, steps, module);
      if (is_value) check_value(names, expression, steps, module);
      if (is_expected) check_expected(expression, steps, module);
    });
  }

  /// Finds the function calls that the target does not support.
  /// @param is_value whether the expression is in a `variables` block
  void check_calls(const CheckedExpression& expression, bool is_value) {
    if (!module_.target()) return;
    constexpr grammar::Since since = grammar::test_variable_functions_since;
    if (!is_value || module_.has(since))
      return FeatureCheck(module_, problems_).on_expression(expression);
    visit(expression.tree.root(), [&](const SyntaxNode& node) {
      if (node.kind() != SyntaxKind::call) return Visit::inside;
      problems_.add({rules::newer_feature, "Function calls not allowed",
                     grammar::unavailable_text("function calls in the variables of a test", since,
                                               *module_.target())},
                    expression.part(node));
      return Visit::stop;
    });
  }

  bool check_reserved(const CheckedExpression& expression, const ReferenceSteps& steps) {
    if (!is_reserved_test_root(steps[0])) return false;
    report(expression, steps, 0, reserved_name(steps[0]));
    return true;
  }

  /// Checks a reference in the condition or error message of an assertion.
  void check_asserted(const TestFileNames& names, const CheckedExpression& expression,
                      const ReferenceSteps& steps, ModuleUnderTest* module) {
    if (check_reserved(expression, steps)) return;
    if (steps.starts_with(grammar::run_block) && !module_.has(grammar::asserted_runs_since)) {
      const std::string detail = grammar::unavailable_text(
          "a reference to a run in an assertion", grammar::asserted_runs_since, *module_.target());
      return report(expression, steps, 1,
                    {rules::newer_feature, "Unknown variable",
                     detail + " Pass the value through the variables block of this run."});
    }
    if (steps.starts_with(grammar::run_block) && steps.is_name(1))
      return check_run(names, expression, steps, "Reference to undeclared run block",
                       "Reference to unevaluated run block");
    if (steps.starts_with(grammar::check_block) && steps.is_name(1)) {
      return report(
          expression, steps, 1,
          {rules::check_out_of_place,
           "A check block cannot be used as a value. It can appear only in expect_failures."});
    }
    if (module == nullptr) return;
    if (steps.starts_with(grammar::output_block) && steps.is_name(1))
      return check_output(expression, steps, *module);
    const bool is_given_variable = steps.starts_with(AddressKind::variable) &&
                                   (names.has_variable(steps[1]) || given_.contains(steps[1]) ||
                                    has_own_variable(expression.block(), steps[1]));
    if (!is_given_variable) module->references().check_reference(expression, steps);
  }
  static bool has_own_variable(const BlockView& run, std::string_view name) {
    return run.static_block(grammar::variables_block.name).argument(name).exists();
  }

  void check_run(const TestFileNames& names, const CheckedExpression& expression,
                 const ReferenceSteps& steps, std::string_view unknown,
                 std::string_view unavailable) {
    const TestFileNames::Run* run = names.run(steps[1]);
    if (run == nullptr) {
      return report(expression, steps, 1,
                    {rules::undeclared_run, std::string(unknown),
                     joined({"There is no run \"", steps[1], "\" in the file."})});
    }
    if (run->number >= names.run(expression.block().label(0))->number) {
      return report(expression, steps, 1,
                    {rules::later_run, std::string(unavailable),
                     joined({"The run \"", steps[1],
                             "\" has not finished at this point. A run can refer only to earlier "
                             "runs in the file."})});
    }
    if (run->module != nullptr && steps.is_name(2))
      check_output_of_run(expression, steps, *run->module);
  }
  void check_output_of_run(const CheckedExpression& expression, const ReferenceSteps& steps,
                           const ModuleUnderTest& module) {
    if (module.has_output(steps[2])) return;
    report(expression, steps, 2,
           {rules::unknown_output, joined({"The run \"", steps[1], "\" has no output \"", steps[2],
                                           "\", because its module does not declare it.",
                                           module.suggest_output(steps[2])})});
  }

  void check_output(const CheckedExpression& expression, const ReferenceSteps& steps,
                    const ModuleUnderTest& module) {
    if (module.has_output(steps[1])) return;
    report(expression, steps, 1,
           {rules::undeclared_output,
            joined({"There is no output \"", steps[1], "\" in the module under test.",
                    module.suggest_output(steps[1])})});
  }

  [[nodiscard]] bool is_only_set_by_file(const TestFileNames& names, std::string_view name) const {
    return names.sets_variable(name) && !given_.contains(name);
  }

  /// Reports a reference that the target does not support, and returns whether it does.
  bool require(const grammar::Since& since, std::string_view feature,
               const CheckedExpression& expression, const ReferenceSteps& steps) {
    if (module_.has(since)) return true;
    report(expression, steps, 1,
           {rules::newer_feature, "Reference not allowed",
            grammar::unavailable_text(feature, since, *module_.target())});
    return false;
  }

  /// Checks a reference in the top-level `variables` block.
  void check_shared_value(const TestFileNames& names, const CheckedExpression& expression,
                          const ReferenceSteps& steps, const ModuleUnderTest* module) {
    if (!steps.starts_with(grammar::run_block) && !steps.starts_with(AddressKind::variable)) {
      return report(expression, steps, steps.size() - 1,
                    {rules::reference_in_test_variables,
                     "The top-level variables of a test file can refer only to variables and to "
                     "runs, and not to the module under test."});
    }
    if (!module_.target() || !steps.is_name(1)) return;
    if (steps.starts_with(grammar::run_block))
      require(grammar::test_variable_runs_since, "a reference to a run in the top-level variables",
              expression, steps);
    if (!steps.starts_with(AddressKind::variable) ||
        !require(grammar::test_variable_references_since, "a reference in the top-level variables",
                 expression, steps))
      return;
    if (steps[1] == place_of(expression.position.value).name) {
      // Without chains, the name means the value from outside the file.
      if (!module_.has(grammar::test_variable_chains_since)) return;
      return report(expression, steps, 1,
                    {rules::reference_in_test_variables, joined({"Self reference: var.", steps[1]}),
                     "A top-level variable of a test file cannot refer to itself. Give the value "
                     "from outside another name."});
    }
    // OpenTofu accepts it if the module declares the variable, which an unknown module may do.
    const bool may_work = module_.target()->product == grammar::Product::opentofu &&
                          (module == nullptr || !module->lacks_variable(steps[1]));
    if (is_only_set_by_file(names, steps[1]) && !may_work)
      require(grammar::test_variable_chains_since,
              "a reference from one top-level variable to another", expression, steps);
  }

  /// Checks a reference in the `variables` block of a run.
  void check_value(const TestFileNames& names, const CheckedExpression& expression,
                   const ReferenceSteps& steps, const ModuleUnderTest* module) {
    if (steps.starts_with(AddressKind::variable)) {
      if (module != nullptr && steps.is_name(1) && is_only_set_by_file(names, steps[1]) &&
          module->lacks_variable(steps[1]))
        require(grammar::undeclared_test_variables_since,
                "a reference to a top-level variable that the module does not declare", expression,
                steps);
      return;
    }
    if (steps.starts_with(grammar::run_block) && steps.is_name(1))
      return check_run(names, expression, steps, "Reference to unknown run block",
                       "Reference to unavailable run block");
    report(expression, steps, steps.size() - 1,
           {rules::reference_in_test_variables,
            "The variables block of a run can refer only to earlier runs and to file-level "
            "variables."});
  }

  void check_expected(const CheckedExpression& expression, const ReferenceSteps& steps,
                      const ModuleUnderTest* module) {
    if (check_reserved(expression, steps) || !steps.is_name(1)) return;
    const bool is_output = steps.starts_with(grammar::output_block);
    const bool is_check = steps.starts_with(grammar::check_block);
    const AddressKind kind = ObjectSteps::read(steps).kind;
    const bool is_resource = is_resource_mode(kind);
    const bool is_variable = kind == AddressKind::variable;
    if ((!is_output && !is_check && !is_resource && !is_variable) ||
        steps.starts_with(grammar::run_block)) {
      return report(
          expression, steps, steps.size() - 1,
          {rules::invalid_expected_failure,
           "expect_failures can list only variables, outputs, check blocks and resources."});
    }
    if (module == nullptr) return;
    const ModuleUnderTest::Expected expected = module->expected(steps);
    if (expected == ModuleUnderTest::Expected::can_fail) return;
    report(
        expression, steps, steps.size() - 1,
        {rules::unknown_expected_failure,
         expected == ModuleUnderTest::Expected::is_missing
             ? "There is no such object in the module under test, so it cannot fail."
             : joined({"This object has no ", condition_of(kind, is_output),
                       ", so it cannot fail as expected. Add a condition or remove the entry."})});
  }
  static std::string_view condition_of(AddressKind kind, bool is_output) noexcept {
    if (is_output) return "precondition";
    return kind == AddressKind::variable ? "validation" : "precondition or postcondition";
  }

  void report(const CheckedExpression& expression, const ReferenceSteps& steps, std::size_t last,
              Finding finding) {
    problems_.add(std::move(finding), part_of(expression.position.value, steps, last));
  }

  ModulesUnderTest modules_;
  /// The variables that are set in variable definitions files.
  std::unordered_set<std::string_view> given_{};
};

}  // namespace tfpp::detail
