// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/check/options.hpp>
#include <tfpp/impl/document/view/block_walk.hpp>
#include <tfpp/impl/features/check/module/overrides.hpp>
#include <tfpp/impl/features/check/module/scope.hpp>
#include <tfpp/impl/features/check/rule_list.hpp>
#include <tfpp/impl/features/check/rule_selection.hpp>

#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Walks a module once, and passes its parts to the rules of rule_list.hpp.
class ModuleCheck {
 public:
  /// @param disabled the ids of the rules that are not reported
  /// @param folders the cache of called modules
  /// @param root the module in whose directory Terraform runs
  ModuleCheck(const CheckedModule& module, const std::vector<std::string>& disabled, bool lint,
              const CustomRules& custom_rules, ModuleFolders& folders, const CheckedModule& root)
      : module_(module),
        custom_rules_(custom_rules),
        problems_(disabled),
        overrides_(module),
        scope_(module, overrides_, ModulePlace::of(module.folder(), root.folder())),
        children_(module, overrides_, folders),
        context_{module,    &module == &root, root,     overrides_, scope_,
                 children_, folders,          disabled, problems_},
        rules_(built_in_rules(context_, lint)) {
    scope_.validate_with(children_.lookup());
  }
  ModuleCheck(const ModuleCheck&) = delete;
  ModuleCheck& operator=(const ModuleCheck&) = delete;
  ~ModuleCheck() = default;

  [[nodiscard]] const ChildModules& child_modules() const noexcept { return children_; }

  [[nodiscard]] CheckProblems run() {
    for (const std::unique_ptr<RuleCheck>& check : rules_.all) check->on_start();
    for (const CheckedFile& file : module_.files()) check_file(*file.document);
    for (const std::unique_ptr<RuleCheck>& check : rules_.all) check->on_finish();
    return std::move(problems_);
  }

 private:
  void check_file(const Document& file) {
    for (const std::unique_ptr<RuleCheck>& check : rules_.all) check->on_file(file);
    if (file.kind() != FileKind::configuration) return;
    for (const BlockView& block : file.blocks()) check_block(block);
    custom_rules_.check(file, module_.merged(), problems_);
  }

  void check_block(const BlockView& block) {
    for (RuleCheck* check : rules_.for_blocks) check->on_block(block);
    const auto visit = [&](const ValuePosition& position) { check_value(position); };
    if (rules_.for_values.empty()) return walk_expressions(node_of(block), visit);
    for_each_value_in(block, visit);
  }

  void check_value(const ValuePosition& position) {
    if (problems_.is_full()) return;
    for (RuleCheck* check : rules_.for_values) check->on_value(position);
    const TextRole role =
        is_backend_template(position) ? TextRole::template_text : role_at(position);
    if (role == TextRole::data || is_literal_for_target(position)) return;
    with_syntax_as(position.value, role,
                   [&](const SyntaxTree& tree) { check_expression({position, role, tree}); });
  }

  /// Only OpenTofu evaluates the strings in a backend's settings.
  [[nodiscard]] bool is_backend_template(const ValuePosition& position) const {
    constexpr grammar::Reading reading = grammar::Reading::backend_argument;
    return module_.is_for_opentofu() && place_of(position.value).reading == reading &&
           module_.has(grammar::expression_since(reading)) &&
           role_of(node_of(position.value), grammar::Reading::expression, position.is_key) ==
               TextRole::template_text;
  }

  /// Returns whether only other versions than the target evaluate a value.
  [[nodiscard]] bool is_literal_for_target(const ValuePosition& position) const {
    if (!module_.target()) return false;
    const grammar::Reading reading = place_of(position.value).reading;
    if (is_live(reading) && !module_.evaluates(reading)) return true;
    return !module_.has(grammar::import_id_expression_since) &&
           place_of(position.value).role() == grammar::Role::import_id;
  }

  void check_expression(const CheckedExpression& expression) {
    if (overrides_.replace(expression.position)) {
      for (const std::unique_ptr<RuleCheck>& check : rules_.all)
        check->on_replaced_expression(expression);
    } else {
      for (RuleCheck* check : rules_.for_expressions) check->on_expression(expression);
    }
  }

  const CheckedModule& module_;
  const CustomRules& custom_rules_;
  CheckProblems problems_;
  Overrides overrides_;
  ModuleScope scope_;
  ChildModules children_;
  RuleContext context_;
  RuleSet rules_;
};

}  // namespace tfpp::detail
