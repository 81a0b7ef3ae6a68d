// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/refactor/suggestions.hpp>
#include <tfpp/impl/project/refactor/move_router.hpp>
#include <tfpp/impl/project/refactor/outcome.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Finds the moves between two versions, and reports what they leave unsolved.
class MoveFinder {
 public:
  struct Options {
    /// If false, objects are paired only by their addresses.
    bool by_content = true;
    /// With `ignored`, the moves that Terraform implies are written out too.
    MoveGraph::Implied implied = MoveGraph::Implied::applied;
  };

  /// `before` and `after` must outlive this object.
  MoveFinder(const Inventory& before, const Inventory& after, const Options& options)
      : before_(before), after_(after), written_(after.declarations(), after.declarations().moves) {
    task_.state = before.state();
    task_.targets.resize(task_.state.size());
    task_.implied = options.implied;
    evidence_.resize(task_.state.size());
    outcome_.emplace(before, after, written_);
    // A wide move takes changed objects along, which can reveal the partners of their users.
    constexpr int most_rounds = 4;
    for (int round = 0; round < most_rounds && add_targets(options.by_content); ++round) {
      added_ = MoveRouter(after.declarations(), written_, task_).run().added;
      if (added_.empty()) break;
      outcome_.emplace(before, after, MoveGraph(after.declarations(), statements()));
    }
  }

  /// Returns the existing statements of the new version, followed by the new ones.
  [[nodiscard]] std::vector<MoveStatement> statements() const {
    return added_after(written_.statements());
  }
  /// Returns `all`, followed by the new statements.
  [[nodiscard]] std::vector<MoveStatement> added_after(std::vector<MoveStatement> all) const {
    all.reserve(all.size() + added_.size());
    for (const auto& added : added_) all.push_back(added.first);
    return all;
  }
  [[nodiscard]] const MoveOutcome& outcome() const { return outcome_.value(); }

  [[nodiscard]] std::vector<SuggestedMove> moves() const {
    constexpr std::string_view reasons[] = {
        "same object", "same content", "same content, and used in the same places",
        "same content and instance key", "same content and name"};
    std::vector<SuggestedMove> out;
    out.reserve(added_.size());
    for (const auto& [move, item] : added_) {
      out.push_back({MoveStatement::text_of_end(move.from), MoveStatement::text_of_end(move.to),
                     std::string(reasons[static_cast<std::size_t>(evidence_[item])])});
    }
    return out;
  }

  [[nodiscard]] MoveSuggestions suggestions() const {
    MoveSuggestions out{.moves = moves()};
    for (std::size_t item = 0; item < before_.items().size(); ++item)
      if (before_.items()[item].is_object()) report(item, out);
    for (const ObjectMatching::Group& tie : outcome().ties()) refuse(tie, out.refused);
    std::sort(out.refused.begin(), out.refused.end(),
              [](const auto& a, const auto& b) { return a.from < b.from; });
    for (const auto& more : {outcome().skipped_files(), MoveOutcome::rejected_in(written_)})
      out.unknown.insert(out.unknown.end(), more.begin(), more.end());
    return out;
  }

 private:
  /// Notes where the objects belong. Returns whether any that is noted now may need a move.
  bool add_targets(bool by_content) {
    const ObjectMatching::Side& side = outcome().matching().before();
    bool needs_moves = false;
    for (std::size_t item = 0; item < side.items.size(); ++item) {
      if (task_.targets[item] || !side.items[item].has_state || side.is_open(item)) continue;
      const InstanceAddress& destination = outcome().destinations()[item];
      if (!outcome().needs_move(item)) {
        task_.targets[item] = destination;
        needs_moves |= task_.implied == MoveGraph::Implied::ignored && added_.empty() &&
                       destination != side.items[item].place;
      } else if (by_content) {
        task_.targets[item] = after_.items()[side.partners[item]].place;
        evidence_[item] = outcome().matching().evidence(item);
        needs_moves = true;
      }
    }
    return needs_moves;
  }

  void report(std::size_t item, MoveSuggestions& out) const {
    const InventoryItem& old_item = before_.items()[item];
    const MoveOutcome::Fate fate = outcome().fate_of(item);
    if (fate.kind == MoveOutcome::Kind::kept || fate.kind == MoveOutcome::Kind::forgotten) return;
    if (fate.kind == MoveOutcome::Kind::unknown) {
      if (!outcome().is_untouched(item)) out.unknown.push_back({old_item.address, fate.reason});
      return;
    }
    out.lost.push_back({old_item.address, fate.reason});
    if (fate.heir == ObjectMatching::none) return;
    const InventoryItem& heir = after_.items()[fate.heir];
    RefusedMove& move = out.refused.emplace_back(RefusedMove{old_item.address, {heir.address}});
    if (fate.kind == MoveOutcome::Kind::replaced) {
      move.reason = "Terraform rejects a move from an address that is still declared";
      move.remedy = "apply the move first, and use the address again in a later version";
    } else if (has_key(old_item.place, unknown_key) || has_key(heir.place, unknown_key)) {
      move.reason = "its instance keys are unknown";
    } else {
      move.reason = "the move conflicts with other moves or objects";
      move.remedy = "make this change in a version of its own, or use terraform state mv";
    }
  }

  void refuse(const ObjectMatching::Group& tie, std::vector<RefusedMove>& out) const {
    constexpr std::size_t most_candidates = 10;
    std::vector<std::string> candidates;
    for (std::size_t i = 0; i < tie.after.size() && i < most_candidates; ++i)
      candidates.push_back(after_.items()[tie.after[i]].address);
    for (const std::size_t item : tie.before) {
      if (!before_.items()[item].is_object()) continue;
      out.push_back({before_.items()[item].address, candidates,
                     tie.after.size() > 1 ? "several new objects have its content"
                                          : "several old objects have that content"});
    }
  }

  const Inventory& before_;
  const Inventory& after_;
  MoveGraph written_;
  MoveTask task_{};
  std::vector<ObjectMatching::Evidence> evidence_{};
  std::vector<std::pair<MoveStatement, std::size_t>> added_{};
  std::optional<MoveOutcome> outcome_{};
};

}  // namespace tfpp::detail
