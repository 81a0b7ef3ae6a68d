// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/error.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/base/text/normalization.hpp>
#include <tfpp/impl/document/expr/reference_walk.hpp>
#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/file_access.hpp>
#include <tfpp/impl/features/functions/template_scope.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The functions `templatefile` and `templatestring`.
namespace tfpp::detail::functions::rendering {

/// Returns the nesting levels of a tree.
inline std::size_t height_of(const SyntaxTree& tree) {
  std::size_t height = 0;
  for (std::vector<SyntaxNode> level = {tree.root()}; !level.empty(); ++height) {
    std::vector<SyntaxNode> below;
    for (const SyntaxNode& node : level)
      for (const SyntaxNode child : node) below.push_back(child);
    level.swap(below);
  }
  return height;
}

/// Returns the first name that a template refers to and `variables` lacks, even in a branch that is
/// not taken.
inline std::string_view missing_variable(const SyntaxTree& tree, const EvaluatedValue& variables) {
  std::string_view missing;
  for_each_reference(tree, {},
                     [&](const SyntaxNode& reference, const std::vector<std::string_view>&) {
                       if (missing.empty() && variables.find(reference.text()) == variables.size())
                         missing = reference.text();
                     });
  return missing;
}

/// Returns the error in the second argument of a call, if there is one.
inline std::optional<CallResult> unless_variables(const FunctionCall& call) {
  const EvaluatedValue& variables = call[1];
  if (!is_map(variables) && !is_object(variables))
    return fail_type("a map or object", variables, 1);
  if (!call.budget().spend(variables.size())) return CallResult();
  for (std::size_t i = 0; i < variables.size(); ++i) {
    if (!text::is_identifier(variables.key(i)))
      return fail(call.shown(variables.key(i)) + " is not a valid variable name", 1);
  }
  return std::nullopt;
}

/// A template, and how the functions and programs differ in rendering it.
struct Template {
  std::string_view source{};
  /// What messages call it.
  std::string name{};
  /// Where a syntax error is reported.
  std::size_t argument = CallProblem::no_argument;
  bool is_without_files = false;
  /// Whether the template sees the marks of its variables.
  bool keeps_marks = false;

  [[nodiscard]] CallResult fail_at(std::size_t offset, std::string_view summary,
                                   std::string_view detail, std::size_t where) const {
    const auto line = 1 + std::ranges::count(source.substr(0, offset), '\n');
    if (detail.ends_with('.')) detail.remove_suffix(1);
    return fail(joined({"line ", std::to_string(line), " of ", name, ": ", summary, ": ", detail}),
                where);
  }
};

/// Evaluates a template with the variables of a call. Adds no marks to the result.
inline CallResult render(const FunctionCall& call, const Template& given) {
  EvaluationHooks& outer = call.evaluator.scope();
  // Each template has an evaluator of its own, so this sum is what bounds the stack.
  const std::size_t depth = outer.template_depth();
  if (depth > TreeEvaluator::max_depth / 2 || (depth != 0 && !reading::program_of(outer)) ||
      !call.budget().spend(given.source.size() / 2))
    return {};
  const ParsedSyntax parsed = parse_template(given.source);
  if (!parsed.ok()) {
    const SyntaxProblem& first = parsed.problems().front();
    if (first.is_too_deep) return {};
    return given.fail_at(first.offset, first.summary, first.detail, given.argument);
  }
  if (std::optional<CallResult> result = unless_variables(call)) return std::move(*result);
  if (const std::string_view name = missing_variable(parsed.tree(), call[1]); !name.empty()) {
    return fail(
        joined({given.name, " refers to ", call.shown(name), ", which is not among its variables"}),
        1);
  }
  const bool has_secret = have_marks(call) || call.evaluator.secrecy() != EvaluatedMarks::none;
  if (has_secret && !call.budget().spend(call[1].weight())) return {};
  const EvaluatedValue variables = given.keeps_marks ? call[1] : deeply_unmarked(call[1]);
  // The call itself takes as much stack as a few levels.
  const Setting setting{depth + height_of(parsed.tree()) + 4, given.is_without_files, has_secret};
  TemplateScope scope(outer, variables, setting);
  Evaluated result = call.evaluator.evaluate_nested(parsed.tree(), given.source, scope);
  if (call.budget().is_exhausted()) return {};
  if (!result.ok()) {
    const EvaluationProblem& first = result.problems.front();
    // The detail quotes names from the template.
    const bool is_public = marks_of(call[0]) == EvaluatedMarks::none;
    call.evaluator.worded(SecretWording::of(first));
    return given.fail_at(first.begin, first.summary,
                         is_public ? std::string_view(first.detail) : hidden_text,
                         CallProblem::no_argument);
  }
  if (result.value.is_null() && reading::has_feature(outer, rejected_null_templates_since))
    return reading::fail_in_terraform(call,
                                      given.name + " evaluates to null; it must have a value");
  return known(std::move(result.value));
}

/// Adds marks to a result. A result without a value becomes an unknown value of `type`.
inline CallResult marked(CallResult result, EvaluatedMarks marks, const EvaluatedType& type = {}) {
  if (result.problem) return result;
  return known(with_marks(result.value.value_or(EvaluatedValue::unknown(type)), marks));
}

inline CallResult template_file(const FunctionCall& call) {
  const EvaluatedMarks marks = marks_of(call[0]) | deep_marks_of(call[1]);
  // Terraform checks the arguments only when both are known.
  if (!are_known(call)) {
    const bool has_all = reading::has_feature(call.evaluator.scope(), marked_unknown_files_since);
    return marked({}, has_all ? marks : deep_marks_of(call[1]));
  }
  if (std::optional<CallResult> result = unless_text(call)) {
    if (result->problem) return std::move(*result);
    return marked(unless_variables(call).value_or(CallResult()), marks);
  }
  const std::string source = text::normalize(*call.file.content);
  return marked(render(call, {source, "the template " + shown_path(call)}), marks);
}

/// In OpenTofu, the result has any type, and only the marks of the variables that it uses.
inline CallResult template_string_of_opentofu(const FunctionCall& call) {
  // Variables that are marked as a whole crash OpenTofu 1.11.
  if (!are_known(call) || marks_of(call[1]) != EvaluatedMarks::none) return unknown();
  return marked(
      render(call, {.source = call[0].as_string(), .name = "the template", .keeps_marks = true}),
      marks_of(call[0]));
}

inline CallResult template_string(const FunctionCall& call) {
  if (reading::is_opentofu(call.evaluator.scope())) return template_string_of_opentofu(call);
  const EvaluatedType type = EvaluatedType::string();
  if (!are_known(call)) return marked({}, deep_marks_of(call[1]), type);
  CallResult result = render(call, {.source = call[0].as_string(),
                                    .name = "the template",
                                    .argument = 0,
                                    .is_without_files = true});
  if (result.value) {
    Converted as_text = call.evaluator.converted(*result.value, type);
    result = as_text.ok() && !as_text.value.is_null()
                 ? known(std::move(as_text.value))
                 : reading::fail_in_terraform(call, "the template must evaluate to a string");
  }
  return marked(std::move(result), marks_of(call[0]) | deep_marks_of(call[1]), type);
}

}  // namespace tfpp::detail::functions::rendering
