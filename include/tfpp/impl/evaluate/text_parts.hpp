// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/value.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Collects the parts of a string of which some are unknown; see `EvaluatedValue::text_parts`.
class TextParts {
 public:
  void add(std::string_view text) {
    if (fits(text.size() / 16)) last_ += text;
  }

  /// Adds a string, or an unknown value of any type.
  void add(const EvaluatedValue& value) {
    marks_ = marks_ | marks_of(value);
    if (value.has_content()) return add(value.as_string());
    if (OpenParts::has_open_place(value)) fits(EvaluatedValue::max_weight);
    if (const EvaluatedValue* const parts = Access::text_parts(value)) {
      marks_ = marks_ | marks_of(*parts);
      for (std::size_t i = 0; i < parts->size() && fits(0); ++i) add(parts->elements()[i]);
    } else if (fits(value.weight())) {
      parts_.push_back(EvaluatedValue::string(std::exchange(last_, {})));
      parts_.push_back(value);
    }
  }

  /// Returns the work so far, in the steps of a budget.
  [[nodiscard]] std::size_t weight() const noexcept { return weight_; }

  /// Returns the `unknown` string with these parts, unless they are too large. Call it once.
  [[nodiscard]] EvaluatedValue kept_in(const EvaluatedValue& unknown) {
    if (parts_.empty() || !fits(0)) return unknown;
    parts_.push_back(EvaluatedValue::string(last_));
    return Access::with_text_parts(unknown,
                                   with_marks(EvaluatedValue::tuple(std::move(parts_)), marks_));
  }

 private:
  bool fits(std::size_t more) noexcept {
    constexpr std::size_t most = EvaluatedValue::max_weight / 1024;
    if (weight_ <= most) weight_ += more;
    return weight_ <= most;
  }

  std::vector<EvaluatedValue> parts_{};
  std::string last_{};
  EvaluatedMarks marks_ = EvaluatedMarks::none;
  std::size_t weight_ = 0;
};

}  // namespace tfpp::detail
