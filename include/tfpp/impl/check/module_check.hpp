// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check/options.hpp>
#include <tfpp/impl/check/module/overrides.hpp>
#include <tfpp/impl/check/module/scope.hpp>
#include <tfpp/impl/check/rule_selection.hpp>
#include <tfpp/impl/check/rules/action_triggers.hpp>
#include <tfpp/impl/check/rules/addresses.hpp>
#include <tfpp/impl/check/rules/attribute_paths.hpp>
#include <tfpp/impl/check/rules/child_modules.hpp>
#include <tfpp/impl/check/rules/computed_keys.hpp>
#include <tfpp/impl/check/rules/conditions.hpp>
#include <tfpp/impl/check/rules/cycles.hpp>
#include <tfpp/impl/check/rules/deprecations.hpp>
#include <tfpp/impl/check/rules/encryption.hpp>
#include <tfpp/impl/check/rules/evaluation.hpp>
#include <tfpp/impl/check/rules/features.hpp>
#include <tfpp/impl/check/rules/likely_mistakes.hpp>
#include <tfpp/impl/check/rules/lint.hpp>
#include <tfpp/impl/check/rules/marks.hpp>
#include <tfpp/impl/check/rules/meta_arguments.hpp>
#include <tfpp/impl/check/rules/module_arguments.hpp>
#include <tfpp/impl/check/rules/module_constants.hpp>
#include <tfpp/impl/check/rules/module_source.hpp>
#include <tfpp/impl/check/rules/moves.hpp>
#include <tfpp/impl/check/rules/plan.hpp>
#include <tfpp/impl/check/rules/planned_types.hpp>
#include <tfpp/impl/check/rules/providers.hpp>
#include <tfpp/impl/check/rules/references.hpp>
#include <tfpp/impl/check/rules/schema_names.hpp>
#include <tfpp/impl/check/rules/settings.hpp>
#include <tfpp/impl/check/rules/static_contexts.hpp>
#include <tfpp/impl/check/rules/test_files.hpp>
#include <tfpp/impl/check/rules/unevaluated.hpp>
#include <tfpp/impl/check/rules/unused.hpp>
#include <tfpp/impl/check/rules/variable_values.hpp>

#include <optional>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Runs all rules over a module.
class ModuleCheck {
 public:
  /// @param folders the cache of called modules
  /// @param root the module in whose directory Terraform runs
  ModuleCheck(const CheckedModule& module, const CheckOptions& options,
              const CustomRules& custom_rules, ModuleFolders& folders, const CheckedModule& root)
      : module_(module),
        options_(options),
        custom_rules_(custom_rules),
        folders_(folders),
        is_root_(&module == &root),
        problems_(options.disabled),
        overrides_(module),
        scope_(module, overrides_, ModulePlace::of(module.folder(), root.folder())),
        child_modules_(module, overrides_, folders, problems_),
        marks_(module, is_root_, child_modules_, overrides_, scope_, problems_) {
    scope_.read_outputs_with(
        [this](const BlockView& call) { return child_modules_.called(call.label(0)); });
  }
  ModuleCheck(const ModuleCheck&) = delete;
  ModuleCheck& operator=(const ModuleCheck&) = delete;
  ~ModuleCheck() = default;

  [[nodiscard]] const ChildModuleCheck& child_modules() const noexcept { return child_modules_; }

  [[nodiscard]] CheckProblems run() {
    if (options_.lint) likely_mistakes_.emplace(module_, problems_);
    settings_.check(is_root_);
    schema_names_.check();
    EncryptionCheck(module_, problems_).check();
    MoveCheck(module_, folders_, problems_).check();
    for (const CheckedFile& file : module_.files()) check_file(*file.document);
    child_modules_.check();
    if (!is_root_) child_modules_.check_as_child();
    EvaluationCheck(module_, overrides_, scope_, problems_).check();
    ModuleArgumentCheck(child_modules_, overrides_, scope_, problems_).check();
    marks_.check();
    cycles_.finish([this](const BlockView& call) { return child_modules_.called(call.label(0)); });
    if (is_root_) {
      PlannedTypeCheck(module_, overrides_, scope_, child_modules_, problems_).check();
      TestFileCheck(module_, folders_, problems_).check();
      VariableValueCheck(module_, problems_).check();
    }
    PlanCheck(module_, is_root_, overrides_, scope_, child_modules_, options_.disabled, problems_)
        .check();
    child_modules_.report_unchecked();
    if (options_.lint) unused_.check();
    UnevaluatedParts(module_, is_root_, child_modules_).soften(problems_.list());
    return std::move(problems_);
  }

 private:
  void check_file(const Document& file) {
    if (file.kind() == FileKind::test) {
      for (const BlockView& block : file.blocks()) conditions_.check(block);
    }
    if (file.kind() != FileKind::configuration) return;
    providers_.check_requirements(file);
    for (const BlockView& block : file.blocks()) check_block(block);
    custom_rules_.check(file, module_.merged(), problems_);
  }

  void check_block(const BlockView& block) {
    conditions_.check(block);
    addresses_.check(block);
    meta_arguments_.check(block);
    attribute_paths_.check(block);
    action_triggers_.check(block);
    providers_.check(block);
    module_sources_.check(block);
    module_constants_.check(block);
    features_.check(block);
    deprecations_.check(block);
    if (likely_mistakes_) {
      lint_.check(block);
      likely_mistakes_->check(block);
      computed_keys_.check(block);
    }
    check_values(block);
  }

  void check_values(const BlockView& block) {
    const auto visit = [&](const ValuePosition& position) { check_value(position); };
    // Only the lint rules and the comparison with a target look at plain data.
    if (likely_mistakes_ || module_.target()) return walk_block(block.node(), visit);
    walk_expressions(block.node(), visit);
  }

  void check_value(const ValuePosition& position) {
    if (problems_.is_full()) return;
    features_.check(position);
    if (likely_mistakes_) {
      lint_.check(position);
      likely_mistakes_->check(position);
    }
    const TextRole role =
        is_backend_template(position) ? TextRole::template_text : role_at(position);
    if (role != TextRole::native && role != TextRole::template_text) return;
    if (is_literal_for_target(position)) return;
    const std::string_view text = text_of(position.value.node());
    const ParsedSyntax parsed =
        role == TextRole::template_text ? parse_template(text) : parse_expression(text);
    // The loader has already reported syntax errors.
    if (parsed.ok()) check_expression({position, role, parsed.tree()});
  }

  /// Only OpenTofu evaluates the strings in a backend's settings.
  [[nodiscard]] bool is_backend_template(const ValuePosition& position) const {
    constexpr grammar::Reading reading = grammar::Reading::backend_argument;
    return module_.is_for_opentofu() && position.value.place().reading == reading &&
           module_.has(grammar::expression_since(reading)) &&
           role_of(read_node(position.value.node()), grammar::Reading::expression,
                   position.is_key) == TextRole::template_text;
  }

  /// Returns whether only other versions than the target evaluate a value.
  [[nodiscard]] bool is_literal_for_target(const ValuePosition& position) const {
    if (!module_.target()) return false;
    const grammar::Reading reading = position.value.place().reading;
    if (is_live(reading) && !module_.evaluates(reading)) return true;
    return !module_.has(grammar::import_id_expression_since) &&
           position.value.place().role() == grammar::Role::import_id;
  }

  void check_expression(const CheckedExpression& expression) {
    if (overrides_.replace(expression.position)) {
      // Terraform applies these rules before it merges override files.
      references_.check_replaced(expression);
      return meta_arguments_.check(expression);
    }
    references_.check(expression);
    meta_arguments_.check(expression);
    attribute_paths_.check(expression);
    action_triggers_.check(expression);
    child_modules_.check(expression);
    cycles_.check(expression);
    features_.check(expression);
    deprecations_.check(expression);
    static_contexts_.check(expression);
    if (likely_mistakes_) {
      lint_.check(expression);
      likely_mistakes_->check(expression);
    }
  }

  const CheckedModule& module_;
  const CheckOptions& options_;
  const CustomRules& custom_rules_;
  ModuleFolders& folders_;
  bool is_root_;
  CheckProblems problems_;
  Overrides overrides_;
  ModuleScope scope_;
  ReferenceCheck references_{module_, problems_};
  MetaArgumentCheck meta_arguments_{module_, problems_};
  SchemaNameCheck schema_names_{module_, problems_};
  AttributePathCheck attribute_paths_{module_, overrides_, scope_, problems_};
  ActionTriggerCheck action_triggers_{module_, problems_};
  ConditionCheck conditions_{module_, problems_};
  AddressCheck addresses_{module_, problems_};
  ProviderCheck providers_{module_, problems_};
  ModuleSourceCheck module_sources_{module_, problems_};
  SettingsCheck settings_{module_, problems_};
  FeatureCheck features_{module_, problems_};
  LintCheck lint_{problems_};
  ComputedKeyCheck computed_keys_{module_, problems_};
  /// Set only if linting is enabled.
  std::optional<LikelyMistakeCheck> likely_mistakes_{};
  UnusedCheck unused_{module_, problems_};
  ChildModuleCheck child_modules_;
  MarkCheck marks_;
  ModuleConstantCheck module_constants_{module_, overrides_, child_modules_, problems_};
  DeprecationCheck deprecations_{module_, is_root_, overrides_, child_modules_, problems_};
  StaticContextCheck static_contexts_{module_, is_root_, child_modules_, scope_, problems_};
  CycleCheck cycles_{module_, overrides_, problems_};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
