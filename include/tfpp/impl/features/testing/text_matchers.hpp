// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/features/check/module/open_text.hpp>
#include <tfpp/impl/features/testing/match_record.hpp>

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Returns a string or an expression of a document as its JSON string would have it.
inline std::string source_of(const TestedValue& place) {
  if (!place.is_expression()) return place.primitive().as_string();
  const ValueRef value = place.value();
  return value.is_text() || value.is_template() ? std::string(value.text())
                                                : joined({"${", value.text(), "}"});
}

/// Returns whether `accepts` holds for the source of something that the expression at `place`
/// stands for, such as the definition of a local value.
inline bool may_stand_for_source(const TestedValue& place,
                                 FunctionRef<bool(const std::string&)> accepts) {
  for (const TestedValue& value : place.possible_values())
    if ((value.form() == Found::text || value.is_expression()) && accepts(source_of(value)))
      return true;
  return place.is_expression() && place.any_expression([&](ValueRef expression) {
    return accepts(source_of(TestedValue(expression, grammar::Reading::expression)));
  });
}

inline constexpr std::string_view other_source_matches =
    "its source differs, but that of a local value or a branch in it matches";

/// Implements `source_text`.
class SourceRule final : public MatcherRule {
 public:
  explicit SourceRule(testing::Matcher text) : text_(std::move(text)) {}

  [[nodiscard]] Wanted wanted() const override { return Wanted::anything; }
  void match(const TestedValue& place, MatchRecord& record) const override {
    if (place.is_in_plan())
      return record.doubt(description(), place, "a plan has no expressions; test the document");
    const TestedValue& written = place.as_written();
    if (!written.is_expression()) return Access::match(text_, written, record);
    const auto outcome = [&](const std::string& text) {
      const Value source(text);
      return attempted(text_, TestedValue(node_of(source), grammar::Reading::literal_data), record);
    };
    MatchRecord own = outcome(source_of(written));
    if (own.differs() && may_stand_for_source(written, [&](const std::string& text) {
          return outcome(text).matches();
        }))
      return record.doubt(description(), written, other_source_matches);
    record.take(std::move(own));
  }
  [[nodiscard]] std::string description() const override {
    return "source text: " + text_.description();
  }

 private:
  testing::Matcher text_;
};

/// Implements `substring`.
class SubstringRule final : public MatcherRule {
 public:
  explicit SubstringRule(std::string_view part) : part_(EvaluatedValue::string(part).as_string()) {}

  [[nodiscard]] Wanted wanted() const override { return Wanted::text; }
  void match(const TestedValue& place, MatchRecord& record) const override {
    const auto has_it = [&](const std::string& text) { return text.contains(part_); };
    if (place.form() == Found::text && has_it(place.primitive().as_string())) return;
    const std::optional<OpenText> known = place.open_text();
    if (!known || std::ranges::none_of(known->pieces, has_it)) record.reject(description(), place);
  }
  [[nodiscard]] std::string description() const override {
    std::string out = "a string containing ";
    text::append_quoted(out, part_);
    return shortened(std::move(out));
  }

 private:
  std::string part_;
};

}  // namespace tfpp::detail
