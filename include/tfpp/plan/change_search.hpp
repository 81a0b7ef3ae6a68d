// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/glob.hpp>
#include <tfpp/plan/predicates.hpp>
#include <tfpp/testing/block_search.hpp>

#include <cstddef>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

/// Presents the changes of a plan to the matchers.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// An expression with this text stands for an unknown value. Plans contain no other expressions.
inline constexpr std::string_view unknown_placeholder = "known_after_apply";

/// Emits a value with the placeholder wherever `mask` is true.
struct WithUnknowns {
  ValueReader known;
  ValueReader unknown;

  friend void emit_value(ValueSink& sink, const WithUnknowns& both) {
    const auto& [value, mask] = both;
    if (mask.kind() == ValueKind::boolean && mask.as_bool())
      return sink.expression({unknown_placeholder});
    if (mask.is_list() && value.is_list()) {
      sink.begin_list();
      auto inner = mask.begin();
      for (const ValueReader element : value)
        emit_value(sink, WithUnknowns{element, inner == mask.end() ? ValueReader() : *inner++});
      return sink.end_list();
    }
    if (!mask.is_object() || !value.is_object()) return sink.value(value);
    sink.begin_object();
    const auto add = [&](std::string_view name) {
      sink.key(name);
      emit_value(sink, WithUnknowns{both.known[name], both.unknown[name]});
    };
    for (const ObjectMember& member : value.members()) add(member.name);
    for (const ObjectMember& member : mask.members())
      if (!value[member.name] && is_true_in(mask, member.name)) add(member.name);
    sink.end_object();
  }
};

class UnknownRule final : public MatcherRule {
 public:
  void match(const Place& place, MatchRecord& record) const override {
    const bool is_unknown = place.value() != nullptr &&
                            read_node(place.value()).tag == Tag::expression &&
                            text_of(place.value()) == unknown_placeholder;
    if (!is_unknown) record.fail(description(), place.text());
  }
  [[nodiscard]] std::string description() const override { return "an unknown value"; }
};

inline bool is_selected(const ResourceChange& change, const testing::ChangeSelector& selector) {
  const bool is_replaced =
      selector.action == ChangeAction::destroy && change.action == ChangeAction::replace;
  if (change.action != selector.action && !is_replaced) return false;
  const std::string& pattern = selector.pattern;
  return change.address == pattern || matches_glob(pattern, change.address) ||
         matches_glob(pattern + "[*]", change.address) || matches_glob(pattern, change.type);
}

/// Lists the first few changes, as in `a.b: create, output.c: update`.
inline std::string changes_text(const Plan& plan) {
  constexpr std::size_t most = 10;
  std::string out;
  std::size_t count = 0;
  const auto add = [&](std::string_view prefix, std::string_view name, ChangeAction action) {
    if (action != ChangeAction::no_op && ++count <= most)
      out += joined({out.empty() ? "" : ", ", prefix, name, ": ", word_of(action)});
  };
  for (const ResourceChange& change : plan.changes) add("", change.address, change.action);
  for (const OutputChange& change : plan.outputs) add("output.", change.name, change.action);
  return count > most ? joined({out, " and ", std::to_string(count - most), " more"}) : out;
}

inline std::string failure_of(const Plan& plan) {
  std::string message = plan ? "" : result_text("the plan failed", plan.diagnostics);
  if (message.ends_with('\n')) message.pop_back();
  return message;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
