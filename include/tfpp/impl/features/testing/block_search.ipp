// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/testing/block_search.hpp>
#include <tfpp/impl/features/testing/guard_check.hpp>

#include <algorithm>
#include <map>

namespace tfpp::detail {

TFPP_INLINE BlockSearch::BlockSearch(std::string description,
                                     std::vector<testing::Expectation> expected,
                                     std::vector<Candidate> candidates,
                                     std::function<std::string()> nothing_found)
    : description_(std::move(description)),
      expected_(std::move(expected)),
      candidates_(std::move(candidates)),
      nothing_found_(std::move(nothing_found)) {}

TFPP_INLINE testing::Verdict BlockSearch::judge(Quantifier quantifier, std::size_t count,
                                                const GuardCheck& check) const {
  for (const testing::Expectation& expectation : expected_)
    if (!expectation.error().empty()) return testing::Verdict::cannot_tell(expectation.error());
  if (std::string problem = check.misfit(expected_, candidates_); !problem.empty())
    return testing::Verdict::cannot_tell(std::move(problem));
  forbids_match_ =
      quantifier == Quantifier::none || (quantifier == Quantifier::exactly && count == 0);
  testing::Verdict verdict = decide(quantifier, count);
  if (!shows_values_ || secrets_ != nullptr) return verdict;
  // Most verdicts show no value, and need no search for secrets.
  secrets_ = &secret_nodes_();
  return decide(quantifier, count);
}

TFPP_INLINE testing::Verdict BlockSearch::decide(Quantifier quantifier, std::size_t count) const {
  if (quantifier == Quantifier::some) return some();
  const bool is_all = quantifier == Quantifier::all;
  const bool is_count = quantifier == Quantifier::exactly;
  testing::Verdict verdict = is_count ? exactly(count) : is_all ? all() : none();
  if (!verdict.passed() || (is_count && count != 0)) return verdict;
  for (const Candidate& other : others_) {
    if (!is_all && compared(other).matches())
      return testing::Verdict::cannot_tell(joined(
          {"cannot tell whether the guard is meant to stop ", name_of(other), ": ", other.doubt}));
  }
  if (candidates_.empty() && !expected_.empty())
    return {true, verdict.message() + "\n  nothing is selected, so no expectation was tested"};
  return reading_.is_worthwhile() ? reread(verdict, is_all) : verdict;
}

TFPP_INLINE testing::Verdict BlockSearch::reread(const testing::Verdict& passed,
                                                 bool wants_match) const {
  for (const Candidate& candidate : candidates_) {
    const MatchRecord record = compared(candidate, /*corrects_slips=*/true);
    if (wants_match ? record.matches() : record.differs()) continue;
    shows_values_ = true;
    return testing::Verdict::cannot_tell(
        joined({"cannot tell, because ", name_of(candidate),
                " seems to pass only through a mistake in the guard:", reading_.advice(),
                reading_.has_taken_key() ? if_guard_is_right : ""}));
  }
  return passed;
}

TFPP_INLINE testing::Verdict BlockSearch::some() const {
  Outcomes outcomes;
  for (const Candidate& candidate : candidates_) {
    add(outcomes, candidate);
    if (outcomes.matching.empty()) continue;
    outcomes.matching.front().record.commit();
    return {true, joined({text::printable(candidate.address), " matches"})};
  }
  const std::string question = joined({article(), description_, " matches"});
  if (!outcomes.undecided.empty()) return undecided(question, outcomes);
  std::string reason = candidates_.empty() ? nothing_found_() : closest(outcomes);
  if (!is_open(outcomes)) return {false, std::move(reason)};
  return undecided(question, outcomes, reason);
}

TFPP_INLINE std::string BlockSearch::closest(const Outcomes& outcomes) const {
  const Outcome& nearest =
      *std::ranges::min_element(outcomes.differing, [](const Outcome& a, const Outcome& b) {
        return a.record.mismatches().size() < b.record.mismatches().size();
      });
  const std::string name = name_of(*nearest.candidate);
  std::string message = candidates_.size() == 1
                            ? joined({name, " does not match:"})
                            : joined({"no ", description_, " matches; the closest of ",
                                      std::to_string(candidates_.size()), " is ", name, ":"});
  append(message, nearest.record.mismatches(), "\n  ");
  return message;
}

TFPP_INLINE testing::Verdict BlockSearch::all() const {
  Outcomes outcomes = compare_all();
  for (const Outcome& outcome : outcomes.matching) outcome.record.commit();
  const std::string total = std::to_string(candidates_.size());
  // If an object meets the expectations, it does not matter whether it meets the conditions.
  std::erase_if(outcomes.undecided, [](const Outcome& one) {
    return one.candidate->may_meet_conditions && one.record.matches();
  });
  // A candidate that may not be selected proves nothing by differing.
  for (Outcome& one : std::exchange(outcomes.differing, {}))
    (one.candidate->doubt.empty() ? outcomes.differing : outcomes.undecided)
        .push_back(std::move(one));
  if (!outcomes.differing.empty()) {
    return {false, joined({description_, ": ", std::to_string(outcomes.differing.size()), " of ",
                           total, " do not match:", details(outcomes.differing)})};
  }
  if (is_open(outcomes)) return undecided(joined({"every ", description_, " matches"}), outcomes);
  if (candidates_.empty()) return {false, nothing_found_()};
  return {true, joined({description_, ": all ", total, " match"})};
}

TFPP_INLINE testing::Verdict BlockSearch::none() const {
  const Outcomes outcomes = compare_all();
  const std::vector<const Candidate*> found = matching(outcomes);
  if (!found.empty())
    return {false, joined({"expected no matching ", description_, ", found ", list(found),
                           matched_parts(outcomes.matching)})};
  if (is_open(outcomes)) return undecided(joined({article(), description_, " matches"}), outcomes);
  return {true, joined({"there is no matching ", description_})};
}

TFPP_INLINE testing::Verdict BlockSearch::exactly(std::size_t expected) const {
  const Outcomes outcomes = compare_all();
  const std::vector<const Candidate*> found = matching(outcomes);
  const std::uint64_t total = total_of(outcomes.matching);
  const bool may_reach = !left_out_.empty() || total + total_of(outcomes.undecided) >= expected;
  if (is_open(outcomes) && total <= expected && may_reach) {
    return undecided(joined({"the count of ", description_, " is ", std::to_string(expected),
                             "; it is at least ", std::to_string(total)}),
                     outcomes);
  }
  std::string message = joined(
      {description_, ": expected ", std::to_string(expected), ", found ", std::to_string(total)});
  if (!found.empty()) message.append(": ").append(list(found));
  if (candidates_.empty() && expected != 0) message.append("; ").append(nothing_found_());
  return {total == expected, std::move(message)};
}

TFPP_INLINE MatchRecord BlockSearch::compared(const Candidate& candidate,
                                              bool corrects_slips) const {
  reading_.start(corrects_slips);
  MatchRecord record(reading_);
  record.is_forbidden = forbids_match_;
  record.keeps_parts = secrets_ != nullptr;
  for (const testing::Expectation& expectation : expected_)
    Access::match(expectation,
                  secrets_ == nullptr ? candidate.place : candidate.place.screened(*secrets_),
                  record);
  return record;
}

TFPP_INLINE void BlockSearch::add(Outcomes& outcomes, const Candidate& candidate) const {
  Outcome outcome{&candidate, compared(candidate)};
  if (outcome.record.differs()) {
    outcomes.differing.push_back(std::move(outcome));
  } else if (outcome.record.matches() && candidate.doubt.empty()) {
    outcomes.matching.push_back(std::move(outcome));
  } else {
    outcomes.undecided.push_back(std::move(outcome));
  }
}

TFPP_INLINE BlockSearch::Outcomes BlockSearch::compare_all() const {
  Outcomes outcomes;
  for (const Candidate& candidate : candidates_) add(outcomes, candidate);
  return outcomes;
}

TFPP_INLINE std::vector<const Candidate*> BlockSearch::matching(const Outcomes& outcomes) {
  std::vector<const Candidate*> out;
  out.reserve(outcomes.matching.size());
  for (const Outcome& outcome : outcomes.matching) out.push_back(outcome.candidate);
  if (!out.empty()) outcomes.matching.front().record.commit();
  return out;
}

TFPP_INLINE std::uint64_t BlockSearch::total_of(const std::vector<Outcome>& outcomes) noexcept {
  std::uint64_t total = 0;
  for (const Outcome& outcome : outcomes) total += outcome.candidate->calls;
  return total;
}

TFPP_INLINE testing::Verdict BlockSearch::undecided(std::string_view question,
                                                    const Outcomes& outcomes,
                                                    std::string_view so_far) const {
  return testing::Verdict::cannot_tell(joined(
      {"cannot tell whether ", question, ":", so_far.empty() ? "" : "\n  in the searched blocks, ",
       so_far, details(outcomes.undecided), left_out_.empty() ? "" : "\n  ", left_out_}));
}

TFPP_INLINE std::string BlockSearch::details(const std::vector<Outcome>& outcomes) const {
  constexpr std::size_t most_listed = 3;
  std::map<std::string, std::vector<const Outcome*>> by_reason;
  std::vector<const decltype(by_reason)::value_type*> reasons;
  for (const Outcome& outcome : outcomes) {
    const std::string& doubt = outcome.candidate->doubt;
    std::string reason = doubt.empty() ? "" : "\n    " + doubt;
    append(reason, outcome.record.mismatches(), "\n    ");
    const auto [entry, is_new] = by_reason.try_emplace(std::move(reason));
    entry->second.push_back(&outcome);
    if (is_new) reasons.push_back(&*entry);
  }
  std::string out;
  std::size_t left = outcomes.size();
  for (std::size_t i = 0; i < reasons.size() && i < max_shown; ++i) {
    const auto& [reason, alike] = *reasons[i];
    for (std::size_t j = 0; j < alike.size() && j < most_listed; ++j) {
      const Candidate& candidate = *alike[j]->candidate;
      out.append("\n  ").append(alike[j]->record.differs() ? candidate.located()
                                                           : name_of(candidate));
    }
    if (alike.size() > most_listed)
      out += joined({" and ", std::to_string(alike.size() - most_listed), " more"});
    out += reason;
    left -= alike.size();
  }
  if (left != 0) out += joined({"\n  and ", std::to_string(left), " more"});
  return out;
}

TFPP_INLINE std::string BlockSearch::matched_parts(const std::vector<Outcome>& outcomes) const {
  std::string out;
  for (std::size_t i = 0; i < outcomes.size() && i < most_located; ++i) {
    const Candidate& candidate = *outcomes[i].candidate;
    if (!candidate.locate) break;
    shows_values_ = shows_values_ || !expected_.empty();
    const std::vector<MatchRecord::Part>& parts = outcomes[i].record.parts();
    const std::string name = candidate.located();
    if (i >= max_shown || !parts.empty() || name != name_of(candidate))
      out.append("\n  ").append(name);
    for (std::size_t j = 0; i < max_shown && j < parts.size() && j < max_shown; ++j) {
      const std::string& path = parts[j].path;
      const std::string& value = parts[j].value;
      out += "\n    " + text::printable(joined({path, path.empty() ? "" : ": ",
                                                is_secret_(value) ? sensitive_text : value}));
    }
  }
  return out;
}

TFPP_INLINE void BlockSearch::append(std::string& out, const std::vector<Mismatch>& mismatches,
                                     std::string_view separator) const {
  for (std::size_t i = 0; i < mismatches.size() && i < max_shown; ++i) {
    shows_values_ = true;
    Mismatch shown = mismatches[i];
    for (Wording* part : {&shown.expected, &shown.found})
      if (secrets_ != nullptr && part->kind == Wording::Kind::value && is_secret_(part->text))
        part->text = sensitive_text;
    out.append(separator).append(shown.text());
  }
  if (mismatches.size() > max_shown)
    out += joined({separator, "and ", std::to_string(mismatches.size() - max_shown), " more"});
}

TFPP_INLINE std::string BlockSearch::list(const std::vector<const Candidate*>& blocks) {
  std::string out;
  for (std::size_t i = 0; i < blocks.size() && i < max_shown; ++i)
    out.append(i == 0 ? "" : ", ").append(name_of(*blocks[i]));
  if (blocks.size() > max_shown)
    out += joined({" and ", std::to_string(blocks.size() - max_shown), " more"});
  return out;
}

}  // namespace tfpp::detail
