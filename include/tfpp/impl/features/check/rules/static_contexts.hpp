// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/expr/reference_walk.hpp>
#include <tfpp/impl/features/check/module/referenced_block.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>

#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace tfpp::detail {

/// Returns the variables on which the sources, versions and provider instances of a module depend.
inline std::unordered_set<std::string> static_variables(const CheckedModule& module) {
  std::vector<ValueReader> pending;
  for (const BlockView& block : module.merged().blocks()) {
    if (block.row() == grammar::provider_block) pending.push_back(block.argument("for_each"));
    if (block.row() == grammar::module_block)
      pending.insert(pending.end(), {block.argument("source"), block.argument("version")});
  }
  std::unordered_map<std::string_view, ValueReader> locals;
  for (const ArgumentView& local : module.merged().locals())
    locals.emplace(local.name, local.value);
  std::unordered_set<std::string> variables;
  while (!pending.empty()) {
    const ValueReader value = pending.back();
    pending.pop_back();
    for_each_reference_in(value, [&](const SyntaxNode& reference, const ValueReader&) {
      const ReferenceSteps steps(reference);
      if (steps.starts_with(AddressKind::variable)) variables.emplace(steps[1]);
      if (!steps.starts_with(AddressKind::local)) return;
      if (const auto local = locals.extract(steps[1])) pending.push_back(local.mapped());
    });
  }
  return variables;
}

/// Checks the values that OpenTofu evaluates before it reads the state: the source and version of a
/// module call, the `for_each` of a provider, and the settings of the backend and of encryption.
/// They cannot refer to resources or module outputs, not even in a branch that is not taken.
/// Neither can the arguments that a local module uses for such values.
class StaticContextCheck : public ContextCheck {
 public:
  using ContextCheck::ContextCheck;

  /// Visits each local value at most once.
  void on_expression(const CheckedExpression& expression) override {
    if (!is_static(expression)) return;
    const ValueReader& value = expression.position.value;
    for_each_reference(expression.tree, {},
                       [&](const SyntaxNode& node, const std::vector<std::string_view>&) {
                         check_reference(node, value, {});
                       });
    while (!pending_.empty()) {
      const ValueReader local = pending_.back();
      pending_.pop_back();
      for_each_reference_in(local, [&](const SyntaxNode& node, const ValueReader& text) {
        check_reference(node, text, expression.part());
      });
    }
    if (expression.reading() == grammar::Reading::module_address &&
        has_mark(marks_of(scope_.evaluate(value).value), EvaluatedMarks::sensitive)) {
      problems_.add({rules::static_context, "Sensitive value not allowed",
                     "The source of a module is stored and displayed, so it cannot be sensitive."},
                    expression.part());
    }
  }

 private:
  bool is_static(const CheckedExpression& expression) {
    using grammar::Reading;
    if (module_.is_for_terraform()) return false;
    const grammar::BlockType& row = expression.block().row();
    if (row == grammar::provider_block) return expression.is_argument_of_top("for_each");
    if (row == grammar::terraform_block && is_root_ && !expression.position.nested.empty()) {
      const grammar::BlockType& setting = expression.position.nested.front().row();
      return (setting == grammar::encryption_block && is_live(expression.reading())) ||
             (module_.target() && expression.reading() == Reading::backend_argument);
    }
    if (!module_.target() || row != grammar::module_block) return false;
    return expression.reading() == Reading::module_address ||
           expression.reading() == Reading::module_version || is_static_argument(expression);
  }

  bool is_static_argument(const CheckedExpression& expression) {
    const CheckedModule* child = children_.called(expression.block().label(0));
    if (child == nullptr || !expression.position.nested.empty()) return false;
    const auto [at, is_new] = variables_.try_emplace(child);
    if (is_new) at->second = static_variables(*child);
    return at->second.contains(std::string(expression.argument()));
  }

  /// @param use the static value, if it reaches the reference through a local value
  void check_reference(const SyntaxNode& reference, const ValueReader& text,
                       const DocumentPart& use) {
    const ReferenceSteps steps(reference);
    if (steps.starts_with(AddressKind::local) && locals_.emplace(steps[1]).second) {
      if (const ValueReader local = scope_.local_source(steps[1]); local.exists())
        pending_.push_back(local);
    }
    // `ReferenceCheck` reports undeclared objects.
    const bool is_module = steps.starts_with(AddressKind::module);
    if (!is_repetition(root_kind(steps[0])) && !ReferencedBlock::of(module_, steps).block) return;
    problems_.add(
        {{rules::static_context,
          is_module ? "Module output not supported in static context"
                    : "Dynamic value in static context",
          "OpenTofu needs this value before it plans, so it can depend only on variables and on "
          "local values derived from them."},
         part_of(text, reference),
         use,
         "the value is needed here"});
  }

  std::unordered_set<std::string> locals_{};
  std::vector<ValueReader> pending_{};
  std::unordered_map<const CheckedModule*, std::unordered_set<std::string>> variables_{};
};

}  // namespace tfpp::detail
