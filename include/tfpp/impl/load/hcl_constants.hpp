// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/impl/document/expr/reference_walk.hpp>
#include <tfpp/impl/evaluate/number_operations.hpp>
#include <tfpp/impl/evaluate/without_calls.hpp>
#include <tfpp/impl/load/reporter.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Where JSON takes a literal, native syntax takes any constant expression: `default = 60 * 60`.
namespace tfpp::detail {

/// Returns a native number literal as JSON spells it: `007` is `7`, and `1.e3` is `1e3`.
inline std::string json_number(std::string_view digits) {
  while (digits.size() > 1 && digits[0] == '0' &&
         text::is_ascii_digit(static_cast<unsigned char>(digits[1])))
    digits.remove_prefix(1);
  std::string out(digits);
  if (!text::is_json_number(out)) std::erase(out, '.');
  return out;
}

/// Presents a syntax tree of literals as a value. Unlike the evaluator, it keeps the order of keys
/// and the spelling of numbers. Using it throws `Error` if the tree contains anything else.
struct LiteralSyntax {
  SyntaxNode node;

  friend void emit_value(ValueSink& sink, const LiteralSyntax& literal) {
    const SyntaxNode& own = literal.node;
    if (own.kind() == SyntaxKind::null) return sink.null();
    if (own.kind() == SyntaxKind::boolean) return sink.boolean(own.text() == "true");
    if (own.kind() == SyntaxKind::text) return sink.text(own.text(), false);
    const bool is_negative = own.op() == SyntaxOperator::negate;
    if (const SyntaxNode digits = is_negative ? *own.begin() : own;
        digits.kind() == SyntaxKind::number)
      return sink.number(joined({is_negative ? "-" : "", json_number(digits.text())}));
    const bool has_keys = own.kind() == SyntaxKind::object;
    if (!has_keys && own.kind() != SyntaxKind::tuple) throw Error("expected a literal");
    has_keys ? sink.begin_object() : sink.begin_list();
    for (SyntaxNode::Iterator child = own.begin(); child != own.end(); ++child) {
      if (has_keys) {
        if ((*child).kind() != SyntaxKind::text) throw Error("expected a literal key");
        sink.key((*child).text());
        ++child;
      }
      emit_value(sink, LiteralSyntax{*child});
    }
    has_keys ? sink.end_object() : sink.end_list();
  }
};

/// Presents a wholly known result of the evaluator as a value.
struct ComputedConstant {
  const EvaluatedValue& value;

  friend void emit_value(ValueSink& sink, const ComputedConstant& constant) {
    const EvaluatedValue& own = constant.value;
    if (own.is_null()) return sink.null();
    if (own.kind() == EvaluatedKind::boolean) return sink.boolean(own.as_bool());
    if (own.kind() == EvaluatedKind::number) return sink.number(own.as_number().text());
    if (own.kind() == EvaluatedKind::string) return sink.text(own.as_string(), false);
    const bool has_keys = own.kind() == EvaluatedKind::map || own.kind() == EvaluatedKind::object;
    has_keys ? sink.begin_object() : sink.begin_list();
    for (std::size_t i = 0; i < own.size(); ++i) {
      if (has_keys) sink.key(own.key(i));
      emit_value(sink, ComputedConstant{own.elements()[i]});
    }
    has_keys ? sink.end_object() : sink.end_list();
  }
};

/// Returns false if the value holds an infinity, which JSON lacks, or a long number, which reads
/// better as its expression.
inline bool has_only_short_numbers(const EvaluatedValue& value) {
  if (value.has_content() && value.kind() == EvaluatedKind::number)
    return !value.as_number().is_infinite() && Numbers::cost(value.as_number()) == 0;
  for (const EvaluatedValue& element : value.elements()) {
    if (!has_only_short_numbers(element)) return false;
  }
  return true;
}

/// Computes a constant expression, and appends the reasons to `problems` if Terraform would not.
/// The result is also absent if it is inexact, as `1 / 3` is.
/// @param source an expression that parses
inline std::optional<Value> compute_constant(std::string_view source, EvaluationBudget& budget,
                                             std::vector<EvaluationProblem>& problems) {
  const ParsedSyntax parsed = parse_expression(source);
  if (!parsed.ok()) return std::nullopt;
  const auto reject = [&](const SyntaxNode& node, std::string_view summary, std::string_view what) {
    problems.push_back({{rules::not_constant, summary,
                         joined({"This value must be a constant, so it cannot ", what, "."})},
                        node.begin_offset(),
                        node.end_offset()});
  };
  // Terraform does not look at the arguments of a call.
  std::vector<bool> is_in_call(source.size());
  visit(parsed.tree().root(), [&](const SyntaxNode& node) {
    if (node.kind() != SyntaxKind::call || is_in_call[node.begin_offset()]) return;
    reject(node, "Function calls not allowed", "call functions");
    for (std::size_t at = node.begin_offset(); at < node.end_offset(); ++at) is_in_call[at] = true;
  });
  for_each_reference(parsed.tree(), {},
                     [&](const SyntaxNode& node, const std::vector<std::string_view>&) {
                       if (!is_in_call[node.begin_offset()])
                         reject(node, "Variables not allowed", "contain references");
                     });
  if (!problems.empty()) return std::nullopt;
  EvaluationHooks nothing;
  Evaluated result = evaluate_without_calls(parsed.tree(), source, nothing, budget);
  problems = std::move(result.problems);
  if (!problems.empty() || !result.value.is_wholly_known() || !has_only_short_numbers(result.value))
    return std::nullopt;
  return Value(ComputedConstant{result.value});
}

}  // namespace tfpp::detail
