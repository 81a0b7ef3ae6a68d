// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>
#include <tfpp/impl/features/functions/evaluator/certain_references.hpp>
#include <tfpp/impl/language/grammar/function_table.hpp>

namespace tfpp::detail {

/// Says how far the result of an expression can be trusted if a plan knows more of its inputs than
/// `check` does.
struct ExpressionShape {
  /// Whether an input decides which parts are evaluated, and so which errors occur.
  bool has_branch = false;
  /// The same, apart from conditionals. Those drop the errors of a branch that may not be taken.
  bool has_open_branch = false;
  /// Whether it calls a function that may return only a part of its arguments. An unknown result
  /// then has marks that the real one may lack.
  bool has_selection = false;

  /// Linear.
  static ExpressionShape of(const ValueReader& value) {
    ExpressionShape shape;
    for_each_syntax_in(value, [&](const SyntaxTree& tree, const ValueReader&) {
      visit(tree.root(), [&](const SyntaxNode& node) { shape.add(node); });
    });
    return shape;
  }

 private:
  void add(const SyntaxNode& node) {
    using enum SyntaxKind;
    for (const SyntaxKind kind : {template_if, for_tuple, for_object, template_for, splat})
      has_open_branch = has_open_branch || node.kind() == kind;
    if (is_and_or(node)) has_open_branch = true;
    const BuiltInFunction* function =
        node.kind() == call ? find_function(without_core(node.text())) : nullptr;
    if (function != nullptr && function->traits.catches_errors) has_open_branch = true;
    has_branch = has_branch || has_open_branch || node.kind() == conditional;
    if (node.kind() != call) return;
    if (function == nullptr || function->result != "string") has_selection = true;
  }
};

}  // namespace tfpp::detail
