// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/credentials/secret_text.hpp>
#include <tfpp/impl/tools/moves/move_finder.hpp>
#include <tfpp/impl/tools/projects/save/standing_answers.hpp>

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace tfpp::detail {

/// The objects of two versions of a root, and the moves between them that the answers allow.
class RootComparison {
 public:
  /// The arguments must outlive this object.
  /// @throws Error if both lists of `answers` name one object.
  RootComparison(const RootVersion& last, const RootVersion& next, const std::string& root,
                 Answers& answers)
      : before(last), after(next), given_up(answers.losses.exact_in(root)) {
    find_moves(root, answers);
    for (std::size_t i = 0; !given_up.empty() && i < before.items().size(); ++i) {
      const std::string address = movable_address(before.items()[i]);
      if (given_up.contains(address) && answers.moves.exact_in(root).contains(address))
        throw Error(text::printable(
            without_passwords(joined({root, ":", address,
                                      " is among both the accepted moves and the accepted losses; "
                                      "remove it from one of them"}))));
    }
    StandingAnswers standing(answers, root);
    for (const std::vector<std::size_t>& items : finder().moved_items())
      for (const std::size_t item : items)
        standing.add(before.items()[item], finder().outcome().destinations()[item]);
    const LikelyRenames unmoved = finder().likely_renames();
    for (const auto& [item, heir] : unmoved.pairs())
      standing.add(before.items()[item], after.items()[heir].place);
    needs_unchanged_blocks = standing.has_candidates() || finder().outcome().passes_on_an_address();
    const std::size_t count = given_up.size();
    given_up.merge(standing.given_up(before, after));
    if (given_up.size() != count) find_moves(root, answers);
  }
  RootComparison(const RootComparison&) = delete;
  RootComparison& operator=(const RootComparison&) = delete;

  [[nodiscard]] const MoveFinder& finder() const { return finder_.value(); }

  Inventory before;
  Inventory after;
  /// See `MoveFinder::Options`.
  std::set<std::string> given_up;
  /// Whether the result may be another if the versions leave out no block.
  bool needs_unchanged_blocks = false;

 private:
  void find_moves(const std::string& root, Answers& answers) {
    // Terraform implies a move only from the latest address, and only if no block names it.
    finder_.emplace(
        before, after,
        MoveFinder::Options{.implied = MoveGraph::Implied::ignored,
                            .by_likeness = true,
                            .given_up = given_up,
                            .may_be_lost = [&root, &answers](const std::string& address) {
                              return answers.losses.covers(root, address);
                            }});
  }

  std::optional<MoveFinder> finder_{};
};

}  // namespace tfpp::detail
