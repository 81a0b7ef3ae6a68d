// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/projects/save/address_fates.hpp>
#include <tfpp/impl/tools/projects/save/proposed_moves.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Connects the addresses that merged branches have given to one object.
///
/// The generated files of a branch hold its `moved` blocks, whoever wrote them. Each says that two
/// addresses are one object. If only one of the two leads to a declared address in the merged
/// version, the other gets a move:
///
///     their branch   web -> shop
///     merged         web -> site
///     added          shop -> web     Terraform takes only one move to `site`
class BranchLinks {
 public:
  /// @param after The merged version, which must outlive this object.
  /// @param given_up See `MoveFinder::Options`.
  BranchLinks(const Inventory& after, std::set<std::string> given_up)
      : after_(after), given_up_(std::move(given_up)) {}

  /// Adds the moves of a branch, and those that its contents suggest.
  /// @param expired The moves that the program has dropped on purpose.
  void add(const Inventory& branch, const std::set<MoveStatement>& expired) {
    const MoveFinder finder(branch, after_,
                            {.implied = MoveGraph::Implied::ignored, .given_up = given_up_});
    for (const ProposedMove& move : proposals_of(finder))
      guesses_.emplace(statement_of(move), move);
    std::vector<InstanceAddress>& objects = objects_.emplace_back();
    for (const InventoryItem& item : branch.items())
      if (item.is_object()) objects.push_back(item.place);
    stated_.insert(branch.declarations().moves.begin(), branch.declarations().moves.end());
    for (const MoveStatement& move : finder.added_after(branch.declarations().moves)) {
      if (expired.contains(move)) continue;
      if (move.depth == 0) pairs_.insert(move);
      // The root's own move must name one instance of the module.
      for (std::size_t i = 0; move.depth != 0 && i < branch.items().size(); ++i) {
        const InstanceAddress& place = branch.items()[i].place;
        if (place.steps.size() <= move.depth) continue;
        const InstanceAddress module = prefix_of(place, move.depth);
        if (!covers(prefix_of(move.from, move.depth), module) || has_key(module, unknown_key))
          continue;
        MoveStatement own{move.from, move.to};
        for (InstanceAddress* end : {&own.from, &own.to})
          std::ranges::copy(module.steps, end->steps.begin());
        pairs_.insert(own);
      }
    }
  }

  /// Adds the missing links to the recorded `moves` of a root, and to the report.
  /// Those that only the contents suggest are added to `proposals` too.
  /// @param blank Has the root and the version for a new move.
  void connect(std::vector<RecordedMove>& moves, const RecordedMove& blank, MoveSuggestions& news,
               std::vector<ProposedMove>& proposals) const {
    std::set<std::string> linked;
    // The written moves come first, so that they can contradict a guess.
    bool takes_guesses = false;
    // Each round adds one link to a chain.
    while (true) {
      const MoveGraph graph(after_.declarations(), all_statements(after_, moves));
      // Terraform rejects such a version, and the report says so.
      for (std::size_t i = 0; i < graph.statements().size(); ++i)
        if (graph.is_in_cycle(i)) return;
      std::vector<RecordedMove> links;
      std::set<std::string> ends;
      std::set<std::string> blocks;
      std::set<std::string> on_the_way;
      const Destinations reached = takes_guesses ? destinations_in(graph) : Destinations();
      for (const MoveStatement& pair : pairs_) {
        const auto guess = stated_.contains(pair) ? guesses_.end() : guesses_.find(pair);
        const bool is_guess = guess != guesses_.end();
        if (is_guess && (!takes_guesses || joins_two_objects(pair, graph, reached))) continue;
        const std::optional<MoveStatement> link = link_for(pair, graph);
        if (!link) continue;
        RecordedMove record = blank;
        record.from = MoveStatement::text_of_end(link->from);
        record.to = MoveStatement::text_of_end(link->to);
        record.reason = "its address on a merged branch";
        // A move of a whole block and one of its instances must not come in one round.
        const std::string from = MoveStatement::text_of_end(with_last_key(link->from, ""));
        const std::string to = MoveStatement::text_of_end(with_last_key(link->to, ""));
        const std::string kind = link->is_whole() ? "" : "[]";
        const auto clashes = [&](const std::string& block) {
          return blocks.contains(block + (link->is_whole() ? "[]" : ""));
        };
        if (ends.contains(record.from) || ends.contains(record.to) || clashes(from) ||
            clashes(to) || !linked.insert(record.from).second)
          continue;
        ends.insert({record.from, record.to});
        blocks.insert({from + kind, to + kind});
        for (const InstanceAddress& origin : graph.origins_of(link->from))
          on_the_way.insert(MoveStatement::text_of_end(origin));
        if (is_guess)
          proposals.push_back(
              {{record.from, record.to, guess->second.reason + " on a merged branch"},
               guess->second.objects,
               guess->second.changes});
        news.moves.push_back(links.emplace_back(std::move(record)));
      }
      if (links.empty() && std::exchange(takes_guesses, true)) return;
      // Recorded moves are in the order in which they apply.
      std::vector<RecordedMove> first;
      for (const RecordedMove& move : moves)
        (on_the_way.contains(move.to) ? first : links).push_back(move);
      moves = concatenated(std::move(first), links);
    }
  }

 private:
  /// For each branch, the addresses at which its objects end up, and those around them. So
  /// `module.a[0].t.b[1]` also adds `module.a[0].t.b`, `module.a[0]` and `module.a`.
  using Destinations = std::vector<std::set<std::string>>;

  [[nodiscard]] Destinations destinations_in(const MoveGraph& graph) const {
    Destinations all;
    for (const std::vector<InstanceAddress>& objects : objects_) {
      std::set<std::string>& own = all.emplace_back();
      for (const InstanceAddress& object : objects) {
        const InstanceAddress end = graph.destination_of(object);
        for (std::size_t size = 1; size <= end.steps.size(); ++size)
          own.insert({prefix_of(end, size).text(), with_last_key(prefix_of(end, size), "").text()});
      }
    }
    return all;
  }

  /// Git may put the contents of one block under the name of another, which then looks renamed.
  /// Such a move is wrong if a branch has objects at both of its ends: Terraform would destroy one.
  static bool joins_two_objects(const MoveStatement& pair, const MoveGraph& graph,
                                const Destinations& reached) {
    const InstanceAddress from = graph.destination_of(pair.from);
    const InstanceAddress to = graph.destination_of(pair.to);
    // If only the keys change, the block has kept its name, and one object may be at both ends.
    if (from.without_keys() == to.without_keys()) return false;
    return std::ranges::any_of(reached, [&](const std::set<std::string>& branch) {
      return branch.contains(MoveStatement::text_of_end(from)) &&
             branch.contains(MoveStatement::text_of_end(to));
    });
  }

  [[nodiscard]] bool is_settled(const InstanceAddress& address) const {
    const DeclaredAddresses& declared = after_.declarations();
    return declared.may_declare(address) || declared.may_hold(address) ||
           declared.removed.has_around(address) || declared.forgotten.has_around(address);
  }

  [[nodiscard]] std::optional<MoveStatement> link_for(const MoveStatement& pair,
                                                      const MoveGraph& graph) const {
    const InstanceAddress from = graph.destination_of(pair.from);
    const InstanceAddress to = graph.destination_of(pair.to);
    if (is_settled(from) == is_settled(to)) return std::nullopt;
    const InstanceAddress& stray = is_settled(from) ? to : from;
    if (given_up_.contains(MoveStatement::text_of_end(stray))) return std::nullopt;
    const std::vector<InstanceAddress> behind = graph.origins_of(stray);
    for (const InstanceAddress& target : graph.origins_of(is_settled(from) ? pair.from : pair.to)) {
      if (has_key(target, any_key) != has_key(stray, any_key) ||
          std::ranges::contains(behind, target))
        continue;
      MoveStatement link = has_key(stray, any_key) ? MoveStatement{stray, target}
                                                   : MoveStatement::written(stray, target);
      if (graph.fault_of(link, graph.statements().size()) != MoveGraph::Fault::none) continue;
      // A link from one module to another may form a cycle with the move of a whole module.
      if (link.from.steps.front() == link.to.steps.front() || link.from.steps.size() == 1)
        return link;
      std::vector<MoveStatement> all = graph.statements();
      all.push_back(link);
      if (!MoveGraph(after_.declarations(), all).is_in_cycle(all.size() - 1)) return link;
    }
    return std::nullopt;
  }

  const Inventory& after_;
  std::set<std::string> given_up_;
  /// The objects of each branch.
  std::vector<std::vector<InstanceAddress>> objects_{};
  std::set<MoveStatement> pairs_{};
  /// The pairs that a branch has written, and those that its contents suggest.
  std::set<MoveStatement> stated_{};
  std::map<MoveStatement, ProposedMove> guesses_{};
};

}  // namespace tfpp::detail
