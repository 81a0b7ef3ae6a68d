// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/arithmetic.hpp>
#include <tfpp/impl/features/testing/match_record.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

/// Finds the combinations of matchers that give one answer for every value, as happens if "and" and
/// "or" are mixed up. It tries one value from each stretch between those that the matchers name.
namespace tfpp::detail {

/// Returns the `named` values, and a value from each gap between them.
inline std::vector<TestedValue> samples_around(const std::vector<EvaluatedValue>& named) {
  std::vector<TestedValue> out;
  std::vector<EvaluatedNumber> numbers;
  std::string other = "-";
  for (const EvaluatedValue& value : named) {
    out.emplace_back(value);
    if (value.kind() == EvaluatedKind::number) numbers.push_back(value.as_number());
    if (value.kind() == EvaluatedKind::string) other += value.as_string();
  }
  if (numbers.empty()) out.emplace_back(EvaluatedValue::string(std::move(other)));
  std::ranges::sort(numbers);
  const auto sample = [&](const std::optional<EvaluatedNumber>& number) {
    if (number) out.emplace_back(EvaluatedValue::number(*number));
  };
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    if (i == 0) sample(subtract(numbers[i], EvaluatedNumber(1)));
    if (i + 1 == numbers.size()) {
      sample(add(numbers[i], EvaluatedNumber(1)));
    } else if (const std::optional<EvaluatedNumber> sum = add(numbers[i], numbers[i + 1])) {
      sample(divide(*sum, EvaluatedNumber(2)));
    }
  }
  return out;
}

inline MatchRecord tried_on(const MatcherRule& rule, const TestedValue& sample,
                            Rereading& reading) {
  MatchRecord record(reading);
  rule.match(sample, record);
  return record;
}

/// Returns whether a combination certainly differs from every value, and from an unset one.
inline bool matches_nothing(const MatcherRule& combination) {
  std::vector<EvaluatedValue> named;
  if (!combination.name_values(named)) return false;
  Rereading reading;
  const auto differs = [&](const TestedValue& one) {
    return tried_on(combination, one, reading).differs();
  };
  return differs(TestedValue()) && std::ranges::all_of(samples_around(named), differs);
}

/// Returns whether a combination matches every value of the kind that it names.
inline bool matches_everything(const MatcherRule& combination) {
  std::vector<EvaluatedValue> named;
  if (!combination.name_values(named)) return false;
  Rereading reading;
  return std::ranges::all_of(samples_around(named), [&](const TestedValue& one) {
    return tried_on(combination, one, reading).matches();
  });
}

}  // namespace tfpp::detail
