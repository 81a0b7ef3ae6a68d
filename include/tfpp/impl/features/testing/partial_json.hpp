// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/testing/tested_value.hpp>

#include <algorithm>
#include <cstddef>
#include <string_view>

/// Presents JSON text to the matchers if an offline plan knows only parts of it.
namespace tfpp::detail {

/// An expression with this text stands for an unknown value. Plans contain no other expressions.
inline constexpr std::string_view unknown_placeholder = "unknown";

/// Calls `f(node, value)` for a value and each of its parts, in the order of the nodes. A part has
/// the marks of what contains it.
template <class F>
void for_each_part(ValueRef node, const EvaluatedValue& value, const F& f) {
  f(node, value);
  const EvaluatedValue* const some = OpenParts::elements_of(value);
  const std::vector<EvaluatedValue>& parts = (some == nullptr ? value : *some).elements();
  const auto enter = [&](ValueRef part, std::size_t index) {
    if (index < parts.size()) for_each_part(part, with_marks(parts[index], marks_of(value)), f);
  };
  if (node.is_list()) {
    std::size_t index = 0;
    for (const ValueRef element : node.elements()) enter(element, index++);
  } else if (node.is_object() && value.has_content() && grammar::has_keys(value.kind())) {
    for (const auto [key, member] : node.members()) enter(member, value.find(key.text()));
  }
}

/// Notes the partly known strings in `node`, which shows `planned`. Call it after the sensitive
/// nodes are marked.
inline void mark_texts(PlanMarks& marks, ValueRef node, const EvaluatedValue& planned) {
  for_each_part(node, planned, [&](ValueRef at, const EvaluatedValue& part) {
    if (Access::known_content(part) == nullptr) return;
    marks.texts.emplace(at, part);
    // A loop in a template drops the marks of its pieces.
    const EvaluatedValue* const pieces = Access::text_parts(part);
    if (pieces != nullptr &&
        has_mark(marks_of(part) | marks_of(*pieces), EvaluatedMarks::sensitive))
      marks.sensitive.push_back(at);
  });
  std::ranges::sort(marks.sensitive);
}

/// Emits a value with the placeholder for each unknown part.
struct KnownParts {
  const EvaluatedValue& whole;

  friend void emit_value(ValueSink& sink, const KnownParts& parts) {
    const EvaluatedValue& value = parts.whole;
    if (value.is_null()) return sink.null();
    if (const EvaluatedValue* const some = OpenParts::elements_of(value))
      return emit_value(sink, KnownParts{*some});
    const bool is_number = value.kind() == EvaluatedKind::number;
    if (!value.is_known() || (is_number && value.as_number().is_infinite()))
      return sink.expression({unknown_placeholder});
    if (is_number) return sink.number(value.as_number().text());
    if (value.kind() == EvaluatedKind::boolean) return sink.boolean(value.as_bool());
    if (value.kind() == EvaluatedKind::string) return sink.text(value.as_string(), false);
    const bool is_list = value.type().is_sequence();
    is_list ? sink.begin_list() : sink.begin_object();
    for (std::size_t i = 0; i < value.size(); ++i) {
      if (!is_list) sink.key(value.key(i));
      emit_value(sink, KnownParts{value.elements()[i]});
    }
    is_list ? sink.end_list() : sink.end_object();
  }
};

/// The content of one such text. An unknown member of an open kind may also be absent.
class PartialJson {
 public:
  explicit PartialJson(const EvaluatedValue& content) : value_(KnownParts{content}) {
    marks_.not_computed.push_back(node_of(value_));
    for_each_part(node_of(value_), content, [&](ValueRef at, const EvaluatedValue& part) {
      if (has_mark(marks_of(part), EvaluatedMarks::sensitive)) marks_.sensitive.push_back(at);
      if (!part.is_known() && !Access::has_known_kind(part)) marks_.unsure.push_back(at);
      if (OpenParts::elements_of(part) != nullptr) marks_.open.push_back(at);
      if (part.size() > 1 && (!part.has_known_size() || !part.has_known_order() ||
                              std::ranges::any_of(part.elements(), OpenParts::has_open_place)))
        marks_.unordered.push_back(at);
    });
    mark_texts(marks_, node_of(value_), content);
  }
  PartialJson(const PartialJson&) = delete;
  PartialJson& operator=(const PartialJson&) = delete;
  ~PartialJson() = default;

  [[nodiscard]] TestedValue place() const { return {node_of(value_), marks_, {}}; }

 private:
  Value value_;
  PlanMarks marks_{};
};

}  // namespace tfpp::detail
