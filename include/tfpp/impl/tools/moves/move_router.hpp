// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/instances/move_graph.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The objects of one state, and the address that each must get, if any.
struct MoveTask {
  std::vector<InstanceAddress> state{};
  std::vector<std::optional<InstanceAddress>> targets{};
  /// Statements to keep if they do no harm. Of two that conflict, the first is kept.
  std::vector<MoveStatement> preferred{};
  /// Addresses that other states use, and that must therefore not be moved.
  const AddressTree* reserved = nullptr;
  MoveGraph::Implied implied = MoveGraph::Implied::applied;
};

/// Finds root-module statements that Terraform accepts next to the existing ones, and that take
/// each object to its target.
///
/// Each object has a list of routes, widest first. All current routes are tried together on a
/// `MoveGraph`. A route that is rejected or that does not arrive is replaced with the next.
class MoveRouter {
 public:
  struct Result {
    /// The preferred statements that are kept, by index.
    std::vector<std::size_t> kept{};
    /// The new statements, each with the first object that needs it.
    std::vector<std::pair<MoveStatement, std::size_t>> added{};
    /// Where all statements together take each object.
    std::vector<InstanceAddress> destinations{};
  };

  /// The arguments must outlive this object.
  MoveRouter(const DeclaredAddresses& declarations, const MoveGraph& existing, const MoveTask& task)
      : declarations_(declarations), existing_(existing), task_(task) {}

  /// @param visited Receives every address that an object has on its way.
  [[nodiscard]] Result run(std::vector<InstanceAddress>* visited = nullptr) {
    for (const MoveStatement& move : task_.preferred)
      if (!is_allowed(move)) banned_.insert(move);
    // The last round adds nothing, so it cannot fail.
    constexpr int most_rounds = 50;
    for (int round = 0;; ++round) {
      const bool is_last = round == most_rounds;
      Result result = is_last ? Result() : chosen();
      std::optional<MoveGraph> extended;
      if (!result.kept.empty() || !result.added.empty())
        extended.emplace(declarations_, statements_of(result));
      const MoveGraph& graph = extended ? *extended : existing_;
      if (ban_faults(graph)) continue;
      std::multimap<std::size_t, std::size_t> movers;
      if (visited != nullptr) *visited = task_.state;
      result.destinations =
          graph.apply(task_.state, task_.implied,
                      [&](std::size_t object, std::size_t statement, const InstanceAddress& next) {
                        if (statement >= first_own()) movers.emplace(object, statement);
                        if (visited != nullptr) visited->push_back(next);
                      });
      if (is_last || !reroute(graph, result.destinations, movers)) return result;
    }
  }

 private:
  /// One statement, or two with a stop in between.
  using Route = std::vector<MoveStatement>;
  struct Traveller {
    std::vector<Route> routes{};
    bool is_under_way = false;
    std::size_t route = 0;
  };

  [[nodiscard]] std::size_t first_own() const { return existing_.statements().size(); }

  [[nodiscard]] bool is_allowed(const MoveStatement& move) const {
    return move.from != move.to &&
           (task_.reserved == nullptr || !task_.reserved->has_within(move.from)) &&
           existing_.fault_of(move, first_own()) == MoveGraph::Fault::none;
  }

  // One round.

  Result chosen() {
    Result result;
    std::set<MoveStatement> seen;
    for (std::size_t i = 0; i < task_.preferred.size(); ++i) {
      if (!banned_.contains(task_.preferred[i]) && seen.insert(task_.preferred[i]).second)
        result.kept.push_back(i);
    }
    for (auto& [object, traveller] : travellers_) {
      if (!traveller.is_under_way) continue;
      while (traveller.route < traveller.routes.size() &&
             !is_open(traveller.routes[traveller.route]))
        ++traveller.route;
      if (traveller.route == traveller.routes.size()) continue;
      for (const MoveStatement& move : traveller.routes[traveller.route])
        if (seen.insert(move).second) result.added.emplace_back(move, object);
    }
    return result;
  }

  [[nodiscard]] bool is_open(const Route& route) const {
    return std::ranges::all_of(route, [&](const MoveStatement& move) {
      return !banned_.contains(move) && is_allowed(move);
    });
  }

  [[nodiscard]] std::vector<MoveStatement> statements_of(const Result& result) const {
    std::vector<MoveStatement> all = existing_.statements();
    all.reserve(all.size() + result.kept.size() + result.added.size());
    for (const std::size_t i : result.kept) all.push_back(task_.preferred[i]);
    for (const auto& added : result.added) all.push_back(added.first);
    return all;
  }

  bool ban_faults(const MoveGraph& graph) {
    const std::size_t before = banned_.size();
    for (std::size_t i = first_own(); i < graph.statements().size(); ++i) {
      const MoveStatement& move = graph.statements()[i];
      if (graph.fault_of(move, i) != MoveGraph::Fault::none) banned_.insert(move);
    }
    if (graph.statements().size() == first_own()) return false;
    const std::vector<bool> is_in_cycle = graph.cycles_with(task_.state);
    // Cycles come from nesting, so the widest statements give way first.
    for (int width = 2; width >= 0 && banned_.size() == before; --width) {
      for (std::size_t i = first_own(); i < graph.statements().size(); ++i) {
        const MoveStatement& move = graph.statements()[i];
        if (is_in_cycle[i] && (move.from.is_module() ? 2 : int{move.is_whole()}) == width)
          banned_.insert(move);
      }
    }
    return banned_.size() != before;
  }

  /// Changes the way of each object that has not arrived. Returns whether any was changed.
  bool reroute(const MoveGraph& graph, const std::vector<InstanceAddress>& destinations,
               const std::multimap<std::size_t, std::size_t>& movers) {
    bool has_changed = false;
    for (std::size_t object = 0; object < destinations.size(); ++object) {
      if (!task_.targets[object] || destinations[object] == task_.targets[object]) continue;
      if (!has_routes_) find_routes();
      const auto [at, is_new] = travellers_.try_emplace(object);
      Traveller& traveller = at->second;
      if (is_new) traveller.routes = routes_of(object, task_.state[object]);
      if (is_new) std::erase_if(traveller.routes, is_wide);
      const auto [first, last] = movers.equal_range(object);
      for (auto mover = first; mover != last; ++mover)
        has_changed |= banned_.insert(graph.statements()[mover->second]).second;
      if (!std::exchange(traveller.is_under_way, true)) {
        has_changed = true;
      } else if (traveller.route < traveller.routes.size()) {
        banned_.insert(traveller.routes[traveller.route].front());
        has_changed = true;
      }
    }
    return has_changed;
  }

  // The routes.

  /// A route is wide if it can take other objects along.
  static bool is_wide(const Route& route) {
    return route.front().from.is_module() || route.front().is_whole();
  }

  /// Lists the routes of the objects that the existing statements leave elsewhere. A wide route
  /// stays only if it suits every object that has a target and is at one of its ends.
  void find_routes() {
    has_routes_ = true;
    const std::vector<InstanceAddress> current = existing_.apply(task_.state, task_.implied);
    std::map<MoveStatement, std::size_t> votes;
    AddressTree sources;
    AddressTree targets;
    for (std::size_t object = 0; object < current.size(); ++object) {
      const std::optional<InstanceAddress>& target = task_.targets[object];
      if (!target) continue;
      sources.add(task_.state[object], object);
      if (current[object] != task_.state[object]) sources.add(current[object], object);
      targets.add(*target, object);
      if (current[object] == *target) continue;
      for (const Route& route : travellers_[object].routes = routes_of(object, current[object]))
        if (is_wide(route)) ++votes[route.front()];
    }
    std::map<std::pair<const AddressTree*, InstanceAddress>, std::size_t> counts;
    const auto count_in = [&](const AddressTree& tree, const InstanceAddress& pattern) {
      const auto [count, is_new] = counts.try_emplace({&tree, pattern});
      std::set<std::size_t> objects;
      if (is_new) tree.for_each_within(pattern, [&](std::size_t each) { objects.insert(each); });
      return count->second += objects.size();
    };
    std::set<MoveStatement> disputed;
    for (const auto& [move, count] : votes)
      if (count < count_in(sources, move.from) || count < count_in(targets, move.to))
        disputed.insert(move);
    for (auto& traveller : travellers_) {
      std::erase_if(traveller.second.routes,
                    [&](const Route& route) { return disputed.contains(route.front()); });
    }
  }

  /// A route starts before or after the existing statements have moved the object. It ends at the
  /// target, or where existing statements lead to the target.
  [[nodiscard]] std::vector<Route> routes_of(std::size_t object,
                                             const InstanceAddress& current) const {
    std::vector<Route> routes;
    const std::optional<InstanceAddress>& target = task_.targets[object];
    if (!target) return routes;
    const std::vector<InstanceAddress> ends = existing_.origins_of(*target);
    std::vector<InstanceAddress> starts{task_.state[object]};
    if (current != starts[0]) starts.push_back(current);
    for (std::size_t rest = (std::max)(starts[0].steps.size(), current.steps.size());
         rest-- != 0;) {
      for (const bool is_whole : {true, false}) {
        for (const InstanceAddress& end : ends) {
          for (const InstanceAddress& start : starts) {
            Route route = route_between(start, end, rest, is_whole);
            if (!route.empty() && !std::ranges::contains(routes, route))
              routes.push_back(std::move(route));
          }
        }
      }
    }
    return routes;
  }

  /// Returns the route that leaves the last `rest` steps as they are, or an empty one.
  [[nodiscard]] Route route_between(const InstanceAddress& start, const InstanceAddress& end,
                                    std::size_t rest, bool is_whole) const {
    if (start == end || rest >= (std::min)(start.steps.size(), end.steps.size()) ||
        !std::equal(start.steps.rbegin(), start.steps.rbegin() + static_cast<std::ptrdiff_t>(rest),
                    end.steps.rbegin()))
      return {};
    MoveStatement move{prefix_of(start, start.steps.size() - rest),
                       prefix_of(end, end.steps.size() - rest)};
    std::string& old_key = move.from.steps.back().key;
    std::string& new_key = move.to.steps.back().key;
    if (is_whole && old_key != new_key) return {};
    if (is_whole) old_key = new_key = any_key;
    for (const InstanceAddress* side : {&move.from, &move.to})
      if (has_key(*side, unknown_key) || has_key(*side, absent_key)) return {};
    if (!old_key.empty() || !new_key.empty()) return {std::move(move)};
    // Without any key, the block would name all instances. A stop at a key avoids that.
    if (!declarations_.may_declare(with_last_key(move.from, any_key))) return {};
    const InstanceAddress stop = with_last_key(move.to, InstanceAddress::text_key("moved"));
    return {{move.from, stop}, {stop, move.to}};
  }

  const DeclaredAddresses& declarations_;
  const MoveGraph& existing_;
  const MoveTask& task_;
  std::map<std::size_t, Traveller> travellers_{};
  std::set<MoveStatement> banned_{};
  bool has_routes_ = false;
};

}  // namespace tfpp::detail
