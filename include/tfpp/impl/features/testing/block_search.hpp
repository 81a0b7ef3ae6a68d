// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/expectation.hpp>
#include <tfpp/api/features/testing/verdict.hpp>
#include <tfpp/impl/features/testing/candidate.hpp>
#include <tfpp/impl/features/testing/match_record.hpp>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Compares the selected blocks with a list of expectations and builds the verdict. A candidate
/// matches, differs, or is undecided; a verdict that depends on an undecided one cannot tell.
class BlockSearch {
 public:
  /// @param nothing_found Returns the message if there are no candidates.
  BlockSearch(std::string description, std::vector<testing::Expectation> expected,
              std::vector<Candidate> candidates, std::function<std::string()> nothing_found);

  /// Notes that there may be more candidates. `reason` says what was left out.
  void leave_out(std::string reason) { left_out_ = std::move(reason); }
  /// Adds objects that are not selected, but that `none` may be meant to stop, such as a
  /// replacement under `creates`. Their `doubt` says why.
  void beware_of(std::vector<Candidate> others) { others_ = std::move(others); }
  /// Says what messages must not show. The functions are called only if a verdict fails.
  /// @param nodes Returns the secrets of the documents, which must outlive this object.
  /// @param is_secret Returns whether an expected or found value shows a secret.
  void hide(std::function<const TestedSecrets&()> nodes,
            std::function<bool(std::string_view)> is_secret) {
    secret_nodes_ = std::move(nodes);
    is_secret_ = std::move(is_secret);
  }

  [[nodiscard]] const std::vector<Candidate>& candidates() const noexcept { return candidates_; }

  /// @param count for `Quantifier::exactly`
  [[nodiscard]] testing::Verdict judge(Quantifier quantifier, std::size_t count,
                                       const GuardCheck& check) const;

  /// The number of objects whose places a failure names.
  static constexpr std::size_t most_located = 200;

  /// Names the first few blocks.
  static std::string list(const std::vector<const Candidate*>& blocks);

 private:
  [[nodiscard]] std::string_view article() const noexcept {
    return description_.find_first_of("aeiou") == 0 ? "an " : "a ";
  }
  static constexpr std::size_t max_shown = 10;

  struct Outcome {
    const Candidate* candidate = nullptr;
    MatchRecord record;
  };
  struct Outcomes {
    std::vector<Outcome> matching{};
    std::vector<Outcome> differing{};
    std::vector<Outcome> undecided{};
  };

  [[nodiscard]] testing::Verdict decide(Quantifier quantifier, std::size_t count) const;
  [[nodiscard]] testing::Verdict some() const;
  [[nodiscard]] testing::Verdict all() const;
  [[nodiscard]] testing::Verdict none() const;
  [[nodiscard]] testing::Verdict exactly(std::size_t expected) const;

  /// Returns `passed`, or "cannot tell" if the guard would fail once its slips are corrected.
  [[nodiscard]] testing::Verdict reread(const testing::Verdict& passed, bool wants_match) const;

  [[nodiscard]] MatchRecord compared(const Candidate& candidate, bool corrects_slips = false) const;
  void add(Outcomes& outcomes, const Candidate& candidate) const;

  [[nodiscard]] Outcomes compare_all() const;

  /// Returns the candidates that match, and captures from the first.
  static std::vector<const Candidate*> matching(const Outcomes& outcomes);

  /// Counts each block once for each call of its module.
  static std::uint64_t total_of(const std::vector<Outcome>& outcomes) noexcept;

  [[nodiscard]] bool is_open(const Outcomes& outcomes) const noexcept {
    return !outcomes.undecided.empty() || !left_out_.empty();
  }

  /// @param so_far what the search has found without the parts that were left out
  [[nodiscard]] testing::Verdict undecided(std::string_view question, const Outcomes& outcomes,
                                           std::string_view so_far = {}) const;
  /// Says how the nearest of the differing candidates differs.
  [[nodiscard]] std::string closest(const Outcomes& outcomes) const;

  [[nodiscard]] std::string details(const std::vector<Outcome>& outcomes) const;

  /// Says where the objects of a plan are declared, and which of their values have matched.
  [[nodiscard]] std::string matched_parts(const std::vector<Outcome>& outcomes) const;
  void append(std::string& out, const std::vector<Mismatch>& mismatches,
              std::string_view separator) const;

  static std::string name_of(const Candidate& candidate) {
    return text::printable(candidate.address + candidate.origin);
  }

  std::string description_;
  std::vector<testing::Expectation> expected_;
  std::vector<Candidate> candidates_;
  std::function<std::string()> nothing_found_;
  std::vector<Candidate> others_{};
  std::string left_out_{};
  std::function<bool(std::string_view)> is_secret_{};
  std::function<const TestedSecrets&()> secret_nodes_{};
  /// Null until a message needs it.
  mutable const TestedSecrets* secrets_ = nullptr;
  mutable bool shows_values_ = false;
  mutable Rereading reading_{};
  mutable bool forbids_match_ = false;
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/testing/block_search.ipp>
#endif
