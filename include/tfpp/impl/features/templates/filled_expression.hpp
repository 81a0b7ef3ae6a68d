// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/expr/reference_walk.hpp>
#include <tfpp/impl/features/templates/added_locals.hpp>
#include <tfpp/impl/features/templates/filled_variables.hpp>
#include <tfpp/impl/features/templates/reference_contexts.hpp>
#include <tfpp/impl/features/templates/reference_edits.hpp>

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Replaces the filled variables in one expression, and decides nothing else.
class FilledExpression {
 public:
  FilledExpression(const FilledVariables& variables, AddedLocals& added, const ValuePosition& at,
                   TextRole role, TypeNeed need)
      : added_(added), at_(at), text_(node_of(at.value).text()), edits_(text_, role) {
    const ParsedSyntax parsed = parse_as(role, text_);
    if (!parsed.ok()) return;
    const ReferenceContexts contexts(parsed.tree().root(), need);
    for_each_reference(parsed.tree(), at.local_names,
                       [&](const SyntaxNode& node, const std::vector<std::string_view>& iterators) {
                         const FilledVariable* const variable =
                             variables.find(read_address(node).address);
                         if (variable == nullptr) return;
                         reject_capture(*variable, iterators);
                         replace(node, *variable, contexts.of(node));
                       });
  }

  /// Returns nothing if the expression has no filled variable.
  [[nodiscard]] std::optional<Value> result() const {
    if (whole_ || edits_.empty()) return whole_;
    return edits_.result();
  }

 private:
  /// The part of a variable that the constant steps of a reference select.
  struct Selection {
    const EvaluatedValue* part;
    /// Where those steps end in the text.
    std::size_t end;
    bool has_more_steps = false;
  };

  void reject_capture(const FilledVariable& variable,
                      const std::vector<std::string_view>& iterators) const {
    for (const Reference& used : variable.uses) {
      const std::string address = used.address.text();
      const std::string root = address.substr(0, address.find('.'));
      if (std::ranges::find(iterators, root) == iterators.end()) continue;
      variable.reject({"an iterator in ", at_.block.address(), ", ", at_.path, " would capture ",
                       address, "; pass it through a local value"});
    }
  }

  /// Returns the index in `value` that a constant step names, or at least `value.size()`.
  static std::size_t index_at(const EvaluatedValue& value, SyntaxNode step) {
    if (step.kind() == SyntaxKind::index) step = *step.begin();
    const std::string_view key = step.text();
    if (!value.type().is_sequence()) {
      const bool is_name = step.kind() == SyntaxKind::attribute || step.kind() == SyntaxKind::text;
      return is_name ? value.find(key) : value.size();
    }
    std::size_t index = value.size();
    if (step.kind() != SyntaxKind::number) return index;
    const char* const end = key.data() + key.size();
    if (std::from_chars(key.data(), end, index).ptr != end) return value.size();
    return index;
  }

  /// Returns the wholly known part that a constant step selects, or null.
  static const EvaluatedValue* part_at(const EvaluatedValue& value, const SyntaxNode& step) {
    if (value.size() == 0 || value.kind() == EvaluatedKind::set) return nullptr;
    if (deep_marks_of(value) != EvaluatedMarks::none) return nullptr;
    const std::size_t index = index_at(value, step);
    if (index >= value.size() || !value.elements()[index].is_wholly_known()) return nullptr;
    return &value.elements()[index];
  }

  [[nodiscard]] Selection select(const SyntaxNode& node, const FilledVariable& variable) const {
    Selection selection{&variable.value, read_address(node).end};
    SyntaxNode::Iterator step = ++node.begin();
    for (; step != node.end() && !variable.is_sensitive; ++step) {
      const char next = text_[selection.end];
      const EvaluatedValue* const inner = part_at(*selection.part, *step);
      if (inner == nullptr || (next != '.' && next != '[')) break;
      selection = {inner, (*step).end_offset()};
    }
    selection.has_more_steps = step != node.end();
    return selection;
  }

  /// @param part the variable's value, or a wholly known part of it
  static Value spelled(const FilledVariable& variable, const EvaluatedValue& part, TypeNeed need) {
    const bool is_flat = part.is_known() && (part.type().depth() <= 2 || part.size() == 0);
    const bool is_exact = need == TypeNeed::exact || (need == TypeNeed::elements && !is_flat);
    if (&part != &variable.value) return TypedSpelling(part.type()).of(part, is_exact);
    const bool is_converted_anyway =
        need == TypeNeed::converted && part.kind() == EvaluatedKind::string;
    if (is_converted_anyway && variable.given.is_expr() && !variable.fallback &&
        !variable.is_sensitive)
      return variable.given.to_value();
    return variable.spelled(is_exact);
  }

  [[nodiscard]] Value value_for(const FilledVariable& variable, const Selection& selection,
                                const ReferenceContext& context) const {
    if (selection.has_more_steps) return spelled(variable, *selection.part, TypeNeed::exact);
    Value value = spelled(variable, *selection.part, context.need);
    const bool is_key = context.parent == SyntaxKind::null && at_.is_key;
    const bool is_text = is_key || context.parent == SyntaxKind::template_text;
    if (!is_text || node_of(value).is_expression() || node_of(value).is_text()) return value;
    const EvaluatedValue string = convert(*selection.part, EvaluatedType::string()).value;
    if (string.has_content()) return string.as_string();
    return value;
  }

  [[nodiscard]] Precedence minimum_for(const Selection& selection, SyntaxKind parent) const {
    if (selection.has_more_steps || text_.substr(selection.end).starts_with('.'))
      return Precedence::primary;
    if (parent == SyntaxKind::unary || parent == SyntaxKind::binary ||
        parent == SyntaxKind::conditional)
      return Precedence::unary;
    return Precedence::conditional;
  }

  [[nodiscard]] bool has_comment_around(std::size_t begin, std::size_t end) const {
    return text_.find_first_of("#/") < begin ||
           text_.find_first_of("#/", end) != std::string_view::npos;
  }

  void replace(const SyntaxNode& node, const FilledVariable& variable,
               const ReferenceContext& context) {
    const Selection selection = select(node, variable);
    Value value = value_for(variable, selection, context);
    if (context.is_pattern) {
      const SyntaxTree pattern = syntax(to_expr(value));
      if (pattern.root().kind() != SyntaxKind::reference) value = expr(added_.pattern(value));
    }
    const bool is_whole = context.parent == SyntaxKind::null && !selection.has_more_steps;
    if (is_whole && !has_comment_around(node.begin_offset(), selection.end)) {
      whole_ = value;
      return;
    }
    edits_.replace(node.begin_offset(), selection.end, value,
                   minimum_for(selection, context.parent));
  }

  AddedLocals& added_;
  const ValuePosition& at_;
  std::string_view text_;
  ReferenceEdits edits_;
  /// The result, if the expression is one reference.
  std::optional<Value> whole_{};
};

}  // namespace tfpp::detail
