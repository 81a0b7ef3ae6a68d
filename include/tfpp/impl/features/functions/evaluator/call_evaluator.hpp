// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/error.hpp>
#include <tfpp/impl/evaluate/evaluator.hpp>
#include <tfpp/impl/evaluate/number_literal.hpp>
#include <tfpp/impl/evaluate/quoted_text.hpp>
#include <tfpp/impl/features/functions/behaviors.hpp>
#include <tfpp/impl/features/functions/evaluator/known_parts.hpp>
#include <tfpp/impl/features/functions/evaluator/provider_functions.hpp>
#include <tfpp/impl/features/functions/evaluator/type_constraint.hpp>
#include <tfpp/impl/features/functions/evaluator/type_words.hpp>
#include <tfpp/impl/language/diagnostic/cause.hpp>
#include <tfpp/impl/language/grammar/function_table.hpp>
#include <tfpp/impl/language/syntax/type_checker.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Evaluates one function call: finds the function, checks the arguments and runs its body.
class CallEvaluator {
 public:
  CallEvaluator(TreeEvaluator& evaluator, const SyntaxNode& node) noexcept
      : evaluator_(evaluator), node_(node) {}

  EvaluatedValue evaluate() {
    const std::string_view name = without_core(node_.text());
    const std::size_t index = function_index(name);
    const BuiltInFunction* function = index == function_count ? nullptr : &function_table[index];
    if (function != nullptr && evaluator_.checks_versions()) {
      const std::optional<grammar::Target> target = evaluator_.scope().target();
      if (target && !grammar::available(function->since, *target)) return call_other(name);
    }
    if (function == nullptr || function->traits.is_newer) {
      EvaluationHooks& scope = evaluator_.scope();
      if (!scope.may_have_function(name).value_or(has_function(scope.target(), name)))
        return call_other(name);
      if (function == nullptr) return call_unknown();
      if (function->result.empty()) return call_assumption(name);
    }
    if (function->traits.takes_type) return call_convert(function->signature());
    if (name == "try") return call_try();
    if (name == "can") return call_can(function->signature());
    if (name == "templatestring" && !has_usable_template()) return {};
    return call_signature(function->signature(), function->traits, functions::behaviors.of(index));
  }

 private:
  /// An argument's node, and its value if it comes from a `...` expansion.
  struct Argument {
    SyntaxNode node;
    std::optional<EvaluatedValue> value{};
  };

  [[nodiscard]] SyntaxPlace name_place() const noexcept {
    return {node_.begin_offset(), node_.begin_offset() + node_.text().size()};
  }

  // ---- functions that are not built in

  /// @param core_name the name without `core::`
  EvaluatedValue call_other(std::string_view core_name) {
    if (grammar::is_removed_function(core_name)) {
      evaluator_.report(
          evaluator_.places().inner(node_), rules::function_error,
          "The functions list and map were removed in Terraform 0.15. Use tolist([...]) or "
          "tomap({...}).");
      return {};
    }
    const std::string_view name = node_.text();
    const std::size_t separator = name.rfind("::");
    if (separator == std::string_view::npos) {
      std::string detail = joined({"There is no function ", quoted_text(name), "."});
      evaluator_.budget().spend(function_count);
      const std::string_view similar = similar_function(name);
      if (!similar.empty() && similar != name)
        detail += joined({" Did you mean ", quoted_text(similar), "?"});
      evaluator_.report(name_place(), rules::unknown_function, std::move(detail));
      return {};
    }
    const std::string form = "provider::NAME::FUNCTION";
    const std::string_view first = name.substr(0, name.find("::"));
    if (first != "provider") {
      return fail_provider(quoted_text(first) +
                               " is not a function namespace. Call a provider function as " + form +
                               ".",
                           "Unknown function namespace");
    }
    const std::string_view space = name.substr(0, separator + 2);
    const std::size_t start = first.size() + 2;
    const std::string_view provider =
        start < space.size() ? space.substr(start, space.find("::", start) - start) : "";
    if (provider.empty()) {
      return fail_provider(joined(
          {"The call does not name a provider. Write the provider before the function: ", form,
           "."}));
    }
    if (evaluator_.scope().may_have_provider(provider))
      return call_provider(provider, name.substr(start + provider.size() + 2));
    return fail_provider(joined({"The module does not declare the provider ", quoted_text(provider),
                                 ". Add it to required_providers."}),
                         "Unknown function provider");
  }

  EvaluatedValue call_provider(std::string_view provider, std::string_view function) {
    const std::size_t before = evaluator_.problem_count();
    EvaluatedValue computed = call_by_schema(provider, function);
    if (evaluator_.problem_count() != before) return computed;
    return evaluator_.scope().provider_result(node_.text(), computed, [&] {
      arguments_.clear();
      std::vector<EvaluatedValue> values;
      if (!collect_arguments()) arguments_.push_back({node_, EvaluatedValue()});
      values.reserve(arguments_.size());
      for (const Argument& one : arguments_)
        values.push_back(one.value ? *one.value : evaluator_.value(one.node));
      return values;
    });
  }

  EvaluatedValue call_by_schema(std::string_view provider, std::string_view function) {
    const ProviderFunctions* known = evaluator_.scope().functions_of(provider);
    if (known == nullptr) return call_unknown();
    if (const FunctionSignature* signature = known->find(function))
      return call_signature(*signature, {.takes_unknown_type = true, .may_be_null = true},
                            functions::provider_behavior(signature->name));
    if (known->may_have_others()) return call_unknown();
    return fail_provider(joined({"The provider ", quoted_text(provider), " has no function ",
                                 quoted_text(function), ".", known->suggestion(function)}));
  }

  /// Calls a function whose signature is unknown.
  EvaluatedValue call_unknown() {
    for (const SyntaxNode argument : node_) evaluator_.value(argument);
    return {};
  }

  /// Calls one of OpenTofu's functions that promise something about an unknown value. Only
  /// `assumenotnull` is computed. OpenTofu may know more than tfpp about the results of the others.
  EvaluatedValue call_assumption(std::string_view name) {
    if (name == "assumenotnull" && !node_.expands() && collect_arguments() &&
        arguments_.size() == 1) {
      EvaluatedValue given = evaluator_.value(arguments_.front().node);
      if (given.has_content()) return given;
      if (!given.is_known() && !given.type().is_dynamic()) return given.never_null();
    } else {
      call_unknown();
    }
    evaluator_.scope().leaves_unknown(name);
    return {};
  }

  EvaluatedValue fail_provider(std::string detail, std::string_view opentofu_summary = {}) {
    EvaluationProblem& problem =
        evaluator_.report(name_place(), rules::unknown_provider_function, std::move(detail));
    if (!opentofu_summary.empty() && evaluator_.scope().product() == grammar::Product::opentofu)
      problem.summary = opentofu_summary;
    return {};
  }

  // ---- functions that evaluate their arguments themselves

  /// Expanded arguments are already evaluated, so they cannot fail.
  TreeEvaluator::Outcome attempt(const Argument& argument) {
    if (argument.value) return {*argument.value, {}};
    return evaluator_.attempt_expecting_errors(argument.node);
  }

  EvaluatedValue call_try() {
    if (!collect_arguments()) return {};
    for (const Argument& argument : arguments_) {
      const std::size_t open = evaluator_.open_results();
      TreeEvaluator::Outcome outcome = attempt(argument);
      if (outcome.failed()) continue;
      const bool is_sure = !argument.value && evaluator_.open_results() == open;
      if (outcome.value.is_wholly_known() || (is_sure && evaluator_.scope().is_deployed()))
        return std::move(outcome.value);
      if (is_sure && evaluator_.scope().keeps_text_parts() && !outcome.value.is_known())
        return with_parts_of(outcome.value);
      return with_marks(EvaluatedValue(),
                        TreeEvaluator::lasting_marks(argument.node, outcome.value));
    }
    if (evaluator_.budget().is_exhausted()) return {};
    evaluator_.report(evaluator_.places().inner(node_), rules::function_error,
                      arguments_.empty()
                          ? "try needs at least one argument."
                          : "Every argument of try fails. Add a fallback value, such as null.");
    return {};
  }

  EvaluatedValue call_can(const FunctionSignature& signature) {
    if (!collect_arguments() || !has_right_count(signature, arguments_.size())) return {};
    const std::size_t open = evaluator_.open_results();
    const TreeEvaluator::Outcome outcome = attempt(arguments_.front());
    if (outcome.failed()) return EvaluatedValue::boolean(false);
    if (evaluator_.open_results() == open && !node_.expands() && evaluator_.scope().is_deployed())
      return EvaluatedValue::boolean(true);
    return outcome.value.is_wholly_known() ? EvaluatedValue::boolean(true)
                                           : EvaluatedValue::unknown(EvaluatedType::boolean());
  }

  EvaluatedValue call_convert(const FunctionSignature& signature) {
    if (node_.expands()) return {};
    if (!collect_arguments() || !has_right_count(signature, arguments_.size())) return {};
    bool failed = false;
    const EvaluatedValue given = evaluator_.value(arguments_.front().node, failed);
    const std::optional<TypeConstraint> wanted = constraint_at(arguments_.back().node);
    if (failed || !wanted || !evaluator_.budget().spend(given.weight())) return {};
    // Terraform does not look at an unknown value.
    if (!given.is_known())
      return with_marks(EvaluatedValue::unknown(wanted->type().without_optional()),
                        marks_of(given));
    const Converted result = wanted->convert(given, evaluator_.budget());
    if (result.has_unread_number) note_unread_number(evaluator_.scope());
    if (result.ok()) return with_marks(deeply_unmarked(result.value), deep_marks_of(given));
    const Converted hidden =
        wanted->convert(with_marks(given, EvaluatedMarks::sensitive), evaluator_.budget());
    if (hidden.ok()) return {};
    fail_argument(arguments_.front(), signature.parameter(0),
                  evaluator_.worded({result.problem->text(), hidden.problem->text()}));
    return {};
  }

  /// Reads an argument that is a type constraint, or reports why it is not one.
  std::optional<TypeConstraint> constraint_at(const SyntaxNode& type) {
    const std::string_view source = evaluator_.places().text(type);
    if (!evaluator_.budget().spend(source.size())) return std::nullopt;
    const ParsedSyntax parsed = parse_expression(source);
    if (!parsed.ok()) return std::nullopt;
    std::vector<SyntaxProblem> errors;
    TypeCheck(parsed.tree(), source, errors).check();
    if (errors.empty() && !Access::has(type, enclosed) && !is_legacy_type(type))
      return TypeConstraint(parsed.tree().root(), source);
    EvaluationProblem& problem = evaluator_.report(
        type, rules::invalid_type,
        "Expected a type such as number or list(string), without quotes or parentheses.");
    problem.summary = "Invalid type specification";
    return std::nullopt;
  }

  /// Terraform takes the template of `templatestring` only from a reference. OpenTofu takes any
  /// string.
  bool has_usable_template() {
    if (node_.empty() || node_.expands() ||
        evaluator_.scope().product() != grammar::Product::terraform)
      return true;
    const SyntaxNode first = *node_.begin();
    if (first.kind() == SyntaxKind::reference && !Access::has(first, enclosed)) return true;
    evaluator_.report(
        evaluator_.places().start(first), rules::invalid_function_argument,
        "The template must be a plain reference, such as local.template. Move it to a local "
        "value, or use the string as an ordinary template.");
    return false;
  }

  /// Terraform does not convert the template of `templatestring`.
  [[nodiscard]] bool is_strict_template(const FunctionSignature& signature) const {
    return signature.name == "templatestring" &&
           evaluator_.scope().product() == grammar::Product::terraform;
  }

  // ---- arguments

  [[nodiscard]] bool takes_null(const FunctionSignature& signature, std::size_t index) const {
    if (signature.name != "contains" || index == 0) return signature.parameter(index).is_nullable;
    const std::optional<grammar::Target> target = evaluator_.scope().target();
    return target && grammar::available(null_search_since, *target);
  }

  /// Fills `arguments_`, with `...` expanded. Returns false if the expansion is unknown or fails.
  bool collect_arguments() {
    arguments_.reserve(4);
    for (const SyntaxNode argument : node_) arguments_.push_back({argument, {}});
    if (!node_.expands()) return true;
    const SyntaxNode last = arguments_.back().node;
    arguments_.pop_back();
    bool failed = false;
    const EvaluatedValue all = evaluator_.value(last, failed);
    if (failed) return false;
    const bool is_expandable = all.type().is_dynamic() || all.type().is_sequence();
    if (!is_expandable || all.is_null()) {
      evaluator_.report(last, rules::invalid_expansion,
                        joined({"Expected a list, set or tuple before ..., but found ",
                                is_expandable ? "null" : with_article(all.type().name()), "."}));
      return false;
    }
    if (!all.is_known() || !all.has_known_order() ||
        !evaluator_.budget().spend(cost::member * all.size()))
      return false;
    for (const EvaluatedValue& element : all.elements())
      arguments_.push_back({last, with_marks(element, marks_of(all))});
    return true;
  }

  bool has_right_count(const FunctionSignature& signature, std::size_t count) {
    if (count == signature.count || (count > signature.count && signature.is_variadic)) return true;
    const std::string difference =
        std::string(node_.text()) + (signature.is_variadic ? " takes at least " : " takes ") +
        std::to_string(signature.count) + (signature.count == 1 ? " argument" : " arguments") +
        ", but the call has " + std::to_string(count);
    if (count < signature.count) {
      evaluator_.report(
          {node_.end_offset() - 1, node_.end_offset()}, rules::too_few_arguments,
          difference + ": " + quoted_text(signature.parameter(count).name) + " is missing.");
      return false;
    }
    SyntaxNode::Iterator argument = node_.begin();
    for (std::size_t i = 0; i < signature.count; ++i) {
      SyntaxNode::Iterator next = argument;
      // All remaining arguments may come from expanding the last node.
      if (++next == node_.end()) break;
      argument = next;
    }
    evaluator_.report(evaluator_.places().start(*argument), rules::too_many_arguments,
                      difference + ". Remove the extra arguments.");
    return false;
  }

  bool evaluate_arguments(const FunctionSignature& signature, std::vector<EvaluatedValue>& values) {
    const std::size_t before = evaluator_.problem_count();
    values.reserve(arguments_.size());
    for (std::size_t i = 0; i < arguments_.size(); ++i) {
      const FunctionParameter& wanted = signature.parameter(i);
      Converted input{
          arguments_[i].value ? *arguments_[i].value : evaluator_.value(arguments_[i].node), {}};
      const EvaluatedType type = type_of_text(wanted.type);
      if (!type.is_dynamic() && input.value.type() != type) {
        if (i == 0 && input.value.has_content() && is_strict_template(signature)) {
          input.problem = {"expected a string, but found " +
                           with_article(input.value.type().name())};
        } else {
          input = evaluator_.converted(input.value, type);
        }
      }
      if (!input.ok()) fail_argument(arguments_[i], wanted, input.problem->text());
      values.push_back(std::move(input.value));
    }
    return evaluator_.problem_count() == before;
  }

  void fail_argument(const Argument& argument, const FunctionParameter& wanted,
                     const std::string& reason, Cause cause = Cause::none) {
    EvaluationProblem& problem = evaluator_.report(
        argument.value ? evaluator_.places().whole(argument.node)
                       : evaluator_.places().start(argument.node),
        rules::invalid_function_argument,
        joined({"The argument ", quoted_text(wanted.name), " is invalid: ", reason, "."}));
    problem.cause = cause;
  }

  // ---- the call itself

  EvaluatedValue call_signature(const FunctionSignature& signature, const FunctionTraits& traits,
                                const functions::Behavior& behavior) {
    if (!collect_arguments() || !has_right_count(signature, arguments_.size())) return {};
    std::vector<EvaluatedValue> values;
    if (!evaluate_arguments(signature, values)) return {};
    bool has_dynamic = false;
    for (std::size_t i = 0; i < values.size(); ++i) {
      const FunctionParameter& wanted = signature.parameter(i);
      if (values[i].is_null() && !takes_null(signature, i) && !has_dynamic) {
        fail_argument(arguments_[i], wanted, "expected a value, but found null");
        return {};
      }
      // Terraform stops checking at the first argument of unknown type.
      const bool seeks_null = values[i].is_null() && signature.name == "contains";
      has_dynamic = has_dynamic || (values[i].type().is_dynamic() && !seeks_null);
    }
    if (!evaluator_.budget().spend(cost::collection)) return {};
    const EvaluatedMarks marks = inherited_marks(traits.marks, values);
    if (has_dynamic && traits.checks_each_argument &&
        !has_valid_rest(signature, traits, behavior, values))
      return {};
    if (has_dynamic && !traits.takes_unknown_type)
      return with_known_parts(signature, with_origin(with_marks(EvaluatedValue(), marks), values),
                              values);
    if (grammar::has_word("jsondecode yamldecode", signature.name) &&
        Access::text_parts(values[0]) != nullptr && evaluator_.scope().is_deployed()) {
      const auto decode = [&](const EvaluatedValue& text) {
        return run(signature.name, traits, behavior, {text}, marks).value;
      };
      return with_marks(PartialDecoder(*Access::text_parts(values[0])).run(decode), marks);
    }
    functions::CallResult result = run(signature.name, traits, behavior, values, marks);
    if (result.problem) return fail_call(signature, *result.problem);
    if (evaluator_.budget().is_exhausted()) return {};
    if ((!result.value || !result.value->is_wholly_known()) && !result.lacks_library &&
        !node_.text().starts_with("provider::") &&
        functions::are_wholly_known(functions::FunctionCall{evaluator_, values}))
      evaluator_.scope().leaves_unknown(signature.name);
    result.value = result.value
                       ? with_origin(*std::move(result.value), values)
                       : with_marks(EvaluatedValue::unknown(type_of_text(signature.result)), marks);
    if (result.value->is_known() || traits.may_be_null) return std::move(*result.value);
    return with_known_parts(signature, result.value->never_null(), values);
  }

  EvaluatedValue with_known_parts(const FunctionSignature& signature, const EvaluatedValue& result,
                                  const std::vector<EvaluatedValue>& values) {
    if (signature.name != "concat" || result.is_known() || !evaluator_.scope().keeps_text_parts())
      return result;
    std::vector<EvaluatedValue> some = certain_elements(values);
    return evaluator_.budget().spend(some.size())
               ? OpenParts::with_elements(result, std::move(some))
               : result;
  }

  /// Notes that Terraform has no type for a result either, if it knows the arguments no better.
  EvaluatedValue with_origin(EvaluatedValue result, const std::vector<EvaluatedValue>& values) {
    if (result.is_known() || !result.type().has_dynamic()) return result;
    bool has_untyped = false;
    for (const EvaluatedValue& one : values) {
      if (one.is_wholly_known()) continue;
      has_untyped = !one.has_known_type() && evaluator_.budget().spend(one.weight()) &&
                    lacks_types_for_terraform(one);
      if (!has_untyped) break;
    }
    if (has_untyped) Access::set_origin(result, origin_without_type);
    return result;
  }

  /// Terraform does not stop checking at an argument that only tfpp does not know.
  bool has_valid_rest(const FunctionSignature& signature, const FunctionTraits& traits,
                      const functions::Behavior& behavior,
                      const std::vector<EvaluatedValue>& values) {
    for (const EvaluatedValue& one : values) {
      // A null has no type in Terraform either.
      if (one.type().is_dynamic() && (one.is_known() || !evaluator_.scope().terraform_knows(one)))
        return true;
    }
    for (std::size_t i = 0; i < values.size(); ++i) {
      if (!values[i].has_content()) continue;
      functions::CallResult alone =
          run(signature.name, traits, behavior, {values[i]}, EvaluatedMarks::none);
      if (!alone.problem) continue;
      if (alone.problem->argument != functions::CallProblem::no_argument)
        alone.problem->argument = i;
      fail_call(signature, *alone.problem);
      return false;
    }
    return true;
  }

  /// @param marks those that the result of a rule gets
  functions::CallResult run(std::string_view name, const FunctionTraits& traits,
                            const functions::Behavior& behavior,
                            const std::vector<EvaluatedValue>& values, EvaluatedMarks marks) {
    if (traits.renders_template && !evaluator_.scope().may_render_templates())
      return functions::fail(joined({"a template must not call ", name, " itself"}));
    functions::FunctionCall call{evaluator_, values};
    if (traits.reads_file && functions::are_known(call))
      call.file = evaluator_.scope().file_at(values[0].as_string());
    functions::CallResult result;
    const auto decides = [&](functions::Behavior::Body body) {
      if (body == nullptr) return false;
      result = body(call);
      if (result.lacks_library) evaluator_.scope().lacks_library(node_.text());
      return result.value || result.problem;
    };
    if (decides(behavior.value)) return result;
    if (!functions::are_wholly_known(call) || !decides(behavior.compute)) decides(behavior.rule);
    if (!result.value || marks == EvaluatedMarks::none) return result;
    const EvaluatedMarks own = deep_marks_of(*result.value);
    if (traits.marks == InheritedMarks::all && own != EvaluatedMarks::none) {
      if (!evaluator_.budget().spend(result.value->weight())) return {};
      marks = marks | own;
      result.value = deeply_unmarked(*result.value);
    }
    result.value = with_marks(*result.value, marks);
    return result;
  }

  static EvaluatedMarks inherited_marks(InheritedMarks which,
                                        const std::vector<EvaluatedValue>& values) {
    EvaluatedMarks marks = EvaluatedMarks::none;
    if (which == InheritedMarks::none) return marks;
    for (std::size_t i = which == InheritedMarks::rest ? 1 : 0; i < values.size(); ++i) {
      if (which == InheritedMarks::known && !values[i].is_known()) return EvaluatedMarks::none;
      marks = marks | deep_marks_of(values[i]);
    }
    return marks;
  }

  EvaluatedValue fail_call(const FunctionSignature& signature, const functions::CallProblem& why) {
    const std::string& message = why.message;
    if (why.argument != functions::CallProblem::no_argument) {
      fail_argument(arguments_[why.argument], signature.parameter(why.argument), message,
                    why.cause);
      return {};
    }
    evaluator_
        .report(evaluator_.places().inner(node_), rules::function_error,
                joined({"The arguments are invalid: ", message, "."}))
        .cause = why.cause;
    return {};
  }

  TreeEvaluator& evaluator_;
  SyntaxNode node_;
  std::vector<Argument> arguments_{};
};

}  // namespace tfpp::detail
