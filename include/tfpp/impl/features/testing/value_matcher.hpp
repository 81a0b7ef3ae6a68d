// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/compare/difference_recorder.hpp>
#include <tfpp/impl/evaluate/convert.hpp>
#include <tfpp/impl/features/check/module/open_text.hpp>
#include <tfpp/impl/features/testing/list_matcher.hpp>
#include <tfpp/impl/features/testing/match_record.hpp>
#include <tfpp/impl/features/testing/object_matcher.hpp>

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Matches what equals a plain value. Lists and objects are matched by their parts.
class ValueRule final : public MatcherRule {
 public:
  /// @param node `owner` or a part of it
  ValueRule(std::shared_ptr<const Value> owner, ValueRef node)
      : owner_(std::move(owner)), expected_(node, grammar::Reading::expression) {
    const auto part = [&](ValueRef value) { return make_matcher<ValueRule>(owner_, value); };
    if (node.is_list()) {
      std::vector<testing::Matcher> elements;
      for (const ValueRef element : node.elements()) elements.push_back(part(element));
      parts_ = std::make_unique<const ListRule>(ListRule::Kind::equal, std::move(elements));
    } else if (node.is_object()) {
      std::vector<ObjectRule::Member> members;
      for (const TestedValue::Member& member : expected_.members())
        members.push_back(
            {std::string(member.name), part(member.place.value()), member.computed_key});
      parts_ = std::make_unique<const ObjectRule>(std::move(members));
    }
  }

  [[nodiscard]] Wanted wanted() const override {
    constexpr Wanted by_form[] = {Wanted::anything, Wanted::null,   Wanted::anything,
                                  Wanted::boolean,  Wanted::number, Wanted::string,
                                  Wanted::list,     Wanted::object};
    return by_form[static_cast<std::size_t>(expected_.form())];
  }

  bool name_values(std::vector<EvaluatedValue>& out) const override {
    return out.emplace_back(expected_.primitive()).has_content();
  }

  [[nodiscard]] bool is_written_at(const TestedValue& place) const override {
    if (place.is_in_plan() || !place.value() || !place.doubt().empty()) return false;
    const auto is_it = [&](ValueRef found) {
      return are_written_alike(expected_.value(), found, place.reading(), place.is_ordered());
    };
    return is_it(place.value()) || std::ranges::any_of(place.spellings(), is_it);
  }

  void match(const TestedValue& place, MatchRecord& record) const override {
    if (parts_ != nullptr) return parts_->match(place, record);
    if (expected_.form() == Found::null) return match_null(place, record);
    if (expected_.form() == Found::unknown) return match_source(place, record);
    if (place.form() != Found::unknown) return match_primitive(place, record);
    if (may_result_from(place)) return record.doubt(description(), place.wording());
    if (!is_taken_for_word(place, record.reading()))
      record.fail(description(), place.text_with_pieces());
  }

  [[nodiscard]] std::string description() const override { return expected_.text(); }

  [[nodiscard]] Unfit misfit(const Shape& shape) const override {
    if (parts_ != nullptr) return parts_->misfit(shape);
    const Found form = shape.form(wanted());
    const bool is_primitive = form == Found::boolean || form == Found::number;
    if (!is_primitive || !expected_.primitive().has_content() ||
        converted_to(expected_.primitive(), shape.type))
      return {};
    return {joined({shape.path, " is ", remedy_for(wanted(), form)})};
  }

 private:
  static constexpr std::string_view other_kind =
      "the string is of another kind; did you mean to compare with a string?";

  void match_null(const TestedValue& place, MatchRecord& record) const {
    if (place.form() == Found::null) return;
    if (place.blank() == TestedValue::Blank::nothing) return record.reject(description(), place);
    if (place.blank() == TestedValue::Blank::open)
      record.doubt(description(), place, "to test that it is not set, use without or absent");
  }

  /// An expected expression is about the source, which only a document has.
  void match_source(const TestedValue& place, MatchRecord& record) const {
    if (place.is_in_plan())
      return record.doubt(description(), place, "a plan has no expressions; test the document");
    if (!expected_.is_expression() || (place.form() == Found::unknown && !place.value()))
      return record.doubt(description(), place.wording());
    if (place.form() == Found::list) {
      for (const TestedValue& element : place.elements())
        if (is_written_at(element)) return record.misfit(description(), place, Wanted::string);
    }
    if (place.may_include(expected_.value()))
      return record.doubt(
          description(), place,
          "the expected expression may be a part of it, or of a local value that it uses");
    record.fail(description(), place.wording());
  }

  void match_primitive(const TestedValue& place, MatchRecord& record) const {
    const EvaluatedValue& found = place.primitive();
    const std::optional<EvaluatedValue> typed = converted_to(expected_.primitive(), place.type());
    const EvaluatedValue& expected = typed ? *typed : expected_.primitive();
    if (place.item() && expected_.form() == Found::boolean &&
        convert(found, EvaluatedType::boolean()).ok())
      record.reading().note_switch(place.item().name());
    if (equal(expected, found) == true) return;
    const EvaluatedValue& given = expected_.primitive();
    const auto is_alike_as = [&](const EvaluatedType& type) {
      const Converted a = convert(given, type);
      const Converted b = convert(found, type);
      return a.ok() && b.ok() && equal(a.value, b.value) != false;
    };
    // The number 8.0 does not convert to "8.0", and without its type, an argument may be a bool.
    if ((given.kind() != found.kind() && is_alike_as(EvaluatedType::number())) ||
        (!typed && is_alike_as(EvaluatedType::boolean())))
      return record.doubt(description(), place, "they differ only in type");
    if (found.kind() == EvaluatedKind::boolean && !convert(given, EvaluatedType::boolean()).ok())
      return record.misfit(description(), place, wanted());
    if (!typed && given.kind() == EvaluatedKind::number && found.kind() == EvaluatedKind::string &&
        (found.as_string() == "true" || found.as_string() == "false"))
      return record.doubt(description(), place, "it may be a bool");
    if (found.kind() != EvaluatedKind::string || !may_mean(place, record.reading()))
      record.fail(description(), place.wording());
  }

  /// Returns whether `reading` takes the expected value for the different string at `place`.
  bool may_mean(const TestedValue& place, Rereading& reading) const {
    const std::string& text = place.primitive().as_string();
    const EvaluatedValue& given = expected_.primitive();
    if (given.kind() == EvaluatedKind::boolean && letters_of(text) == description())
      return reading.assumes(
          "a bool equals only \"true\" or \"false\" in lower case; compare with a string");
    if (convert(EvaluatedValue::string(text), given.type()).ok()) return false;
    return !text.empty() && is_taken_for_word(place, reading);
  }

  /// An argument that takes a word takes no bool. A map may hold both, and a port may be "all".
  bool is_taken_for_word(const TestedValue& place, Rereading& reading) const {
    return expected_.form() == Found::boolean && place.item() &&
           !reading.is_switch(place.item().name()) && reading.assumes(std::string(other_kind));
  }

  /// Returns whether an unknown value could turn out to be the expected one.
  [[nodiscard]] bool may_result_from(const TestedValue& place) const {
    const std::optional<OpenText> known = place.open_text();
    if (!known) return true;
    const std::string text =
        convert(expected_.primitive(), EvaluatedType::string()).value.as_string();
    return known->may_be(text) || (known->may_be_number() && converts_to_number(text));
  }

  std::shared_ptr<const Value> owner_;
  TestedValue expected_;
  std::unique_ptr<const MatcherRule> parts_{};
};

}  // namespace tfpp::detail
