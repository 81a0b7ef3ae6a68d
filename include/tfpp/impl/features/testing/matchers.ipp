// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/api/features/testing/matchers.hpp>
#include <tfpp/error.hpp>
#include <tfpp/impl/base/float_bits.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/testing/callable_matchers.hpp>
#include <tfpp/impl/features/testing/list_matcher.hpp>
#include <tfpp/impl/features/testing/logic_matchers.hpp>
#include <tfpp/impl/features/testing/number_matchers.hpp>
#include <tfpp/impl/features/testing/object_matcher.hpp>
#include <tfpp/impl/features/testing/samples.hpp>
#include <tfpp/impl/features/testing/text_matchers.hpp>
#include <tfpp/impl/features/testing/value_matcher.hpp>

#include <algorithm>
#include <memory>
#include <vector>

namespace tfpp {
namespace detail {

TFPP_INLINE testing::Matcher capturing(CaptureReader read) {
  return make_matcher<CaptureRule>(std::move(read));
}

TFPP_INLINE testing::Matcher asking(std::function<Answer(const ValueReader&)> ask, ValueKind kind,
                                    std::string_view description) {
  const Wanted wanted = kind == ValueKind::boolean  ? Wanted::boolean
                        : kind == ValueKind::number ? Wanted::number
                        : kind == ValueKind::text   ? Wanted::string
                                                    : Wanted::anything;
  return make_matcher<CallableRule>(std::move(ask), wanted, std::string(description));
}

TFPP_INLINE testing::Matcher scoped(const testing::Matcher& matcher, bool allows_more) {
  return Access::inherit_error(make_matcher<ScopeRule>(matcher, allows_more), matcher);
}

/// Returns `whole`, which is invalid if one of its `parts` is.
inline testing::Matcher made_of(const std::vector<testing::Matcher>& parts,
                                testing::Matcher whole) {
  for (const testing::Matcher& part : parts) Access::inherit_error(whole, part);
  return whole;
}

TFPP_INLINE testing::Matcher any_alternative(std::initializer_list<testing::Matcher> alternatives) {
  testing::Matcher any = made_of(alternatives, make_matcher<AnyRule>(alternatives));
  // With `anything`, it says what it means.
  const auto names_value = [](const testing::Matcher& one) {
    std::vector<EvaluatedValue> named;
    return name_values_of({one}, named) && !named.empty();
  };
  if (!std::ranges::all_of(alternatives, names_value) || !matches_everything(*Access::rule(any)))
    return any;
  return detail::invalid_matcher(
      joined({"one_of: every value is ", any.description(), "; did you mean all_of?"}));
}
TFPP_INLINE testing::Matcher every_part(std::initializer_list<testing::Matcher> parts) {
  testing::Matcher every = made_of(parts, make_matcher<EveryRule>(parts));
  if (!matches_nothing(*Access::rule(every))) return every;
  return detail::invalid_matcher(
      joined({"all_of: no value is ", every.description(), "; did you mean one_of or contains?"}));
}

TFPP_INLINE testing::Matcher compared(std::string_view relation, const ValueView& bound) {
  try {
    const Value value(bound);
    const TestedValue place(node_of(value), grammar::Reading::expression);
    if (place.form() == Found::number)
      return make_matcher<CompareRule>(relation, place.primitive().as_number());
    return detail::invalid_matcher(joined({"cannot compare with ", place.text()}));
  } catch (const Error& error) {
    return detail::invalid_matcher(error.what());
  }
}

inline testing::Matcher list_matcher(ListRule::Kind kind,
                                     const std::vector<testing::Matcher>& elements) {
  return made_of(elements, make_matcher<ListRule>(kind, elements));
}

TFPP_INLINE testing::Matcher exact_elements(std::initializer_list<testing::Matcher> elements) {
  return list_matcher(ListRule::Kind::exact, elements);
}
TFPP_INLINE testing::Matcher contained_elements(std::initializer_list<testing::Matcher> elements) {
  return list_matcher(ListRule::Kind::any_order, elements);
}
TFPP_INLINE testing::Matcher contained_elements_in_order(
    std::initializer_list<testing::Matcher> elements) {
  return list_matcher(ListRule::Kind::in_order, elements);
}

}  // namespace detail

namespace testing {

TFPP_INLINE Matcher Matcher::of_value(const ValueView& value) {
  if (value.is_absent()) return absent();
  try {
    const auto owner = std::make_shared<const Value>(value);
    return detail::make_matcher<detail::ValueRule>(owner, detail::node_of(*owner));
  } catch (const Error& error) {
    return detail::invalid_matcher(error.what());
  }
}

TFPP_INLINE Matcher::Matcher(std::initializer_list<MemberMatcher> members)
    : Matcher(detail::make_matcher<detail::ObjectRule>(members)) {
  for (const MemberMatcher& member : members) inherit_error(member.matcher);
}

TFPP_INLINE Matcher anything() { return detail::make_matcher<detail::PresenceRule>(true); }

TFPP_INLINE Matcher absent() { return detail::make_matcher<detail::PresenceRule>(false); }

TFPP_INLINE Matcher is_or_contains(const Matcher& element) {
  return detail::Access::inherit_error(
      detail::make_matcher<detail::OneOrManyRule>(element, contains(element)), element);
}

TFPP_INLINE Matcher not_(const Matcher& matcher) {
  return detail::Access::inherit_error(detail::make_matcher<detail::NotRule>(matcher), matcher);
}

TFPP_INLINE Matcher substring(std::string_view part) {
  const Matcher whole(part);
  return whole.error().empty() ? detail::make_matcher<detail::SubstringRule>(part) : whole;
}

TFPP_INLINE Matcher source_text(const Matcher& text) {
  return detail::Access::inherit_error(detail::make_matcher<detail::SourceRule>(text), text);
}

TFPP_INLINE Matcher literal(std::string_view text) { return Matcher(text); }

TFPP_INLINE Matcher expr_equal(std::string_view native) {
  try {
    return Matcher(expr(native));
  } catch (const Error& error) {
    return detail::invalid_matcher(detail::joined({"expr_equal: ", error.what()}));
  }
}

TFPP_INLINE Matcher close_to(double number, double tolerance) {
  if (!detail::FloatBits(number).is_finite() || !detail::FloatBits(tolerance).is_finite() ||
      tolerance < 0)
    return detail::invalid_matcher(
        "close_to: expected a finite number and a finite, non-negative tolerance");
  return detail::make_matcher<detail::NearRule>(number, tolerance);
}

}  // namespace testing
}  // namespace tfpp
