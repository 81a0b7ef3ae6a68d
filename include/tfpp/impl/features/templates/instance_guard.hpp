// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/impl/evaluate/evaluator.hpp>
#include <tfpp/impl/features/templates/filled_variables.hpp>
#include <tfpp/impl/features/templates/positions.hpp>
#include <tfpp/impl/language/grammar/function_table.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_set>
#include <utility>

/// Terraform also validates a block without instances. Variables are unknown then, so `var.a[0]`
/// and `file(var.b)` pass, where `[][0]` and `file("")` do not.
namespace tfpp::detail {

/// Whether a block has instances.
enum class Instances : std::uint8_t { some, maybe, none };

/// @param repetition the value of `count` or `for_each`
inline Instances instances_for(const EvaluatedValue& repetition) {
  const auto size = repetition.bounds();
  if (size && size->high == 0) return Instances::none;
  if (size && size->low != 0) return Instances::some;
  return Instances::maybe;
}

/// Returns the `count` or `for_each` of a top-level block. It is absent if there is neither.
inline ValueReader repetition_of(BlockRef block) {
  for (const std::string_view name : {"count", "for_each"}) {
    if (grammar::find_argument(block.row(), name) == nullptr) continue;
    if (const ArgumentRef argument = block.items().argument(name))
      return {argument.value(), place_of(block, argument)};
  }
  return {};
}

inline bool is_null_or_empty(const EvaluatedValue& value) {
  if (!value.is_known()) return false;
  if (value.is_null() || !value.type().is_primitive()) return value.size() == 0;
  return value.kind() == EvaluatedKind::string && value.as_string().empty();
}

/// Evaluates as if each call failed that Terraform can try on a filled value, but tfpp cannot.
class PessimisticScope final : public EvaluationHooks {
 public:
  PessimisticScope(FilledVariables& variables, Instances instances)
      : variables_(variables), instances_(instances) {}

  bool fails(std::string_view text, TextRole role) {
    if (!text.contains('(')) return false;
    const ParsedSyntax parsed = parse_as(role, text);
    if (!parsed.ok()) return false;
    bool has_call = false;
    visit(parsed.tree().root(), [&](const SyntaxNode& node) {
      if (node.kind() == SyntaxKind::call && may_fail_unseen(node.text())) has_call = true;
    });
    if (!has_call) return false;
    EvaluationBudget budget;
    return !TreeEvaluator(text, *this, budget, try_call).evaluate(parsed.tree().root()).ok();
  }

  ReferencedValue value_of(const SyntaxNode& reference) override {
    if (reference.text() == "path") return {EvaluatedValue::string("."), 1};
    return variables_.value_of(reference);
  }

 private:
  static bool may_fail_unseen(std::string_view function) {
    return function_traits(function).reads_file ||
           grammar::has_word("base64gunzip regex regexall rsadecrypt textdecodebase64 yamldecode",
                             function);
  }

  static EvaluatedValue try_call(TreeEvaluator& evaluator, const SyntaxNode& call) {
    EvaluatedValue result = evaluate_call(evaluator, call);
    if (result.is_known() || !may_fail_unseen(call.text())) return result;
    if (!static_cast<PessimisticScope&>(evaluator.scope()).takes_filled_value(evaluator, call))
      return result;
    if (call.text() == "regexall") return EvaluatedValue::tuple({});
    evaluator.report(call, rules::function_error, {});
    return result;
  }

  bool takes_filled_value(TreeEvaluator& evaluator, const SyntaxNode& call) {
    bool has_filled = false;
    for (const SyntaxNode argument : call) {
      const std::size_t before = variables_.reads();
      const EvaluatedValue value = evaluator.attempt(argument).value;
      if (!value.is_known()) return false;
      if (variables_.reads() != before && may_be_unusable(value)) has_filled = true;
    }
    return has_filled;
  }

  /// A block that may have instances has values that are meant for them, unless they are empty.
  [[nodiscard]] bool may_be_unusable(const EvaluatedValue& argument) const {
    if (argument.type().is_primitive())
      return instances_ == Instances::none || is_null_or_empty(argument);
    // These are the variables of a template file.
    for (const EvaluatedValue& member : argument.elements())
      if (member.is_null()) return instances_ == Instances::none;
    return false;
  }

  FilledVariables& variables_;
  Instances instances_;
};

/// Hides from Terraform's validation what it would reject in one top-level block.
class InstanceGuard {
 public:
  InstanceGuard(FilledVariables& variables, BlockRef block, Instances instances)
      : variables_(variables),
        block_(block),
        repetition_(repetition_of(block)),
        instances_(instances) {
    if (repetition_.exists() && instances == Instances::none) note_switches();
  }

  /// Returns whether the block may lack instances, and a guard can stand at `place`.
  [[nodiscard]] bool covers(const ValuePlace& place) const {
    if (!repetition_.exists() || instances_ == Instances::some) return false;
    const bool is_repetition = place.block == block_ && place.name == place_of(repetition_).name;
    return !is_repetition && place.reading == grammar::Reading::expression;
  }

  /// Returns whether `value` fails once it is filled, or is a placeholder for "switched off".
  /// @param is_validated whether a provider or a module looks at the value
  [[nodiscard]] bool is_needed(const ValueReader& value, bool is_validated) const {
    if (!covers(place_of(value))) return false;
    for (const ValueRef part : node_of(value).parts())
      if (is_needed({part, place_of(value)}, is_validated)) return true;
    const TextRole role = role_in_template(node_of(value), place_of(value).reading, false);
    if (role == TextRole::data) return false;
    const EvaluatedArgument effect = variables_.effect_on(value);
    if (!effect.ok()) return true;
    if (PessimisticScope(variables_, instances_).fails(node_of(value).text(), role)) return true;
    if (instances_ != Instances::none || !is_validated || !effect.value.is_known()) return false;
    return is_null_or_empty(effect.value) || is_switch(value);
  }

  /// The condition holds for each instance, but is unknown while Terraform validates.
  [[nodiscard]] Value around(const Value& value) const {
    if (is_counted()) return between("[for _ in [0] : ", value, " if count.index >= 0][0]");
    return between("[for _ in [0] : ", value, " if each.key == each.key][0]");
  }

  /// Returns an expression that only an instance could evaluate, for a block that has none.
  [[nodiscard]] Value no_value() const {
    if (is_counted()) return expr("[][count.index]");
    return expr("each.value");
  }

 private:
  [[nodiscard]] bool is_counted() const { return place_of(repetition_).name == "count"; }

  [[nodiscard]] bool is_switch(const ValueReader& value) const {
    if (switches_.empty() || is_built_in_resource(block_)) return false;
    return switches_.contains(to_native(value));
  }

  /// With `count = var.mode != "none" ? 1 : 0`, the template itself calls "none" a placeholder.
  void note_switches() {
    if (!repetition_.is_expr()) return;
    const std::string text = to_native(repetition_);
    const ParsedSyntax parsed = parse_expression(text);
    if (!parsed.ok()) return;
    EvaluationBudget budget;
    TreeEvaluator evaluator(text, variables_, budget);
    visit(parsed.tree().root(), [&](const SyntaxNode& node) {
      if (node.kind() != SyntaxKind::binary) return;
      SyntaxNode reference = *node.begin();
      SyntaxNode literal = *++node.begin();
      if (literal.kind() == SyntaxKind::reference) std::swap(reference, literal);
      if (reference.kind() != SyntaxKind::reference) return;
      if (literal.kind() != SyntaxKind::text && literal.kind() != SyntaxKind::number) return;
      if (equal(evaluator.value(reference), evaluator.value(literal)) == true)
        switches_.emplace(evaluator.places().text(reference));
    });
  }

  FilledVariables& variables_;
  BlockRef block_;
  ValueReader repetition_;
  Instances instances_;
  /// The references that have the very value with which `repetition_` compares them.
  std::unordered_set<std::string> switches_{};
};

}  // namespace tfpp::detail
