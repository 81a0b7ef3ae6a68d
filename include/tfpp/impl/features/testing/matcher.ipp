// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/matcher.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/testing/match_record.hpp>

namespace tfpp {
namespace detail {

/// Returns whether a matcher that confuses a list with its element differs either way. So `"c"`
/// differs from `["a", "b"]`, and `contains("c")` from `"a"`.
inline bool differs_as_list_and_element(const testing::Matcher& matcher, const TestedValue& place,
                                        const MatchRecord& record) {
  if (place.form() != Found::list)
    return Access::rule(matcher)->differs_from_list_of(place, record);
  // Braces may be meant for only some members of an element.
  MatchRecord lenient = record.attempt();
  lenient.allows_more = record.allows_more || !record.is_exact;
  const auto differs = [&](const TestedValue& one) {
    return attempted(matcher, one, lenient).differs();
  };
  return place.doubt().empty() && std::ranges::all_of(place.elements(), differs);
}

}  // namespace detail

namespace testing {

TFPP_INLINE std::string Matcher::description() const {
  return rule_ == nullptr ? error_ : rule_->description();
}

TFPP_INLINE const detail::MatcherRule* Matcher::rule() const noexcept { return rule_.operator->(); }

TFPP_INLINE detail::Wanted Matcher::wanted() const {
  return rule_ == nullptr ? detail::Wanted::anything : rule_->wanted();
}

TFPP_INLINE void Matcher::match(const detail::TestedValue& place,
                                detail::MatchRecord& record) const {
  if (rule_ == nullptr) return record.doubt(error_, place.wording());
  if (!record.keeps_parts && rule_->is_written_at(place)) return;
  detail::MatchRecord own = record.attempt();
  if (record.keeps_parts && rule_->is_written_at(place)) {
    own.note_match(place);
    return record.take(std::move(own));
  }
  switch (detail::outcome_of(wanted(), place.form(wanted()))) {
    case detail::Outcome::ask:
      rule_->match(place, own);
      break;
    case detail::Outcome::differs:
      if (const detail::TestedValue usual = place.by_default();
          usual.form() != detail::Found::unset &&
          detail::attempted(*this, usual, record).matches()) {
        own.doubt(description(), place, "that is Terraform's default; use not_ with the opposite");
      } else {
        own.reject(description(), place);
      }
      break;
    case detail::Outcome::open:
      own.doubt(description(), place.wording());
      break;
    case detail::Outcome::misfit:
      if (detail::differs_as_list_and_element(*this, place, record)) {
        own.fail(description(), place.wording());
      } else {
        own.misfit(description(), place, wanted());
      }
      break;
  }
  // The expression as it is written comes first, because a test may name it.
  if (!own.matches() && !own.differs()) {
    const auto match_one = [this](const detail::TestedValue& value, detail::MatchRecord& attempt) {
      match(value, attempt);
    };
    if (auto agreed = record.agreed(place.possible_values(), match_one))
      return record.take(std::move(*agreed));
  }
  if (place.is_sensitive() && !own.matches()) own.conceal(description(), place);
  if (!own.matches()) own.hide_expected(place);
  if (!own.matches()) own.note_doubt(place);
  if (own.matches()) own.note_match(place);
  record.take(std::move(own));
}

TFPP_INLINE detail::Unfit Matcher::misfit(const detail::Shape& shape) const {
  detail::Unfit problem = shape.misfit(wanted());
  return problem || rule_ == nullptr ? problem : rule_->misfit(shape);
}

TFPP_INLINE Matcher& Matcher::inherit_error(const Matcher& part) {
  if (error_.empty()) error_ = part.error_;
  return *this;
}

TFPP_INLINE Matcher::Matcher(const Matcher& other) = default;
TFPP_INLINE Matcher::Matcher(Matcher&& other) noexcept = default;
TFPP_INLINE Matcher& Matcher::operator=(const Matcher& other) = default;
TFPP_INLINE Matcher& Matcher::operator=(Matcher&& other) noexcept = default;
TFPP_INLINE Matcher::~Matcher() = default;

}  // namespace testing
}  // namespace tfpp
