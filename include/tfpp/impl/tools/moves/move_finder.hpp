// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/moves/suggestions.hpp>
#include <tfpp/impl/tools/moves/likely_renames.hpp>
#include <tfpp/impl/tools/moves/move_router.hpp>
#include <tfpp/impl/tools/moves/outcome.hpp>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Finds the moves between two versions, and reports what they leave unsolved.
class MoveFinder {
 public:
  /// Where an old item belongs, if that is known.
  struct Destination {
    std::optional<InstanceAddress> address{};
    /// The evidence, unless the item gets that address without a new move.
    std::string_view reason{};
  };
  struct Options {
    /// If false, objects are paired only by their addresses.
    bool by_content = true;
    /// With `ignored`, the moves that Terraform implies are written out too.
    MoveGraph::Implied implied = MoveGraph::Implied::applied;
    /// Whether `LikelyRenames` get moves too.
    bool by_likeness = false;
    /// The `movable_address` of each old object that must get no move.
    std::set<std::string> given_up{};
    /// If set, it says whether the loss of the object at an address is accepted.
    std::function<bool(const std::string&)> may_be_lost{};
    /// The destinations that are already decided, by the index of the old item.
    std::vector<Destination> decided{};
  };

  /// `before` and `after` must outlive this object.
  MoveFinder(const Inventory& before, const Inventory& after, Options options)
      : before_(before),
        after_(after),
        options_(std::move(options)),
        written_(after.declarations(), after.declarations().moves) {
    task_.state = before.state();
    task_.targets.resize(task_.state.size());
    task_.implied = options_.implied;
    reasons_.resize(task_.state.size());
    unaided_ = outcome_.emplace(before, after, written_).destinations();
    for (std::size_t item = 0; item < options_.decided.size(); ++item) {
      task_.targets[item] = options_.decided[item].address;
      reasons_[item] = options_.decided[item].reason;
    }
    route(add_targets() || !options_.decided.empty());
    if (!options_.by_likeness) return;
    route(add_counted_calls());
    route(add_likely_targets());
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
  [[nodiscard]] Destination destination_of(std::size_t item) const {
    return {task_.targets[item], reasons_[item]};
  }

  [[nodiscard]] LikelyRenames likely_renames() const {
    return {outcome(), [this](const InventoryItem& item) { return is_given_up(item); },
            [this](const InventoryItem& item) {
              return options_.may_be_lost && options_.may_be_lost(item.address);
            }};
  }

  /// Returns for each of `moves` the old items that it takes where Terraform would not.
  [[nodiscard]] std::vector<std::vector<std::size_t>> moved_items() const {
    std::vector<std::vector<std::size_t>> out(added_.size());
    if (added_.empty()) return out;
    const std::size_t first = written_.statements().size();
    const auto note = [&](std::size_t item, std::size_t statement, const InstanceAddress&) {
      if (statement >= first && before_.items()[item].has_state &&
          outcome().destinations()[item] != unaided_[item])
        out[statement - first].push_back(item);
    };
    static_cast<void>(
        MoveGraph(after_.declarations(), statements()).apply(task_.state, task_.implied, note));
    return out;
  }

  [[nodiscard]] std::vector<SuggestedMove> moves() const {
    const std::vector<std::vector<std::size_t>> items = moved_items();
    std::vector<SuggestedMove> out;
    out.reserve(added_.size());
    for (const auto& [move, first] : added_) {
      std::string_view reason = reasons_[first];
      for (const std::size_t item : items[out.size()])
        if (reason.empty()) reason = reasons_[item];
      out.push_back({MoveStatement::text_of_end(move.from), MoveStatement::text_of_end(move.to),
                     std::string(reason.empty() ? "same object" : reason)});
    }
    return out;
  }

  [[nodiscard]] MoveSuggestions suggestions() const {
    MoveSuggestions out{.moves = moves()};
    for (std::size_t item = 0; item < before_.items().size(); ++item)
      if (before_.items()[item].is_object()) report(item, out);
    for (const ObjectMatching::Group& tie : outcome().ties()) refuse(tie, out.refused);
    std::ranges::sort(out.refused, [](const auto& a, const auto& b) { return a.from < b.from; });
    for (const auto& more :
         {outcome().skipped_files(), MoveOutcome::rejected_in(written_, task_.state)})
      out.unknown.insert(out.unknown.end(), more.begin(), more.end());
    return out;
  }

 private:
  [[nodiscard]] bool is_given_up(const InventoryItem& item) const {
    return !options_.given_up.empty() && options_.given_up.contains(movable_address(item));
  }

  /// A wide move takes changed objects along, which can reveal the partners of their users.
  void route(bool needs_moves) {
    constexpr int most_rounds = 4;
    for (int round = 1; needs_moves; ++round) {
      const bool had_moves = !added_.empty();
      added_ = MoveRouter(after_.declarations(), written_, task_).run().added;
      if (added_.empty() && !had_moves) return;
      outcome_.emplace(before_, after_, MoveGraph(after_.declarations(), statements()));
      needs_moves = round < most_rounds && add_targets();
    }
  }

  /// Notes where the objects belong. Returns whether any that is noted now may need a move.
  bool add_targets() {
    constexpr std::string_view reasons[] = {
        "", "same content", "same content, and used in the same places",
        "same content and instance key", "same content and name"};
    const ObjectMatching::Side& side = outcome().matching().before();
    bool needs_moves = false;
    for (std::size_t item = 0; item < side.items.size(); ++item) {
      if (task_.targets[item] || !side.items[item].has_state || side.is_open(item)) continue;
      const InstanceAddress& destination = outcome().destinations()[item];
      const bool moves = outcome().needs_move(item) || destination != unaided_[item];
      if (moves && is_given_up(side.items[item])) {
        // An object that is replaced at its new address need not keep its module from moving.
        if (outcome().fate_of(item).kind == MoveOutcome::Kind::replaced) continue;
        task_.targets[item] = unaided_[item];
        needs_moves |= destination != unaided_[item];
      } else if (!outcome().needs_move(item)) {
        task_.targets[item] = destination;
        needs_moves |= task_.implied == MoveGraph::Implied::ignored && added_.empty() &&
                       destination != side.items[item].place;
      } else if (options_.by_content) {
        task_.targets[item] = after_.items()[side.partners[item]].place;
        reasons_[item] = reasons[static_cast<std::size_t>(outcome().matching().evidence(item))];
        needs_moves = true;
      }
    }
    return needs_moves;
  }

  /// Follows a module call that gains or loses `count`, as Terraform does for a resource.
  bool add_counted_calls() {
    const ObjectMatching& matching = outcome().matching();
    bool needs_moves = false;
    for (std::size_t item = 0; item < before_.items().size(); ++item) {
      if (!matching.before().is_open(item) || is_given_up(before_.items()[item])) continue;
      InstanceAddress next = outcome().destinations()[item];
      for (InstanceAddress::Step& step : next.steps) {
        if (task_.targets[item] || !step.is_module() || !is_first_key(step.key)) continue;
        const std::string key = std::exchange(step.key, step.key.empty() ? "[0]" : "");
        const std::size_t heir = matching.after().find(next.text());
        if (before_.items()[item].has_state && heir != ObjectMatching::none &&
            matching.after().is_open(heir)) {
          task_.targets[item] = next;
          needs_moves = true;
        }
        step.key = key;
      }
    }
    return needs_moves;
  }

  bool add_likely_targets() {
    const LikelyRenames renames = likely_renames();
    bool needs_moves = false;
    for (const auto& [item, heir] : renames.pairs()) {
      // No move would keep an object whose trigger changes.
      if (task_.targets[item] || before_.items()[item].is_replaced_by(after_.items()[heir]))
        continue;
      task_.targets[item] = after_.items()[heir].place;
      reasons_[item] = "similar content";
      needs_moves = true;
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
    if (fate.heir == ObjectMatching::none || is_given_up(old_item)) return;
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
      if (!before_.items()[item].is_object() || is_given_up(before_.items()[item])) continue;
      out.push_back({before_.items()[item].address, candidates,
                     tie.after.size() > 1 ? "several new objects have its content"
                                          : "several old objects have that content"});
    }
  }

  const Inventory& before_;
  const Inventory& after_;
  Options options_;
  MoveGraph written_;
  /// Where the old items go without new statements.
  std::vector<InstanceAddress> unaided_{};
  MoveTask task_{};
  /// Why each old item has its target, if that is not the address that it gets anyway.
  std::vector<std::string_view> reasons_{};
  std::vector<std::pair<MoveStatement, std::size_t>> added_{};
  std::optional<MoveOutcome> outcome_{};
};

}  // namespace tfpp::detail
