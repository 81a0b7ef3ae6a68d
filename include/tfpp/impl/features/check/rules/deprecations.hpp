// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>

#include <cstddef>
#include <string>
#include <utility>

namespace tfpp::detail {

/// Returns the author's explanation with a leading space, or "".
inline std::string deprecation_note(const BlockView& block) {
  const std::string note = block.argument("deprecated").try_as<std::string>().value_or("");
  return note.empty() ? note : joined({" The module says: ", note});
}

/// Warns if a deprecated variable gets a value other than null.
inline void warn_if_deprecated(const BlockView& variable, const ValueReader& value,
                               CheckProblems& problems) {
  if (!variable.argument("deprecated").exists() || value.is_null()) return;
  Finding finding(rules::deprecated, "Deprecated variable got a value",
                  joined({"The variable \"", variable.label(0), "\" is deprecated.",
                          deprecation_note(variable)}));
  finding.severity = Severity::warning;
  problems.add_at_value(std::move(finding), part_of(value), is_secret_variable(variable));
}

/// Checks the `deprecated` arguments of variables and outputs, and warns where these are used.
class DeprecationCheck : public ContextCheck {
 public:
  using ContextCheck::ContextCheck;

  void on_block(const BlockView& block) override {
    const grammar::BlockType& row = block.row();
    if (row == grammar::module_block) check_call(block);
    if (row != grammar::variable_block && row != grammar::output_block) return;
    const ValueReader note = block.argument("deprecated");
    if (!note.exists()) return;
    const bool is_output = row == grammar::output_block;
    if (is_output && is_root_ && module_.is_for_terraform()) {
      problems_.add({rules::deprecated_root_output,
                     "Only the outputs of a child module can be deprecated. Remove the argument."},
                    part_of(note));
    }
    const std::string text = note.try_as<std::string>().value_or("?");
    if (!module_.is_for_opentofu() || text.find_first_not_of(" \t\r\n") != std::string::npos)
      return;
    problems_.add({rules::empty_deprecation,
                   is_output ? "Invalid `deprecated` attribute" : "Invalid `deprecated` value",
                   "The message is empty. Say what to use instead, or remove the argument."},
                  is_output ? part_of(note) : part_of(block));
  }

  /// Checks the references to the outputs of child modules.
  void on_expression(const CheckedExpression& expression) override {
    if (!children_.has_calls() || !is_live(expression.reading())) return;
    expression.for_each_reference([&](const SyntaxNode& node) {
      if (root_kind(node.text()) == AddressKind::module) check_output(expression, node);
    });
  }

 private:
  void check_call(const BlockView& call) {
    const CheckedModule* child = children_.called(call.label(0));
    if (child == nullptr) return;
    for (const ArgumentView& argument : call.arguments()) {
      const BlockView variable = child->find(grammar::variable_block.name, {argument.name});
      if (variable && !overrides_.replace(call, argument.name))
        warn_if_deprecated(variable, argument.value, problems_);
    }
  }

  void check_output(const CheckedExpression& expression, const SyntaxNode& reference) {
    const ReferenceSteps steps(reference, ReferenceSteps::ComputedIndex::skip);
    const CheckedModule* child = children_.called(steps[1]);
    const std::size_t name = steps.skip_key(2);
    if (child == nullptr || !steps.is_name(name)) return;
    const BlockView output = child->find(grammar::output_block.name, {steps[name]});
    if (!output || !output.argument("deprecated").exists()) return;
    // A deprecated output may pass on a deprecated value.
    const BlockView& user = expression.block();
    if (user.row() == grammar::output_block && user.argument("deprecated").exists()) return;
    problems_.add({rules::deprecated, "Deprecated value used",
                   joined({"The output \"", steps[name], "\" of the module \"", steps[1],
                           "\" is deprecated.", deprecation_note(output)})},
                  expression.part(reference.begin_offset(), steps.end(name)), Severity::warning);
  }
};

}  // namespace tfpp::detail
