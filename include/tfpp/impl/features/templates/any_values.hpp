// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/impl/base/stack.hpp>
#include <tfpp/impl/evaluate/evaluator.hpp>
#include <tfpp/impl/features/functions/evaluator/value_evaluator.hpp>
#include <tfpp/impl/features/templates/positions.hpp>
#include <tfpp/impl/features/templates/render/common_types.hpp>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Evaluates the expressions of a template for any values of the variables' declared types. What
/// fails even so is the template's mistake: `var.name.size` fails for every string, but
/// `var.zones[0]` does not fail for every list.
class AnyValues final : public EvaluationHooks {
 public:
  using Names = std::set<std::string>;
  struct Result {
    EvaluatedValue value{};
    /// The variables that it reads, also through local values and iterators.
    Names reads{};
    bool fails = false;
  };
  /// Returns the declared type of a variable, or nothing if the variable is not filled.
  using TypeOf = std::function<std::optional<EvaluatedType>(std::string_view)>;

  AnyValues(const Document& document, TypeOf type_of)
      : document_(document), type_of_(std::move(type_of)) {}

  Result of(const ValueReader& value) {
    Names outer = std::exchange(reads_, {});
    const EvaluatedArgument result = evaluate_value(value, *this);
    return {result.value, std::exchange(reads_, std::move(outer)), !result.ok()};
  }

  /// Evaluates a part of the expression `text`, for any elements of the loops around that part.
  Result of(const SyntaxTree& tree, std::string_view text, SyntaxIndex index) {
    const SyntaxNode part(tree, index);
    visit(tree.root(), [&](const SyntaxNode& node) {
      if (node.index() == part.index() || !is_around(node, part)) return Visit::past;
      enter_if_loop(node, text, part);
      return Visit::inside;
    });
    Result result = evaluated(part, text);
    if (!result.fails && part.kind() == SyntaxKind::call)
      result.fails = fails_for_any_number(part, text);
    return result;
  }

  /// Returns whether an operation at the place of `problem` fails for all values.
  bool always_has(const ValueProblem& problem) {
    const ValueRef source = node_of(problem.at);
    const TextRole role = role_in_template(source, grammar::Reading::expression, problem.is_key);
    if (role == TextRole::data) return of(problem.at).fails;
    const ParsedSyntax parsed = parse_as(role, source.text());
    if (!parsed.ok()) return true;
    bool fails = false;
    visit(parsed.tree().root(), [&](const SyntaxNode& node) {
      const SyntaxKind kind = node.kind();
      const bool is_operation = kind == SyntaxKind::reference || kind == SyntaxKind::postfix ||
                                kind == SyntaxKind::call || kind == SyntaxKind::unary ||
                                kind == SyntaxKind::binary;
      if (is_operation && node.begin_offset() <= problem.begin && problem.begin < node.end_offset())
        fails = fails || of(parsed.tree(), source.text(), node.index()).fails;
    });
    return fails || of(problem.at).fails;
  }

  /// Declares the iterator of a block, such as `each`.
  void iterate(std::string_view name, const Result& collection) {
    const EvaluatedValue element = any_element_of(collection.value);
    iterators_[std::string(name)] = {EvaluatedValue::object({{"key", {}}, {"value", element}}),
                                     collection.reads};
  }
  /// Declares `count`.
  void count(const Result& number) {
    const EvaluatedValue index = EvaluatedValue::unknown(EvaluatedType::number());
    iterators_["count"] = {EvaluatedValue::object({{"index", index}}), number.reads};
  }

  ReferencedValue value_of(const SyntaxNode& reference) override {
    if (const auto found = iterators_.find(reference.text()); found != iterators_.end())
      return {read(found->second), 0};
    const Address address = read_address(reference).address;
    if (address.kind == AddressKind::local) return selected(read(local(address.name)), reference);
    if (address.kind != AddressKind::variable) return {};
    const std::optional<EvaluatedType> type = type_of_(address.name);
    if (!type) return {};
    reads_.insert(address.name);
    return {EvaluatedValue::unknown(type->without_optional()), 1};
  }

 private:
  static bool is_around(const SyntaxNode& outer, const SyntaxNode& inner) {
    bool is_found = false;
    visit(outer, [&](const SyntaxNode& node) {
      is_found = node.index() == inner.index();
      return is_found ? Visit::stop : Visit::inside;
    });
    return is_found;
  }

  Result evaluated(const SyntaxNode& node, std::string_view text) {
    Names outer = std::exchange(reads_, {});
    EvaluationBudget budget;
    const Evaluated result = TreeEvaluator(text, *this, budget, evaluate_call).evaluate(node);
    return {result.value, std::exchange(reads_, std::move(outer)), !result.ok()};
  }

  /// Returns a string that suits any format of `function`, or nothing if it takes no format.
  static std::string_view text_for_format(std::string_view function) {
    if (function == "formatdate") return "2000-01-01T00:00:00Z";
    return function == "format" || function == "formatlist" ? "1" : "";
  }

  /// A call with an unknown argument is not made, so this tries some numbers. The same error for
  /// all of them comes from another argument, as in `cidrsubnet("10.0/16", 8, var.n)`. A constant
  /// format is tested in the same way, as in `format("%s %s", var.name)`.
  bool fails_for_any_number(const SyntaxNode& call, std::string_view text) {
    std::map<SyntaxIndex, EvaluatedValue> arguments;
    for (const SyntaxNode argument : call) {
      const std::string_view sample = arguments.empty() ? "" : text_for_format(call.text());
      EvaluatedValue& value = arguments[argument.index()] = evaluated(argument, text).value;
      if (!value.is_known() && value.kind() == EvaluatedKind::string && !sample.empty())
        value = EvaluatedValue::string(sample);
      if (!value.is_wholly_known() && value.kind() != EvaluatedKind::number) return false;
    }
    std::set<std::string> details;
    for (const std::size_t number : {0U, 1U, 2U, 8U, 16U}) {
      const auto outcome_of = [&](const SyntaxNode& argument) {
        const EvaluatedValue& value = arguments[argument.index()];
        return TreeEvaluator::Outcome{value.is_known() ? value : EvaluatedValue::count(number)};
      };
      EvaluationBudget budget;
      TreeEvaluator evaluator(text, *this, budget, evaluate_call);
      const TreeEvaluator::Outcome outcome = evaluator.attempt_with(call, outcome_of);
      if (!outcome.failed()) return false;
      details.insert(outcome.problems.front().detail);
    }
    return details.size() == 1;
  }

  void enter_if_loop(const SyntaxNode& node, std::string_view text, const SyntaxNode& part) {
    std::vector<std::string> names;
    SyntaxNode::Iterator child = node.begin();
    for (; child != node.end() && (*child).kind() == SyntaxKind::name; ++child)
      names.emplace_back((*child).text());
    if (names.empty() || is_around(*child, part)) return;
    const Result collection = evaluated(*child, text);
    iterators_[names.front()] = {{}, collection.reads};
    iterators_[names.back()] = {any_element_of(collection.value), collection.reads};
  }

  EvaluatedValue read(const Result& result) {
    reads_.insert(result.reads.begin(), result.reads.end());
    return result.value;
  }

  /// A value in a cycle is unknown.
  const Result& local(const std::string& name) {
    const auto [entry, is_new] = locals_.try_emplace(name);
    const ValueReader definition = document_.local(name);
    if (!is_new || !definition.exists()) return entry->second;
    if (++depth_ < deepest && !lacks_stack(depth_, StackRoom::for_parser))
      entry->second = of(definition);
    --depth_;
    return entry->second;
  }

  /// Takes the steps into a local value for every key that an unknown index may be. The evaluator
  /// would give up at that index, and so miss the misspelling in `local.sizes[var.size].cpuu`.
  ReferencedValue selected(const EvaluatedValue& whole, const SyntaxNode& reference) {
    std::vector<EvaluatedValue> values{whole};
    std::size_t taken = 1;
    for (SyntaxNode::Iterator step = ++reference.begin(); step != reference.end();
         ++step, ++taken) {
      const auto has_parts = [](const EvaluatedValue& value) {
        return value.has_content() && !value.type().is_primitive() &&
               value.kind() != EvaluatedKind::set;
      };
      if ((*step).kind() == SyntaxKind::splat || !std::ranges::all_of(values, has_parts)) break;
      values = parts_of(values, key_of(*step));
      // The evaluator rejects any step into null.
      if (values.empty()) return {EvaluatedValue::null(), taken};
    }
    return {values.size() == 1 ? values.front() : common_value(values), taken};
  }

  /// Returns nothing if the key is not known.
  std::optional<std::string> key_of(const SyntaxNode& step) {
    if (step.kind() == SyntaxKind::attribute) return std::string(step.text());
    const SyntaxNode key = *step.begin();
    if (key.kind() == SyntaxKind::text || key.kind() == SyntaxKind::number)
      return std::string(key.text());
    visit(key, [this](const SyntaxNode& node) {
      if (node.kind() != SyntaxKind::reference) return Visit::inside;
      value_of(node);
      return Visit::past;
    });
    return std::nullopt;
  }

  static std::vector<EvaluatedValue> parts_of(const std::vector<EvaluatedValue>& values,
                                              const std::optional<std::string>& key) {
    std::vector<EvaluatedValue> out;
    for (const EvaluatedValue& value : values)
      for (std::size_t i = 0; i < value.size(); ++i)
        if (!key || *key == (value.type().is_sequence() ? std::to_string(i) : value.key(i)))
          out.push_back(value.elements()[i]);
    return out;
  }

  static constexpr std::size_t deepest = 200;

  const Document& document_;
  TypeOf type_of_;
  std::map<std::string, Result, std::less<>> iterators_{};
  std::map<std::string, Result> locals_{};
  Names reads_{};
  std::size_t depth_ = 0;
};

}  // namespace tfpp::detail
