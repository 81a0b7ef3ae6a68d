// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/stack.hpp>
#include <tfpp/impl/features/templates/render/call_reducer.hpp>
#include <tfpp/impl/features/templates/render/instance_count_conditions.hpp>
#include <tfpp/impl/features/templates/render/loop_reducer.hpp>
#include <tfpp/impl/features/templates/render/short_circuits.hpp>
#include <tfpp/impl/features/templates/render/traversal_reducer.hpp>
#include <tfpp/impl/language/grammar/type_keywords.hpp>
#include <tfpp/impl/language/hcl/comments.hpp>
#include <tfpp/impl/language/syntax/template_parts.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Reduces the syntax tree of one expression to a term.
class ExpressionReducer final : public Reduction {
 public:
  using Reduction::Reduction;

  Term reduce(const SyntaxNode& node) override {
    if (++depth_ > TreeEvaluator::max_depth || lacks_stack(depth_, StackRoom::for_parser))
      fail({"an expression is nested too deeply; move parts of it to local values"});
    Term term = reduce_by_kind(node);
    --depth_;
    return term;
  }

  /// Reduces only the keys of an address, such as the `to` of an `import` block.
  Term reduce_keys(const SyntaxNode& node) {
    if (node.kind() != SyntaxKind::reference) return reduce(node);
    return at(node, term_of(TermForm::reference, reduce_operands(node)));
  }

 private:
  Term reduce_by_kind(const SyntaxNode& node) {
    switch (node.kind()) {
      case SyntaxKind::reference:
      case SyntaxKind::postfix:
        return steps(node);
      case SyntaxKind::unary:
      case SyntaxKind::binary:
      case SyntaxKind::conditional:
      case SyntaxKind::template_if:
        return operation(node);
      case SyntaxKind::call:
        return call(node);
      case SyntaxKind::tuple:
        return at(node, list_term(commented_operands(node)));
      case SyntaxKind::object:
        return object(node);
      case SyntaxKind::for_tuple:
      case SyntaxKind::for_object:
      case SyntaxKind::template_for:
        return LoopReducer(*this, node).reduce();
      case SyntaxKind::template_text:
        return template_text(node);
      default:
        return literal(node);
    }
  }

  Term steps(const SyntaxNode& node) {
    const bool is_kept = node.index() == kept_reference_;
    Term term = TraversalReducer(*this, node).reduce();
    if (is_kept && term.form == TermForm::reference) return term;
    return constant_folded(std::move(term));
  }

  Term literal(const SyntaxNode& node) {
    Term term = at(node, {.cannot_fail = true});
    if (node.kind() != SyntaxKind::text) return evaluated(node, term);
    term.value = EvaluatedValue::string(node.text());
    note_quotes(term);
    return term;
  }

  Term operation(const SyntaxNode& node) {
    TermContent operands = reduce_operands(node);
    if (node.op() == SyntaxOperator::none) fold_instance_count_condition(*this, operands);
    const Term whole = evaluated(node, term_of(TermForm::operation, std::move(operands)));
    if (node.op() != SyntaxOperator::none)
      return unless_failure_is_lost(whole, reduced_operator(whole), whole.parts().size());
    if (truth_of(whole.part(0))) return reduced_conditional(whole);
    return unless_failure_is_lost(whole, reduced_conditional(whole), 1);
  }

  Term object(const SyntaxNode& node) {
    TermContent content = commented_operands(node);
    const std::size_t count = content.parts.size();
    Term term = object_term(std::move(content));
    if (term.parts().size() != count) return mark_dependent_and_fold(term);
    return at(node, term);
  }

  Term template_text(const SyntaxNode& node) {
    Term term = evaluated(node, term_of(TermForm::string_template, reduce_operands(node)));
    note_quotes(term);
    return constant_folded(std::move(term));
  }

  /// A branch of a directive may only seem quoted, but it is never printed by itself.
  void note_quotes(Term& term) const {
    const std::string_view text = source().inner(term.node()).in(source().text());
    if (source().is_template() && depth_ == 1) {
      // The loader stores a heredoc that is a whole value as a template.
      term.is_heredoc = text.ends_with('\n');
      return;
    }
    term.is_heredoc = text.starts_with("<<") && has_line_break(text);
    term.is_quoted = term.is_heredoc || text.starts_with('"');
    if (term.is_heredoc) term.heredoc_margin = leading_space(text.substr(text.rfind('\n') + 1));
  }

  Term call(const SyntaxNode& node) {
    const std::string_view name = without_core(node.text());
    // A local value that Terraform selects from stays, and so does a pattern.
    if (!node.empty() && grammar::has_word("element lookup templatestring", name))
      kept_reference_ = (*node.begin()).index();
    const bool catches = function_traits(name).catches_errors;
    const bool was_catching = is_catching();
    set_catching(was_catching || catches);
    TermContent content = commented_operands(node);
    set_catching(was_catching);
    content.function = name;
    Term term = evaluated(node, term_of(TermForm::call, std::move(content)));
    if (name == "sensitive")
      term.value =
          with_marks(EvaluatedValue::unknown(term.value.type()), EvaluatedMarks::sensitive);
    if (name == "element" && !term.failure && !node.expands() && !node.empty() &&
        is_empty_collection(term.part(0).value))
      set_failure(term, failure_at(node, {rules::function_error,
                                          "element needs a list that is not empty."}));
    term.is_impure |= function_traits(name).is_impure;
    term.prefers_expression |= name == "jsonencode";
    for (const TermPart& argument : term.parts())
      term.prefers_expression |=
          argument.term.is_heredoc && term.value.kind() == EvaluatedKind::string;
    if (catches) return CallReducer(term).reduce();
    return unless_failure_is_lost(term, CallReducer(term).reduce(), term.parts().size());
  }

  /// Returns whether the second operand of `node` is a type, such as `number` or `list(string)`. It
  /// keeps its text, because its keywords do not refer to an iterator of the same name.
  static bool is_type_argument(const SyntaxNode& node, const SyntaxNode& operand) {
    return node.kind() == SyntaxKind::call &&
           function_traits(without_core(node.text())).takes_type &&
           (operand.kind() == SyntaxKind::reference || operand.kind() == SyntaxKind::call) &&
           type_keyword(operand.text()) != TypeKeyword::none;
  }

  /// Reduces the elements, members or arguments of a node, and gives each its comments.
  TermContent commented_operands(const SyntaxNode& node) {
    TermContent content;
    std::size_t done = node.begin_offset() + 1;
    for (SyntaxNode::Iterator child = node.begin(); child != node.end(); ++child) {
      const SyntaxNode first = *child;
      const bool is_type = content.parts.size() == 1 && is_type_argument(node, first);
      TermPart part{is_type ? at(first, {.cannot_fail = true}) : reduce(first)};
      if (node.kind() == SyntaxKind::object) {
        part.key = shared(part.term);
        part.term = reduce(*++child);
      }
      read_comments({done, source().outer(first, node).begin}, content, &part);
      done = source().outer(*child, node).end;
      content.parts.push_back(std::move(part));
    }
    read_comments({done, node.end_offset() - 1}, content, nullptr);
    return content;
  }

  /// @param next the part that follows the gap, or null for the closing bracket
  void read_comments(TextSpan gap, TermContent& content, TermPart* next) const {
    PlainArray<CommentGroup> groups;
    if (gap.begin < gap.end) find_comment_groups(source().text(), gap, groups);
    for (const CommentGroup& group : groups) {
      std::string text;
      read_comment_text(text, source().text(), group.span);
      if (group.is_trailing && content.parts.empty()) {
        content.comments.push_back({CommentPlace::opening, text});
      } else if (group.is_trailing) {
        content.parts.back().comments.push_back({CommentPlace::after, text});
      } else if (next != nullptr) {
        next->comments.push_back({CommentPlace::above, text});
      } else {
        content.comments.push_back({CommentPlace::closing, text});
      }
    }
  }

  std::size_t depth_ = 0;
  SyntaxIndex kept_reference_ = no_node;
};

}  // namespace tfpp::detail
