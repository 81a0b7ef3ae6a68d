// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/matchers.hpp>
#include <tfpp/impl/features/testing/match_record.hpp>

#include <functional>
#include <string>
#include <utility>

/// The matchers that hand a value to the program.
namespace tfpp::detail {

/// Emits a known value in the form that documents and plans share: converted to its type, and
/// without the members that are not set.
struct KnownPlace {
  const TestedValue& source;
  /// Is cleared unless all subjects agree on the value.
  bool& is_known;

  friend void emit_value(ValueSink& sink, const KnownPlace& known) {
    if (!known.is_known) return sink.null();
    const TestedValue place = known.source.resolved();
    known.is_known =
        place.form() != Found::unknown && place.doubt().empty() && place.has_known_order();
    if (!known.is_known) return sink.null();
    const EvaluatedValue& value = place.primitive();
    if (place.form() == Found::boolean) return sink.boolean(value.as_bool());
    if (place.form() == Found::text) return sink.text(value.as_string(), false);
    if (place.form() == Found::number && !value.as_number().is_infinite())
      return sink.number(value.as_number().text());
    if (place.form() == Found::list || Shape::is_sequence(place.type())) {
      sink.begin_list();
      for (const TestedValue& element : place.elements())
        emit_value(sink, KnownPlace{element, known.is_known});
      return sink.end_list();
    }
    if (place.form() != Found::object) return sink.null();
    sink.begin_object();
    for (const TestedValue::Member& member : place.members()) {
      if (member.computed_key ||
          (member.name == grammar::dynamic_block.name && !place.is_in_plan()))
        known.is_known = false;
      if (!known.is_known) break;
      const TestedValue part = member.place.resolved();
      if (part.form() == Found::unset) continue;
      sink.key(member.name);
      emit_value(sink, KnownPlace{part, known.is_known});
    }
    sink.end_object();
  }
};

/// Implements `satisfies`.
class CallableRule final : public MatcherRule {
 public:
  CallableRule(std::function<Answer(const ValueReader&)> ask, Wanted wanted,
               std::string description)
      : ask_(std::move(ask)), wanted_(wanted), description_(std::move(description)) {}

  [[nodiscard]] Wanted wanted() const override { return wanted_; }
  void match(const TestedValue& place, MatchRecord& record) const override {
    if (place.form() == Found::unset || place.form() == Found::null)
      return record.reject(description_, place);
    // The caller tries each possible value of an expression.
    bool is_known = place.form() != Found::unknown;
    const Value value(KnownPlace{place, is_known});
    if (!is_known) return record.doubt(description_, place.wording());
    const Answer answer = ask_(ValueReader(node_of(value), {}));
    if (answer == Answer::no) record.fail(description_, place.wording());
    if (answer == Answer::open) record.doubt(description_, place, "the callable cannot tell");
    if (answer == Answer::does_not_convert)
      record.doubt(description_, place, "it does not convert to the callable's parameter");
  }
  [[nodiscard]] std::string description() const override { return description_; }

 private:
  std::function<Answer(const ValueReader&)> ask_;
  Wanted wanted_;
  std::string description_;
};

/// Implements `capture`.
class CaptureRule final : public MatcherRule {
 public:
  explicit CaptureRule(CaptureReader read) : read_(std::move(read)) {}

  [[nodiscard]] Wanted wanted() const override { return Wanted::anything; }
  void match(const TestedValue& place, MatchRecord& record) const override {
    const bool has_value =
        place.value() && !place.is_open_merge() && !(place.is_in_plan() && place.is_expression());
    std::function<void()> assign = has_value ? read_(place.reader()) : nullptr;
    if (assign) return record.capture(std::move(assign));
    if (place.form() == Found::unset) return record.reject(description(), place);
    record.doubt(description(), place.wording());
  }
  [[nodiscard]] std::string description() const override {
    return "a value convertible to the capture variable's type";
  }

 private:
  CaptureReader read_;
};

}  // namespace tfpp::detail
