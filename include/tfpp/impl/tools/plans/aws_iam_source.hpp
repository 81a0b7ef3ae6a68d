// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/ascii_case.hpp>
#include <tfpp/impl/features/check/module/json_parts.hpp>
#include <tfpp/impl/language/credentials/excerpt_screen.hpp>
#include <tfpp/impl/tools/plans/aws_iam_statement.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail::aws_iam {

/// A source or override document of an `aws_iam_policy_document`, as the provider reads it.
class SourceDocument {
 public:
  /// @param place the argument that has the text: `source_policy_documents[0]`
  /// @param warnings must outlive this object
  /// @throws Error if the text is not a JSON object.
  SourceDocument(const EvaluatedValue& text, std::string place, std::vector<std::string>& warnings)
      : place_(std::move(place)), warnings_(warnings), content_(decoded(text)) {
    if (is_object((*this)["Statement"]))
      fail({"The provider cannot read ", place_,
            ", because its Statement is an object. Put that into a list."});
  }

  [[nodiscard]] EvaluatedMarks marks() const noexcept { return deep_marks_of(content_); }
  /// Returns `Version`, `Id` or `Statement`.
  [[nodiscard]] EvaluatedValue operator[](std::string_view name) const {
    return in_any_case(content_, name);
  }

  /// Returns one of its statements as the provider writes it back.
  [[nodiscard]] EvaluatedValue rewritten(const EvaluatedValue& statement) const {
    if (!statement.is_known()) return statement;
    Members members{{"Condition", conditions(in_any_case(statement, "Condition"))}};
    for (const char* name : {"Principal", "NotPrincipal"})
      members.push_back({name, principals(in_any_case(statement, name))});
    for (const char* name : {"Sid", "Effect", "Action", "NotAction", "Resource", "NotResource"})
      members.push_back({name, in_any_case(statement, name)});
    return object_of(std::move(members));
  }

 private:
  [[nodiscard]] EvaluatedValue decoded(const EvaluatedValue& text) const {
    if (!text.is_known()) return JsonParts::content_of(text).value_or(EvaluatedValue());
    constexpr grammar::Reading reading = grammar::Reading::literal_data;
    ParsedValue parsed = parse_value(text.as_string(), reading);
    if (!parsed) {
      screen_excerpt(parsed.error, /*is_secret=*/true);
      fail({"In ", place_, ", line ", std::to_string(parsed.error.range.start.line),
            " is not valid JSON: ", parsed.error.summary, ". ", parsed.error.detail});
    }
    if (!parsed.value().is_object())
      fail({"The text of ", place_, " is not a JSON object. Pass a whole policy."});
    EvaluationHooks constants;
    return with_marks(
        evaluate_value(ValueReader(parsed.value(), {{}, {}, reading}), constants).value,
        marks_of(text));
  }

  static bool is_object(const EvaluatedValue& value) {
    return value.has_content() && grammar::has_keys(value.kind());
  }

  static EvaluatedValue in_any_case(const EvaluatedValue& object, std::string_view name) {
    EvaluatedValue exact = member(object, name);
    for (std::size_t i = 0; exact.is_null() && is_object(object) && i < object.size(); ++i)
      if (in_lowercase(object.key(i)) == in_lowercase(name)) return object.elements()[i];
    return exact;
  }

  /// The provider takes any string for everyone.
  static EvaluatedValue principals(const EvaluatedValue& given) {
    if ((given.kind() == EvaluatedKind::string && !given.is_null()) ||
        (given.size() == 1 && is_text(member(given, "*"), "*")))
      return EvaluatedValue::string("*");
    if (!is_object(given)) return given;
    Values sorted;
    for (const EvaluatedValue& list : given.elements())
      sorted.push_back(list.size() > 1 ? Strings().add_set(list).value() : list);
    return shaped_like(given, std::move(sorted));
  }

  [[nodiscard]] EvaluatedValue conditions(const EvaluatedValue& given) const {
    if (!is_object(given)) return given;
    Members tests;
    for (std::size_t i = 0; i < given.size(); ++i) {
      const EvaluatedValue& test = given.elements()[i];
      tests.push_back({given.key(i), is_object(test) ? variables(test, given.key(i)) : test});
    }
    return object_of(std::move(tests));
  }

  /// The provider reads only strings, bools and lists of strings.
  [[nodiscard]] EvaluatedValue variables(const EvaluatedValue& test, std::string_view name) const {
    Members kept;
    for (std::size_t i = 0; i < test.size(); ++i) {
      const EvaluatedValue& value = test.elements()[i];
      const std::string condition = joined({"the condition ", shown_text(name, marks()), " on ",
                                            shown_text(test.key(i), marks()), " in ", place_});
      if (value.is_null() || value.kind() == EvaluatedKind::number || is_object(value)) {
        warnings_.push_back(
            joined({"The provider drops ", condition,
                    ", because its value is not a string. Put the value in quotes."}));
        continue;
      }
      for (const EvaluatedValue& element : value.elements()) {
        if (element.is_known() && (element.is_null() || element.kind() != EvaluatedKind::string))
          fail({"The provider cannot read ", condition,
                ", because an element of its list is not a string. Put each element in quotes."});
      }
      kept.push_back({test.key(i), value.is_known() ? Strings().add_list(value).value() : value});
    }
    return EvaluatedValue::object(std::move(kept));
  }

  std::string place_;
  std::vector<std::string>& warnings_;
  EvaluatedValue content_;
};

}  // namespace tfpp::detail::aws_iam
