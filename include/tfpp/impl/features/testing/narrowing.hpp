// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/features/testing/guard_check.hpp>
#include <tfpp/impl/features/testing/match_record.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns the message for a selector whose conditions leave out all that it has found.
inline std::string nothing_meets_conditions(std::string_view description) {
  return joined({"there is no ", description, " that meets the conditions of where"});
}

/// Applies the conditions that `where` has given to a selector.
class Narrowing {
 public:
  /// @param conditions must outlive this object
  explicit Narrowing(const std::vector<testing::Expectation>& conditions)
      : conditions_(conditions) {}

  /// Returns why the conditions can never apply to `candidates`, or an empty string.
  [[nodiscard]] std::string problem(const GuardCheck& check,
                                    const std::vector<Candidate>& candidates) const {
    for (const testing::Expectation& condition : conditions_)
      if (!condition.error().empty()) return condition.error();
    return conditions_.empty() ? "" : check.misfit(conditions_, candidates);
  }

  /// Returns the candidates that meet the conditions, and with a doubt those that may.
  /// @pre There is no `problem`.
  [[nodiscard]] std::vector<Candidate> kept(std::vector<Candidate> candidates) {
    if (conditions_.empty()) return candidates;
    // A key that any candidate has is no slip in the others, so all are read once before.
    std::vector<MatchRecord> records;
    records.reserve(candidates.size());
    for (const Candidate& one : candidates) records.push_back(compared(one, false));
    std::vector<Candidate> out;
    for (std::size_t i = 0; i < candidates.size(); ++i) {
      Candidate& one = candidates[i];
      const bool differs = records[i].differs();
      if (differs && (!reading_.is_worthwhile() || compared(one, true).differs())) continue;
      if (!records[i].matches() && one.doubt.empty()) {
        one.may_meet_conditions = true;
        one.doubt = differs ? "only a mistake in where seems to leave it out:" + reading_.advice()
                            : doubt_about(records[i].mismatches().front());
      }
      out.push_back(std::move(one));
    }
    return out;
  }

 private:
  /// It shows no value, because that may be secret.
  static std::string doubt_about(const Mismatch& mismatch) {
    if (mismatch.found.kind == Wording::Kind::advice)
      return "it may not be selected, because where has found " +
             text::printable(mismatch.found.text);
    return joined({"it may not be selected, because ", text::printable(mismatch.path), " is ",
                   cause_of(mismatch)});
  }

  static std::string cause_of(const Mismatch& mismatch) {
    switch (mismatch.doubt) {
      case Mismatch::Doubt::expression:
        return joined({reference_in(mismatch.found.text),
                       "; test an offline plan, in which the variables have values"});
      case Mismatch::Doubt::computed:
        return "unknown in this plan; select by an argument that is known";
      case Mismatch::Doubt::unset:
        return "left to the provider; all_of(anything(), ...) in where selects only what is set";
      case Mismatch::Doubt::other:
        break;
    }
    return "partly unknown, or of another kind than the condition expects";
  }

  /// Returns the reference in a text such as `"${var.a}"`. Any other expression may hold a secret.
  static std::string_view reference_in(std::string_view found) {
    constexpr std::string_view start = "\"${";
    if (!found.starts_with(start) || !found.ends_with("}\"")) return "an expression";
    const std::string_view inner = found.substr(start.size(), found.size() - start.size() - 2);
    const bool is_reference = inner.find_first_of("\"\\$([{ ") == std::string_view::npos &&
                              text::identifier_end(inner, 0) != 0;
    return is_reference ? inner : "an expression";
  }

  MatchRecord compared(const Candidate& candidate, bool corrects_slips) {
    reading_.start(corrects_slips);
    MatchRecord record(reading_);
    for (const testing::Expectation& condition : conditions_)
      Access::match(condition, candidate.place, record);
    return record;
  }

  const std::vector<testing::Expectation>& conditions_;
  Rereading reading_{};
};

}  // namespace tfpp::detail
