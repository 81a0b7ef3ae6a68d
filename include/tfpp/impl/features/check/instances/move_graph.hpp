// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/graph.hpp>
#include <tfpp/impl/features/check/instances/addresses.hpp>
#include <tfpp/impl/features/check/instances/declared_addresses.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The `moved` blocks of a configuration as Terraform treats them: which it rejects, in what order
/// it applies the others, and where that leaves the objects of a state.
class MoveGraph {
 public:
  /// Why Terraform rejects a statement. `maybe` depends on instances that may not exist.
  enum class Fault : std::uint8_t { none, maybe, declared, ambiguous, cycle };
  /// Whether adding or removing `count` moves a resource that no statement names.
  enum class Implied : std::uint8_t { applied, ignored };

  /// @param declarations Must outlive this object. Its own `moves` count only if they are passed.
  MoveGraph(const DeclaredAddresses& declarations, std::vector<MoveStatement> statements)
      : declarations_(declarations), statements_(std::move(statements)) {
    for (std::size_t i = 0; i < statements_.size(); ++i) {
      froms_.add(statements_[i].from, i);
      tos_.add(statements_[i].to, i);
    }
    sort();
  }

  [[nodiscard]] const std::vector<MoveStatement>& statements() const noexcept {
    return statements_;
  }
  [[nodiscard]] bool is_in_cycle(std::size_t statement) const { return is_in_cycle_[statement]; }

  /// Returns for each statement whether it is in a cycle when Terraform plans `state`. The moves
  /// that Terraform implies for that state can close one.
  [[nodiscard]] std::vector<bool> cycles_with(const std::vector<InstanceAddress>& state) const {
    std::vector<MoveStatement> all;
    for (const InstanceAddress& address : state) {
      const std::optional<InstanceAddress> next = implied_move(address);
      if (next && !has_key(address, absent_key)) all.push_back({address, *next});
    }
    if (all.empty()) return is_in_cycle_;
    all.insert(all.begin(), statements_.begin(), statements_.end());
    return MoveGraph(declarations_, std::move(all)).is_in_cycle_;
  }

  /// Returns what is wrong with a statement, next to the first `others` statements of the graph.
  [[nodiscard]] Fault fault_of(const MoveStatement& move, std::size_t others) const {
    if (declarations_.instances.has_within(move.from)) return Fault::declared;
    return (std::max)(declarations_.may_declare(move.from) ? Fault::maybe : Fault::none,
                      conflict_of(move, others).first);
  }

  /// Returns the worst conflict with one of the first `others` statements, and that statement.
  [[nodiscard]] std::pair<Fault, std::size_t> conflict_of(const MoveStatement& move,
                                                          std::size_t others) const {
    std::pair<Fault, std::size_t> worst(Fault::none, 0);
    const auto compare = [&](std::size_t index) {
      const Fault fault = index < others ? conflict_between(move, statements_[index]) : Fault::none;
      if (fault > worst.first) worst = {fault, index};
    };
    froms_.for_each_around(move.from, compare);
    tos_.for_each_around(move.to, compare);
    return worst;
  }

  /// Returns the addresses that the objects of `state` have after all moves.
  /// @param on_move Called with the object, the statement and the new address.
  template <class OnMove>
  [[nodiscard]] std::vector<InstanceAddress> apply(std::vector<InstanceAddress> state,
                                                   Implied implied, const OnMove& on_move) const {
    // A block without instances is carried along, but it is in no object's way.
    Objects objects;
    Objects absent;
    for (std::size_t i = 0; i < state.size(); ++i)
      (has_key(state[i], absent_key) ? absent : objects).emplace(state[i], i);
    for (std::size_t i = 0; i < state.size() && implied == Implied::applied; ++i) {
      const std::optional<InstanceAddress> next = implied_move(state[i]);
      if (!next || objects.contains(*next)) continue;
      if (objects.erase(state[i]) != 0) objects.emplace(state[i] = *next, i);
    }
    for (const std::size_t statement : order_) {
      for (Objects* group : {&objects, &absent}) {
        for (auto& [object, next] : moved_by(statements_[statement], *group)) {
          group->erase(state[object]);
          group->emplace(next, object);
          on_move(object, statement, next);
          state[object] = std::move(next);
        }
      }
    }
    return state;
  }
  [[nodiscard]] std::vector<InstanceAddress> apply(std::vector<InstanceAddress> state,
                                                   Implied implied = Implied::applied) const {
    return apply(std::move(state), implied,
                 [](std::size_t, std::size_t, const InstanceAddress&) {});
  }

  /// Like `apply` for a state with one object, but looks only at the statements that take it.
  [[nodiscard]] InstanceAddress destination_of(InstanceAddress address) const {
    if (const std::optional<InstanceAddress> next = implied_move(address)) address = *next;
    for (std::size_t first = 0;;) {
      std::size_t next = order_.size();
      froms_.for_each_around(address, [&](std::size_t statement) {
        if (turns_[statement] >= first) next = (std::min)(next, turns_[statement]);
      });
      if (next == order_.size()) return address;
      address = statements_[order_[next]].applied(address);
      first = next + 1;
    }
  }

  /// Returns `address`, and then the addresses from which statements lead to it, nearest first.
  [[nodiscard]] std::vector<InstanceAddress> origins_of(const InstanceAddress& address) const {
    constexpr std::size_t most_origins = 200;
    std::vector<InstanceAddress> origins{address};
    for (std::size_t i = 0; i < origins.size() && origins.size() < most_origins; ++i) {
      const InstanceAddress next = origins[i];
      tos_.for_each_around(next, [&](std::size_t statement) {
        InstanceAddress origin = statements_[statement].undone(next);
        if (!std::ranges::contains(origins, origin)) origins.push_back(std::move(origin));
      });
    }
    return origins;
  }

 private:
  using Objects = std::map<InstanceAddress, std::size_t>;

  static bool is_same(const InstanceAddress& a, const InstanceAddress& b) {
    return a.steps.size() == b.steps.size() && covers(a, b);
  }

  [[nodiscard]] Fault conflict_between(const MoveStatement& a, const MoveStatement& b) const {
    if (a.is_whole() != b.is_whole()) return Fault::none;
    const MoveStatement& outer = a.depth < b.depth ? a : b;
    const MoveStatement& inner = a.depth < b.depth ? b : a;
    Fault fault = Fault::none;
    // Terraform compares the blocks of a module only for the instances that the module has.
    const auto note = [&](const InstanceAddress& end) {
      const bool exists = declarations_.instances.has_within(prefix_of(end, inner.depth));
      fault = (std::max)(fault, exists ? Fault::ambiguous : Fault::maybe);
    };
    if (is_same(a.from, b.from) && inner.applied(outer.from) != outer.to) note(outer.from);
    if (is_same(a.to, b.to) && inner.undone(outer.to) != outer.from) note(outer.to);
    return fault;
  }

  // The order.

  /// A chain runs from its start. A move inside another's `from` runs before it, and a move inside
  /// another's `to` runs after it.
  void sort() {
    Digraph later(statements_.size());
    Digraph earlier(statements_.size());
    const auto order = [&](std::size_t first, std::size_t second) {
      if (first == second) return;
      later.add(static_cast<Digraph::Node>(first), static_cast<Digraph::Node>(second));
      earlier.add(static_cast<Digraph::Node>(second), static_cast<Digraph::Node>(first));
    };
    const auto nest = [&](std::size_t first, std::size_t second) {
      if (!changes_only_keys(statements_[second]) ||
          statements_[second].depth >= statements_[first].depth)
        order(first, second);
    };
    for (std::size_t i = 0; i < statements_.size(); ++i) {
      const MoveStatement& move = statements_[i];
      for (const InstanceAddress* end : {&move.from, &move.to}) {
        const auto is_inside = [&](std::size_t other, const InstanceAddress& outer) {
          return outer.steps.size() < end->steps.size() ||
                 (statements_[other].is_whole() && !move.is_whole());
        };
        froms_.for_each_around(*end, [&](std::size_t other) {
          if (is_inside(other, statements_[other].from)) nest(i, other);
        });
        tos_.for_each_around(*end, [&](std::size_t other) {
          if (is_inside(other, statements_[other].to)) return nest(other, i);
          const bool is_alike =
              end->is_module() || statements_[other].is_whole() == move.is_whole();
          if (end == &move.from && is_alike) order(other, i);
        });
      }
    }
    order_ = later.topological_order();
    turns_.assign(statements_.size(), order_.size());
    for (std::size_t turn = 0; turn < order_.size(); ++turn) turns_[order_[turn]] = turn;
    is_in_cycle_.assign(statements_.size(), true);
    for (const std::size_t i : order_) is_in_cycle_[i] = false;
    for (const std::size_t i : earlier.topological_order()) is_in_cycle_[i] = false;
  }

  static bool changes_only_keys(const MoveStatement& move) {
    return move.from.is_module() && move.from.without_keys() == move.to.without_keys();
  }

  // The state.

  /// Terraform implies no move for a resource that a statement names.
  [[nodiscard]] std::optional<InstanceAddress> implied_move(const InstanceAddress& address) const {
    std::optional<InstanceAddress> next = declarations_.implied_move(address);
    if (!next) return next;
    const InstanceAddress resource = with_last_key(address, any_key);
    return froms_.has_within(resource) || tos_.has_within(resource) ? std::nullopt : next;
  }

  /// Returns the objects that `move` takes, with their new addresses. Terraform skips a module, a
  /// resource or an instance if the state already has one at the new address.
  static std::vector<std::pair<std::size_t, InstanceAddress>> moved_by(const MoveStatement& move,
                                                                       const Objects& objects) {
    std::vector<std::pair<std::size_t, InstanceAddress>> moved;
    if (objects.empty()) return moved;
    InstanceAddress range;
    for (const InstanceAddress::Step& step : move.from.steps) {
      range.steps.push_back(step);
      if (step.key == any_key) break;
    }
    for (auto at = first_in(objects, range); at != objects.end() && covers(range, at->first);
         ++at) {
      if (!covers(move.from, at->first)) continue;
      InstanceAddress next = move.applied(at->first);
      if (!is_taken(move, next, objects)) moved.emplace_back(at->second, std::move(next));
    }
    return moved;
  }

  /// @param range Only its last key may be `any_key`.
  static Objects::const_iterator first_in(const Objects& objects, const InstanceAddress& range) {
    return objects.lower_bound(range.steps.back().key == any_key ? with_last_key(range, "")
                                                                 : range);
  }

  static bool is_taken(const MoveStatement& move, InstanceAddress next, const Objects& objects) {
    if (objects.contains(next)) return true;
    if (!move.from.is_module()) {
      if (!move.is_whole()) return false;
      next.steps.back().key = any_key;
      const auto first = first_in(objects, next);
      return first != objects.end() && covers(next, first->first);
    }
    if (next.is_module()) return false;
    // A module is in the state if it has a resource itself. These sort around its module calls.
    const InstanceAddress module = prefix_of(next, next.steps.size() - 1);
    for (const std::string_view start : {"", "module/"}) {
      next.steps.back() = {std::string(start)};
      const auto first = objects.lower_bound(next);
      if (first != objects.end() && covers(module, first->first) &&
          !first->first.steps[module.steps.size()].is_module())
        return true;
    }
    return false;
  }

  const DeclaredAddresses& declarations_;
  std::vector<MoveStatement> statements_;
  AddressTree froms_{};
  AddressTree tos_{};
  std::vector<Digraph::Node> order_{};
  /// The place of each statement in `order_`, or the size of that if it has none.
  std::vector<std::size_t> turns_{};
  std::vector<bool> is_in_cycle_{};
};

}  // namespace tfpp::detail
