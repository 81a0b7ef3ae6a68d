// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/stack.hpp>
#include <tfpp/impl/document/view/text_role.hpp>
#include <tfpp/impl/evaluate/convert.hpp>
#include <tfpp/impl/evaluate/number_literal.hpp>
#include <tfpp/impl/evaluate/quoted_text.hpp>
#include <tfpp/impl/features/functions/evaluator/value_evaluator.hpp>
#include <tfpp/impl/language/credentials/secret_wording.hpp>
#include <tfpp/impl/language/diagnostic/cause.hpp>

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Evaluates a value on a tape as Terraform evaluates JSON. In expression positions, strings and
/// object keys are templates.
class ValueEvaluator {
 public:
  ValueEvaluator(EvaluationHooks& scope, EvaluationBudget& budget) noexcept
      : scope_(scope), budget_(budget) {}

  EvaluatedArgument evaluate(const ValueReader& value) {
    EvaluatedArgument out;
    if (!value.exists()) return out;
    out.value = evaluated(value, 0);
    out.problems = std::move(problems_);
    return out;
  }

 private:
  EvaluatedValue evaluated(const ValueReader& reader, std::size_t depth) {
    if (lacks_stack(depth, StackRoom::for_parser)) Access::stop_for_stack(budget_);
    if (!budget_.spend() || depth == EvaluatedValue::max_depth) return {};
    const ValueRef node = node_of(reader);
    switch (node.tag()) {
      case Tag::null:
        return EvaluatedValue::null();
      case Tag::boolean:
        return EvaluatedValue::boolean(node.is_true());
      case Tag::number:
        return number_literal(node.text(), scope_, budget_);
      case Tag::list:
        return list(reader, depth);
      case Tag::object:
        return object(reader, depth);
      default:
        return text(reader, false);
    }
  }

  EvaluatedValue text(const ValueReader& reader, bool is_key) {
    const ValueRef node = node_of(reader);
    const std::string_view source = node.text();
    switch (role_of(node, place_of(reader).reading, is_key)) {
      case TextRole::data:
        return EvaluatedValue::string(source);
      case TextRole::native:
        return syntax(reader, is_key, source, parse_expression(source));
      case TextRole::template_text:
        return syntax(reader, is_key, source, parse_template(source));
      case TextRole::provider:
        break;
    }
    return {};
  }

  EvaluatedValue syntax(const ValueReader& reader, bool is_key, std::string_view source,
                        const ParsedSyntax& parsed) {
    if (!parsed.ok()) return {};
    Evaluated result = detail::evaluate(parsed.tree(), source, scope_, budget_);
    for (EvaluationProblem& problem : result.problems)
      problems_.push_back({std::move(problem), reader, is_key, false, {}});
    return std::move(result.value);
  }

  EvaluatedValue list(const ValueReader& reader, std::size_t depth) {
    std::vector<EvaluatedValue> elements;
    for (const ValueReader element : if_literal(reader))
      elements.push_back(evaluated(element, depth + 1));
    return EvaluatedValue::tuple(std::move(elements));
  }

  EvaluatedValue object(const ValueReader& reader, std::size_t depth) {
    std::vector<EvaluatedValue::Member> members;
    std::map<std::string, ValueReader, std::less<>> keys;
    bool is_known = true;
    for (const ObjectMember& member : if_literal(reader).members()) {
      const EvaluatedValue key = text(member.key, true);
      EvaluatedValue value = evaluated(member.value, depth + 1);
      const Converted name = convert(key, EvaluatedType::string(), budget_);
      if (!name.ok()) {
        fail_key(member, rules::invalid_object_key_expression, name.problem->about("The key"));
      } else if (name.value.is_null()) {
        fail_key(member, rules::invalid_object_key_expression,
                 "The key is null; it must be a string.");
        problems_.back().cause = Cause::null_key;
      } else if (!name.value.is_known() || marks_of(name.value) != EvaluatedMarks::none) {
        is_known = false;
      } else if (const auto [place, is_new] = keys.emplace(name.value.as_string(), member.key);
                 !is_new) {
        fail_key(member, rules::duplicate_object_attribute,
                 joined({"The object already has the key ",
                         shown_text(place->first, scope_.hides_values() ? EvaluatedMarks::sensitive
                                                                        : EvaluatedMarks::none),
                         ". Remove one of the two."}));
        SecretWording{quoted_text(place->first), std::string(hidden_text)}.attach_to(
            problems_.back());
        problems_.back().earlier = place->second;
      } else {
        members.push_back({place->first, std::move(value)});
      }
    }
    return is_known ? EvaluatedValue::object(std::move(members)) : EvaluatedValue();
  }

  void fail_key(const ObjectMember& member, const Rule& rule, std::string detail) {
    problems_.push_back({{{rule, std::move(detail)}, 0, 0}, member.key, true, true, {}});
  }

  EvaluationHooks& scope_;
  EvaluationBudget& budget_;
  std::vector<ValueProblem> problems_{};
};

TFPP_INLINE EvaluatedArgument evaluate_value(const ValueReader& value, EvaluationHooks& scope,
                                             EvaluationBudget& budget) {
  return ValueEvaluator(scope, budget).evaluate(value);
}

TFPP_INLINE EvaluatedArgument evaluate_value(const ValueReader& value, EvaluationHooks& scope) {
  EvaluationBudget budget;
  return evaluate_value(value, scope, budget);
}

}  // namespace tfpp::detail
