// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/convert.hpp>
#include <tfpp/impl/features/testing/match_record.hpp>

#include <cmath>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Matches a number, or a string that converts to one.
class NumberRule : public MatcherRule {
 public:
  [[nodiscard]] Wanted wanted() const final { return Wanted::number; }
  void match(const TestedValue& place, MatchRecord& record) const final {
    if (place.form() == Found::unknown) return record.doubt(description(), place.wording());
    const EvaluatedValue number = convert(place.primitive(), EvaluatedType::number()).value;
    if (!number.has_content()) return record.misfit(description(), place, wanted());
    if (!accepts(number.as_number())) record.fail(description(), place.wording());
  }

 private:
  [[nodiscard]] virtual bool accepts(const EvaluatedNumber& number) const = 0;
};

/// Implements `less_than`, `at_most`, `greater_than` and `at_least`.
class CompareRule final : public NumberRule {
 public:
  CompareRule(std::string_view relation, EvaluatedNumber bound)
      : relation_(relation), bound_(std::move(bound)) {}

  [[nodiscard]] std::string description() const override {
    return shortened(joined({"a number ", relation_, " ", bound_.text()}));
  }
  bool name_values(std::vector<EvaluatedValue>& out) const override {
    out.push_back(EvaluatedValue::number(bound_));
    return true;
  }

 private:
  [[nodiscard]] bool accepts(const EvaluatedNumber& number) const override {
    if (number == bound_) return relation_.ends_with('=');
    return (number < bound_) == relation_.starts_with('<');
  }

  std::string relation_;
  EvaluatedNumber bound_;
};

/// Implements `close_to`.
class NearRule final : public NumberRule {
 public:
  NearRule(double number, double tolerance) : number_(number), tolerance_(tolerance) {}

  [[nodiscard]] std::string description() const override {
    return joined({"a number within ", text::NumberText(tolerance_).view(), " of ",
                   text::NumberText(number_).view()});
  }

 private:
  [[nodiscard]] bool accepts(const EvaluatedNumber& found) const override {
    if (found.is_infinite()) return false;
    const Value value(number(found.text()));
    const std::optional<double> nearest = ValueReader(node_of(value), {}).try_as<double>();
    return nearest && std::abs(*nearest - number_) <= tolerance_;
  }

  double number_;
  double tolerance_;
};

}  // namespace tfpp::detail
