// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/value_view.hpp>
#include <tfpp/api/evaluate/value.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>

namespace tfpp::detail {

/// Emits a value as plans do: the known parts, or a mask of the unknown or sensitive parts.
struct PlannedJson {
  enum class Part : std::uint8_t { known, unknown, sensitive };
  const EvaluatedValue& planned;
  Part part = Part::known;

  friend void emit_value(ValueSink& sink, const PlannedJson& json) {
    const EvaluatedValue& value = json.planned;
    const bool is_marked = json.part == Part::unknown
                               ? !can_be_written(value)
                               : has_mark(marks_of(value), EvaluatedMarks::sensitive);
    const bool is_single = !value.has_content() || value.type().is_primitive();
    if (json.part != Part::known && (is_marked || is_single)) return sink.boolean(is_marked);
    if (value.is_null() || !can_be_written(value)) return sink.null();
    if (value.kind() == EvaluatedKind::boolean) return sink.boolean(value.as_bool());
    if (value.kind() == EvaluatedKind::number) return sink.number(value.as_number().text());
    if (value.kind() == EvaluatedKind::string) return sink.text(value.as_string(), false);
    const bool is_list = value.type().is_sequence();
    is_list ? sink.begin_list() : sink.begin_object();
    for (std::size_t i = 0; i < value.size(); ++i) {
      const PlannedJson element{value.elements()[i], json.part};
      if (!is_list && element.is_left_out()) continue;
      if (!is_list) sink.key(value.key(i));
      emit_value(sink, element);
    }
    is_list ? sink.end_list() : sink.end_object();
  }

 private:
  /// JSON has no infinity, so the plan calls it unknown.
  static bool can_be_written(const EvaluatedValue& value) {
    if (!value.has_content() || value.kind() != EvaluatedKind::number) return value.is_known();
    return !value.as_number().is_infinite();
  }

  static bool can_be_wholly_written(const EvaluatedValue& value) {
    return value.is_wholly_known() && can_be_written(value) &&
           std::ranges::all_of(value.elements(), can_be_wholly_written);
  }

  [[nodiscard]] bool is_left_out() const {
    if (part == Part::known) return !can_be_written(planned);
    if (part == Part::unknown) return can_be_wholly_written(planned);
    return !has_mark(deep_marks_of(planned), EvaluatedMarks::sensitive);
  }
};

}  // namespace tfpp::detail
