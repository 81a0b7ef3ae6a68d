// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/plans/mocks.hpp>
#include <tfpp/impl/evaluate/text_parts.hpp>
#include <tfpp/impl/features/functions/evaluator/value_evaluator.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>
#include <tfpp/impl/tools/plans/mock_values.hpp>
#include <tfpp/impl/tools/plans/planned_json.hpp>

#include <exception>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// An instance, as a mock that computes gets it.
struct MockInput {
  std::string address{};
  std::string_view type{};
  EvaluatedValue arguments{};
  /// Whether it is a data source that is read during apply.
  bool waits = false;
  /// Whether the root is taken to be deployed, so that mocks apply even then.
  bool is_deployed = false;

  [[nodiscard]] bool ignores_mocks() const noexcept { return waits && !is_deployed; }
};

/// The values of a mock, or why it has none.
struct MockOutput {
  EvaluatedValue values{};
  std::string problem{};
  std::vector<std::string> warnings{};
};

inline bool computes_values(const Mock& mock) noexcept {
  return mock.callable || mock.shipped != nullptr;
}

/// Lets the result of a mock's function refer to its own instance.
struct MockScope final : EvaluationHooks {
  ReferencedValue value_of(const SyntaxNode& reference) override {
    const ReferenceSteps steps(reference);
    if (arguments == nullptr || root_kind(steps[0]) != AddressKind::self_ || !steps.is_name(1)) {
      has_reference = true;
      return {};
    }
    const EvaluatedValue* const given = evaluated_member(*arguments, steps[1]);
    if (given != nullptr && (given->has_content() || Access::known_content(*given) != nullptr))
      return {*given, 1};
    // By its parts, each copy of the string is known to be the same.
    TextParts parts;
    EvaluatedValue piece;
    if (given == nullptr) Access::leave_to_provider(piece);
    parts.add(piece);
    const EvaluatedValue own =
        with_marks(parts.kept_in(EvaluatedValue::starting_with("")),
                   given == nullptr ? EvaluatedMarks::none : marks_of(*given));
    return {unknown.try_emplace(std::string(steps[1]), own).first->second, 1};
  }
  [[nodiscard]] bool keeps_text_parts() const override { return arguments != nullptr; }

  const EvaluatedValue* arguments = nullptr;
  std::map<std::string, EvaluatedValue> unknown{};
  bool has_reference = false;
};

/// Evaluates the values that a program has given to a mock.
/// @param arguments those of the instance, if a function has returned the values
inline MockOutput evaluated_mock(const Value& value, const EvaluatedValue* arguments = nullptr) {
  MockScope scope;
  scope.arguments = arguments;
  const EvaluatedArgument result = evaluate_value(ValueReader(node_of(value), {}), scope);
  if (scope.has_reference) return {result.value, "Its values must not contain references."};
  return {result.value, result.ok() ? "" : result.problems.front().detail};
}

/// @pre `computes_values(mock)`
inline MockOutput run_mock(const Mock& mock, const MockInput& input) {
  try {
    if (mock.shipped != nullptr) {
      MockOutput out;
      out.values = mock.shipped(input.arguments, input.waits, out.warnings);
      return out;
    }
    if (input.ignores_mocks()) return {};
    return evaluated_mock(
        mock.callable({input.address, std::string(input.type),
                       JsonValue(PlannedJson{input.arguments}),
                       JsonValue(PlannedJson{input.arguments, PlannedJson::Part::unknown})}),
        &input.arguments);
  } catch (const std::exception& error) {
    return {.problem = joined({mock.shipped == nullptr ? "It threw: " : "", error.what()})};
  } catch (...) {
    return {.problem = "It threw something other than a std::exception."};
  }
}

}  // namespace tfpp::detail
