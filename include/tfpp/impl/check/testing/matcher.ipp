// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/check/testing/match_record.hpp>
#include <tfpp/testing/matcher.hpp>

#include <memory>
#include <string>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns whether `rule`, which gave `result`, was probably meant for one element of `list`.
inline bool fits_an_element(const Shared<MatcherRule>& rule, const Place& list,
                            const MatchRecord& result) {
  if (!result.differs() || result.mismatches().front().path != result.path() ||
      !list.has_elements() || list.has_members())
    return false;
  for (const Place& element : list.elements()) {
    MatchRecord attempt = result.attempt();
    rule->match(element, attempt);
    if (attempt.matches() || (element.has_members() && !attempt.differs())) return true;
  }
  return false;
}

}  // namespace detail

namespace testing {

TFPP_INLINE Matcher Matcher::invalid(std::string error) {
  Matcher out((detail::Shared<detail::MatcherRule>()));
  out.error_ = std::move(error);
  return out;
}

TFPP_INLINE void Matcher::match(const detail::Place& place, detail::MatchRecord& record) const {
  if (rule_ == nullptr) return record.doubt(error_, place.text());
  if (!place.exists()) {
    const bool is_unset =
        place.doubt().empty() || (place.doubt() == detail::default_doubt && rule_->ignores_value());
    if (!is_unset) return record.reject(description(), place);
    if (!rule_->expects_nothing()) record.fail(description(), place.text());
    return;
  }
  if (rule_->expects_nothing()) return record.fail(description(), place.text());
  record.examine(
      place, [&] { return description(); },
      [&](detail::MatchRecord& own) {
        detail::MatchRecord whole = own.attempt();
        rule_->match(place, whole);
        // Otherwise a guard with `none` would pass as soon as there is a second element.
        if (detail::fits_an_element(rule_, place, whole))
          return own.doubt(description(), place.text() + " (to test its elements, use contains)");
        own.take(std::move(whole));
      });
}

TFPP_INLINE Matcher& Matcher::inherit_error(const Matcher& part) TFPP_LIFETIMEBOUND {
  if (error_.empty()) error_ = part.error_;
  return *this;
}

}  // namespace testing
}  // namespace v1
}  // namespace tfpp
