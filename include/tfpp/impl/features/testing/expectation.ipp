// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/expectation.hpp>
#include <tfpp/error.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/testing/match_record.hpp>

#include <utility>

namespace tfpp::testing {

TFPP_INLINE Expectation::Expectation(const Expectation& other) = default;
TFPP_INLINE Expectation::Expectation(Expectation&& other) noexcept = default;
TFPP_INLINE Expectation& Expectation::operator=(const Expectation& other) = default;
TFPP_INLINE Expectation& Expectation::operator=(Expectation&& other) noexcept = default;
TFPP_INLINE Expectation::~Expectation() = default;

TFPP_INLINE Expectation::Expectation(std::string_view path, Matcher matcher)
    : path_(path), matcher_(std::move(matcher)), error_(matcher_.error()) {
  try {
    steps_ = detail::read_path(path);
  } catch (const Error& invalid_path) {
    error_ = invalid_path.what();
  }
}

TFPP_INLINE void Expectation::match(const detail::TestedValue& block,
                                    detail::MatchRecord& record) const {
  detail::MatchRecord own(record.reading(), path_);
  own.is_forbidden = record.is_forbidden;
  own.keeps_parts = record.keeps_parts;
  follow(block, 0, own);
  record.take(std::move(own));
}

TFPP_INLINE void Expectation::follow(const detail::TestedValue& from, std::size_t step,
                                     detail::MatchRecord& record) const {
  detail::TestedValue at = from;
  std::string hint;
  for (; step < steps_.size(); ++step) {
    const auto follow_one = [&](const detail::TestedValue& value, detail::MatchRecord& attempt) {
      follow(value, step, attempt);
    };
    if (auto agreed = record.agreed(at.possible_values(), follow_one))
      return record.take(std::move(*agreed));
    if (follow_dotted_key(at, step, record)) return;
    detail::TestedValue below = at.at(steps_[step]);
    const bool is_missing = below.form() == detail::Found::unset && !below.value();
    if (steps_[step].is_index && !at.has_known_order() && below.value())
      return follow_any_element(at, step, record);
    // Only the place of a local value has a value of its own.
    if (step == 0 && steps_.size() > 1 && is_missing && !at.is_in_plan() && at.value() &&
        at.at(steps_[1]).value() &&
        record.reading().assumes("a path starts inside a local value; omit its first step"))
      continue;
    if (is_missing && !steps_[step].is_index) {
      if (const std::string nearby = at.nearest_name(steps_[step].name); !nearby.empty())
        hint = detail::joined({"; did you mean ", nearby, "?"});
    }
    at = steps_[step].is_index
             ? std::move(below)
             : record.reading().member(at, steps_[step].name, std::move(below)).place;
  }
  detail::Access::match(matcher_, at, record);
  record.add_hint(hint);
}

TFPP_INLINE bool Expectation::follow_dotted_key(const detail::TestedValue& object, std::size_t step,
                                                detail::MatchRecord& record) const {
  if (object.form(detail::Wanted::object) != detail::Found::object) return false;
  const std::string meant = detail::with_dotted_key(steps_, step, [&](std::string_view key) {
    return static_cast<bool>(object.member(key).value());
  });
  if (meant.empty()) return false;
  const std::string advice = "a key with dots; write " + meant;
  detail::TestedValue nested = object;
  for (std::size_t i = step; i < steps_.size(); ++i) nested = nested.at(steps_[i]);
  if (nested.is_set() != true) {
    record.doubt(matcher_.description(), {advice, detail::Wording::Kind::advice});
    return true;
  }
  // The path is also right as it is, so the key matters only if it would change the verdict.
  if (!record.reading().assumes("the path also spells " + advice)) return false;
  Expectation(meant, matcher_).follow(object, step, record);
  return true;
}

TFPP_INLINE void Expectation::follow_any_element(const detail::TestedValue& set, std::size_t step,
                                                 detail::MatchRecord& record) const {
  std::vector<detail::MatchRecord> outcomes;
  bool all_match = true;
  bool all_differ = true;
  for (const detail::TestedValue& element : set.elements()) {
    follow(element, step + 1, outcomes.emplace_back(record.attempt()));
    all_match = all_match && outcomes.back().matches() && !outcomes.back().has_captures();
    all_differ = all_differ && outcomes.back().differs();
  }
  if (all_match || all_differ) return record.take(std::move(outcomes[steps_[step].index]));
  record.doubt(matcher_.description(),
               detail::Wording("a set whose order only Terraform knows; use contains",
                               detail::Wording::Kind::own));
}

TFPP_INLINE detail::Unfit Expectation::misfit(detail::Shape block) const {
  for (const detail::PathStep& step : steps_) block = block.at(step);
  return detail::Access::misfit(matcher_, block);
}

}  // namespace tfpp::testing
