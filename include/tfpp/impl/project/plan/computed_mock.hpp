// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/meaning/evaluate/value_evaluator.hpp>
#include <tfpp/impl/project/plan/planned_json.hpp>
#include <tfpp/plan/mocks.hpp>

#include <exception>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// An instance, as a mock that computes gets it.
struct MockInput {
  std::string address{};
  std::string_view type{};
  EvaluatedValue arguments{};
  /// Whether it is a data source that is read during apply.
  bool waits = false;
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

/// Evaluates the values that a program has given to a mock.
inline MockOutput evaluated_mock(const Value& value) {
  struct Constants final : EvaluationScope {
    ReferencedValue value_of(const SyntaxNode& /*reference*/) override {
      has_reference = true;
      return {};
    }
    bool has_reference = false;
  } scope;
  const EvaluatedArgument result = evaluate_value(ValueReader(value.node(), {}), scope);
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
    if (input.waits) return {};
    return evaluated_mock(mock.callable(
        {input.address, std::string(input.type), JsonValue(PlannedJson{input.arguments}),
         JsonValue(PlannedJson{input.arguments, PlannedJson::Part::unknown})}));
  } catch (const std::exception& error) {
    return {.problem = joined({mock.shipped == nullptr ? "It threw: " : "", error.what()})};
  } catch (...) {
    return {.problem = "It threw something other than a std::exception."};
  }
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
