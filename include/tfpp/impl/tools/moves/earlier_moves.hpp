// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/moves/containers.hpp>
#include <tfpp/impl/tools/moves/move_finder.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Carries the moves of earlier versions over to a new version.
///
/// Undoing them, newest first, yields the addresses that older states have. Each such state is then
/// routed to the new version. A move that Terraform still accepts stays as it is. Any other is
/// replaced with narrower moves or with another target, or else is reported.
class EarlierMoves {
 public:
  struct Move {
    MoveStatement statement{};
    /// The earlier move that it is or replaces, or their number if it belongs to the new version.
    std::size_t origin = 0;
  };

  /// The arguments must outlive this object.
  /// @param earlier Oldest first.
  /// @param written The other statements of `before`.
  EarlierMoves(const std::vector<MoveStatement>& earlier, std::vector<MoveStatement> written,
               const Inventory& before, const Inventory& after, const MoveFinder& finder)
      : earlier_(earlier),
        declared_(after.declarations()),
        written_(before.declarations(), std::move(written)),
        statements_(finder.statements()) {
    const std::vector<InstanceAddress>& destinations = finder.outcome().destinations();
    for (std::size_t item = 0; item < destinations.size(); ++item) {
      Trace& trace = traces_.emplace_back(Trace{{before.items()[item].place}, {}, earlier.size()});
      if (before.items()[item].is_object() && !finder.outcome().needs_move(item) &&
          !finder.outcome().matching().before().is_open(item))
        trace.target = destinations[item];
    }
    if (is_undisturbed(before, destinations)) {
      for (std::size_t i = 0; i < earlier.size(); ++i) moves_.push_back({earlier[i], i});
      return;
    }
    route_latest();
    for (const std::vector<std::size_t>& layer : layers()) route(layer);
    // Within one origin, what was added later leads to what was added before.
    std::ranges::reverse(moves_);
    std::ranges::stable_sort(moves_, {}, &Move::origin);
  }

  /// Returns the moves to write before the new ones, oldest first.
  [[nodiscard]] const std::vector<Move>& moves() const noexcept { return moves_; }
  /// Returns the old addresses that can no longer be moved.
  [[nodiscard]] const std::vector<RefusedMove>& refused() const noexcept { return refused_; }

 private:
  /// One object of `before`, on the way back through the versions.
  struct Trace {
    /// Its address. It is not known when a handwritten move was added, so there can be several.
    std::vector<InstanceAddress> addresses{};
    std::optional<InstanceAddress> target{};
    /// The move that was last undone.
    std::size_t origin = 0;
    /// The addresses that it had later, newest first.
    std::vector<InstanceAddress> later{};
  };

  /// Returns whether the earlier moves mean the same in the new version as in the previous one.
  [[nodiscard]] bool is_undisturbed(const Inventory& before,
                                    const std::vector<InstanceAddress>& destinations) const {
    if (statements_ != written_.statements()) return false;
    const MoveGraph graph(declared_, concatenated(statements_, earlier_));
    for (std::size_t i = statements_.size(); i < graph.statements().size(); ++i) {
      if (graph.is_in_cycle(i) ||
          graph.fault_of(graph.statements()[i], i) != MoveGraph::Fault::none)
        return false;
    }
    return graph.apply(before.state()) == destinations;
  }

  /// Groups the earlier moves, newest first, so that none depends on another of its group.
  /// An object at an address that is used again can block others, so its move ends a group. That
  /// keeps the older moves out of the state in which it is first seen there.
  [[nodiscard]] std::vector<std::vector<std::size_t>> layers() const {
    std::vector<std::vector<std::size_t>> groups;
    AddressTree newer;
    AddressTree targets;
    for (const MoveStatement& move : statements_) targets.add(move.to);
    std::size_t first_open = 0;
    std::size_t breaks_left = 32;
    for (std::size_t i = earlier_.size(); i-- != 0;) {
      std::size_t group = first_open;
      const auto follow = [&](std::size_t other) { group = (std::max)(group, other + 1); };
      for (const InstanceAddress* end : {&earlier_[i].from, &earlier_[i].to}) {
        newer.for_each_around(*end, follow);
        newer.for_each_within(*end, follow);
      }
      newer.add(earlier_[i].from, group);
      newer.add(earlier_[i].to, group);
      if (group == groups.size()) groups.emplace_back();
      groups[group].push_back(i);
      const InstanceAddress& from = earlier_[i].from;
      if (breaks_left != 0 &&
          (declared_.may_declare(from) || targets.has_around(from) || targets.has_within(from))) {
        first_open = groups.size();
        --breaks_left;
      }
      targets.add(earlier_[i].to);
    }
    return groups;
  }

  /// Reserves the addresses of the latest state. An object that the new moves take out of a module
  /// leaves that module's own moves behind, so their origins are routed too.
  void route_latest() {
    std::vector<InstanceAddress> state;
    state.reserve(traces_.size());
    for (const Trace& trace : traces_) state.push_back(trace.addresses[0]);
    for (const InstanceAddress& address : state) reserve(address);
    std::vector<bool> is_moved(traces_.size());
    const MoveGraph graph(declared_, statements_);
    static_cast<void>(
        graph.apply(std::move(state), MoveGraph::Implied::ignored,
                    [&](std::size_t object, std::size_t, const InstanceAddress& next) {
                      is_moved[object] = true;
                      reserve(next);
                    }));
    for (Trace& trace : traces_) add_written_origins(trace);
    route_variants(is_moved);
  }

  void route(const std::vector<std::size_t>& layer) {
    AddressTree tos;
    for (const std::size_t move : layer) tos.add(earlier_[move].to, move);
    std::vector<bool> is_moved(traces_.size());
    for (std::size_t object = 0; object < traces_.size(); ++object) {
      Trace& trace = traces_[object];
      std::vector<InstanceAddress> older;
      for (const InstanceAddress& address : trace.addresses) {
        tos.for_each_around(address, [&](std::size_t move) {
          older.push_back(earlier_[move].undone(address));
          trace.origin = move;
        });
      }
      if (older.empty()) continue;
      is_moved[object] = true;
      trace.later.insert(trace.later.end(), trace.addresses.begin(), trace.addresses.end());
      trace.addresses = std::move(older);
      add_written_origins(trace);
    }
    route_state(std::vector<bool>(traces_.size(), true), 0, layer);
    route_variants(is_moved);
  }

  void add_written_origins(Trace& trace) const {
    if (written_.statements().empty()) return;
    constexpr std::size_t most_addresses = 16;
    const auto add_address = [&](const InstanceAddress& address) {
      if (trace.addresses.size() < most_addresses &&
          !std::ranges::contains(trace.addresses, address))
        trace.addresses.push_back(address);
    };
    for (InstanceAddress address : std::vector(trace.addresses)) {
      for (const InstanceAddress& origin : written_.origins_of(address)) add_address(origin);
      // The object's module had the same moves while it was called by another name.
      InstanceAddress latest = trace.later.empty() ? trace.addresses.front() : trace.later.front();
      const InstanceAddress module = prefix_of(latest, latest.steps.size() - 1);
      if (module.steps.empty() || address.steps.size() == 1) continue;
      latest.steps.back() = address.steps.back();
      for (const InstanceAddress& origin : written_.origins_of(latest)) {
        if (origin.steps.size() != latest.steps.size() || !covers(module, origin)) continue;
        address.steps.back() = origin.steps.back();
        add_address(address);
      }
    }
  }

  void route_variants(const std::vector<bool>& is_included) {
    std::size_t variant = 1;
    while (route_state(is_included, variant, {})) ++variant;
  }

  /// Routes the state in which each included object has the address with the index `variant`.
  /// The others can only be in the way. Returns false if none has that many addresses.
  bool route_state(const std::vector<bool>& is_included, std::size_t variant,
                   const std::vector<std::size_t>& layer) {
    MoveTask task{.reserved = &reserved_, .implied = MoveGraph::Implied::ignored};
    bool has_any = false;
    for (std::size_t object = 0; object < traces_.size(); ++object) {
      const Trace& trace = traces_[object];
      const bool takes_part = is_included[object] && variant < trace.addresses.size();
      has_any = has_any || takes_part;
      task.state.push_back(trace.addresses[takes_part ? variant : 0]);
      task.targets.push_back(takes_part ? trace.target : std::nullopt);
    }
    if (!has_any && layer.empty()) return false;
    for (const std::size_t move : layer) task.preferred.push_back(earlier_[move]);
    std::vector<InstanceAddress> visited;
    const MoveRouter::Result result = routed(task, visited);
    for (const InstanceAddress& address : visited) reserve(address);
    for (const std::size_t kept : result.kept) add(earlier_[layer[kept]], layer[kept]);
    for (std::size_t i = result.added.size(); i-- != 0;)
      add(result.added[i].first, traces_[result.added[i].second].origin);
    for (std::size_t i = 0; i < traces_.size(); ++i) {
      const std::optional<InstanceAddress>& target = task.targets[i];
      if (!target || result.destinations[i] == *target) continue;
      refuse(task.state[i], *target);
      if (declared_.may_declare(task.state[i])) continue;
      // What stops it on the way may also stop it in the states that have it elsewhere.
      for (const auto* others : {&traces_[i].later, &traces_[i].addresses}) {
        for (const InstanceAddress& other : *others)
          if (other != *target) refuse(other, *target);
      }
    }
    return true;
  }

  /// An object that cannot arrive keeps its moves, because other states may lack the obstacle.
  [[nodiscard]] MoveRouter::Result routed(MoveTask task,
                                          std::vector<InstanceAddress>& visited) const {
    const MoveGraph existing(declared_, statements_);
    MoveRouter::Result result = MoveRouter(declared_, existing, task).run(&visited);
    bool has_failed = false;
    for (std::size_t i = 0; i < task.targets.size(); ++i) {
      if (!task.targets[i] || task.targets[i] == result.destinations[i]) continue;
      task.targets[i].reset();
      has_failed = true;
    }
    return has_failed ? MoveRouter(declared_, existing, task).run(&visited) : result;
  }

  void reserve(const InstanceAddress& address) {
    if (!has_key(address, absent_key) && !reserved_.has_around(address)) reserved_.add(address);
  }

  void add(const MoveStatement& move, std::size_t origin) {
    statements_.push_back(move);
    moves_.push_back({move, origin});
  }

  void refuse(const InstanceAddress& from, const InstanceAddress& to) {
    if (!reported_.insert(from).second) return;
    refused_.push_back(
        {from.text(),
         {to.text()},
         declared_.may_declare(from) ? "this earlier address is declared again"
                                     : "this earlier address or the way from it is used again",
         "a state that still has the object there may lose it, so apply the previous version to "
         "every state first"});
  }

  const std::vector<MoveStatement>& earlier_;
  const DeclaredAddresses& declared_;
  MoveGraph written_;
  /// The statements of the new version, and the moves that have been carried over so far.
  std::vector<MoveStatement> statements_;
  std::vector<Trace> traces_{};
  /// The addresses that objects have in the newer states, or pass through from there.
  AddressTree reserved_{};
  std::vector<Move> moves_{};
  std::vector<RefusedMove> refused_{};
  std::set<InstanceAddress> reported_{};
};

}  // namespace tfpp::detail
