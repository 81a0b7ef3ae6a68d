// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/instances/instance_tree.hpp>
#include <tfpp/impl/features/check/instances/move_graph.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns the resource or the module call that a step of an address names.
inline BlockView block_named(const CheckedModule& module, const InstanceAddress::Step& step) {
  const std::string_view name = last_name(step.name);
  return step.is_module()
             ? module.find(grammar::module_block.name, {name})
             : module.find(grammar::resource_block.name, {first_name(step.name), name});
}

/// Puts the `moved` blocks of a tree to a `MoveGraph`, and words its verdicts. It expands only the
/// blocks that the moves name.
class MoveFindings {
 public:
  explicit MoveFindings(InstanceTree& tree) : tree_(tree) {}

  /// Reports the faults in all modules that the tree has found.
  static void report_all(InstanceTree& tree) {
    MoveFindings findings(tree);
    for (std::size_t i = 0; i < tree.modules().size();) findings.add(tree.modules()[i++]);
    for (const CheckProblem& problem : findings.problems(InstanceTree::deepest_call))
      if (problem.severity == Severity::error)
        tree.report(tree.root().site(block_at(problem.part)), problem);
  }

  /// Adds the moves of a module, and those of the modules that they lead into.
  void add(ModuleInstance& module) {
    const std::vector<Written>& moves = moves_in(module.facts);
    if (moves.empty() || !tree_.spend(8 * moves.size(), module.site(moves.front().block))) return;
    const InstanceAddress place =
        InstanceAddress::parse(module.address()).value_or(InstanceAddress());
    declared_.instances.add(place);
    add_statements(module.facts, with_any_keys(place));
    for (const Written& move : moves)
      for (const InstanceAddress* end : {&move.from, &move.to}) follow(&module, place, *end);
  }

  /// Returns the faults that involve a block at most `depth` calls below the root.
  /// @param may_not_exist whether the top module may have no instance, which excuses all but cycles
  [[nodiscard]] std::vector<CheckProblem> problems(std::size_t depth,
                                                   bool may_not_exist = false) const {
    const MoveGraph graph(declared_, statements_);
    std::vector<CheckProblem> out;
    for (std::size_t i = 0; i < statements_.size(); ++i) {
      const MoveStatement& move = statements_[i];
      if (move.depth <= depth && move.from == move.to) {
        out.push_back({{rules::redundant_move,
                        joined({"Both addresses are ", text_of(move.from), ". Remove the block."})},
                       parts_[i]});
        continue;
      }
      if (move.depth <= depth && graph.fault_of(move, 0) == MoveGraph::Fault::declared) {
        out.push_back(
            {{rules::moved_object_exists,
              joined({text_of(move.from), " is still declared, so it cannot be moved to ",
                      text_of(move.to), ". Remove its declaration, or remove the moved block."})},
             parts_[i]});
      }
      const auto [fault, other] = graph.conflict_of(move, i);
      if (fault != MoveGraph::Fault::none && statements_[other].depth <= depth)
        add_conflict(out, i, other, fault == MoveGraph::Fault::ambiguous);
    }
    // Terraform looks for cycles only if there are no other errors.
    if (may_not_exist || std::ranges::count(out, Severity::error, &CheckProblem::severity) == 0)
      add_cycles(out, graph, depth);
    return out;
  }

 private:
  struct Written {
    BlockView block{};
    InstanceAddress from{};
    InstanceAddress to{};
  };

  static std::string text_of(const InstanceAddress& end) { return MoveStatement::text_of_end(end); }

  const std::vector<Written>& moves_in(ModuleFacts& facts) {
    const auto [known, is_new] = written_.try_emplace(&facts);
    if (!is_new || facts.module.merged().blocks(grammar::moved_block.name).empty())
      return known->second;
    for (const BlockView& block : facts.written(grammar::moved_block)) {
      const auto from = InstanceAddress::parse(text_in(block.argument("from")));
      const auto to = InstanceAddress::parse(text_in(block.argument("to")));
      // `AddressCheck` reports the others.
      if (from && to && from->is_module() == to->is_module() && !has_key(*from, any_key) &&
          !has_key(*to, any_key))
        known->second.push_back({block, *from, *to});
    }
    return known->second;
  }

  void add_statements(ModuleFacts& facts, const InstanceAddress& pattern) {
    constexpr std::size_t most_with_one_end = 16;
    if (!patterns_.insert(pattern).second) return;
    for (const Written& move : moves_in(facts)) {
      MoveStatement statement = MoveStatement::written(move.from, move.to, pattern);
      // So many different blocks are ambiguous, and comparing all would take quadratic time.
      if (!seen_.insert(statement).second || ++ends_[statement.from] > most_with_one_end ||
          ++ends_[statement.to] > most_with_one_end)
        continue;
      statements_.push_back(std::move(statement));
      parts_.push_back(part_of(move.block));
    }
  }

  /// Declares the instances along an address that starts in the module at `place`.
  void follow(ModuleInstance* module, InstanceAddress place, const InstanceAddress& end) {
    for (const InstanceAddress::Step& step : end.steps) {
      const BlockView block =
          module == nullptr ? BlockView() : block_named(module->facts.module, step);
      if (!block) return;
      const BlockInstances& all = tree_.instances(*module, block);
      place.steps.push_back(step);
      const auto [known, is_new] = children_.try_emplace(&all);
      if (is_new) declared_.instances.add(with_last_key(place, absent_key));
      for (std::size_t i = 0; is_new && i < all.list.all.size(); ++i) {
        declared_.instances.add(with_last_key(place, all.list.all[i].key));
        if (all.is_call()) known->second[all.list.all[i].key] = all.children[i];
      }
      if (all.called != nullptr) add_statements(tree_.facts_of(*all.called), with_any_keys(place));
      module = known->second[step.key];
    }
  }

  void add_conflict(std::vector<CheckProblem>& out, std::size_t later, std::size_t earlier,
                    bool is_certain) const {
    const MoveStatement& move = statements_[later];
    const MoveStatement& first = statements_[earlier];
    const auto may_meet = [&](const InstanceAddress& callers, const InstanceAddress& own) {
      return callers.steps.size() == own.steps.size() && covers(own, callers) &&
             declared_.may_declare(prefix_of(callers, move.depth));
    };
    const bool shares_from = may_meet(first.from, move.from);
    if (!shares_from && !may_meet(first.to, move.to)) return;
    const InstanceAddress module = prefix_of(shares_from ? first.from : first.to, move.depth);
    const bool is_nested = move.depth != first.depth;
    Finding finding(
        rules::ambiguous_move,
        shares_from ? joined({text_of(first.from), " is moved to both ", text_of(first.to), " and ",
                              text_of(move.applied(first.from))})
                    : joined({"Both ", text_of(first.from), " and ", text_of(move.undone(first.to)),
                              " are moved to ", text_of(first.to)}));
    finding.detail += is_nested
                          ? joined({". Change the caller's block, and leave the moves within ",
                                    text_of(module), " to that module."})
                          : ". Remove one of the blocks.";
    if (!is_certain) {
      finding.severity = Severity::warning;
      finding.detail += " A plan fails if that module instance exists.";
    }
    out.push_back({std::move(finding), parts_[later], parts_[earlier],
                   is_nested ? "the caller's moved block" : "the other moved block"});
  }

  void add_cycles(std::vector<CheckProblem>& out, const MoveGraph& graph, std::size_t depth) const {
    std::map<InstanceAddress, std::size_t> left;
    for (std::size_t i = 0; i < statements_.size(); ++i)
      if (graph.is_in_cycle(i)) left.emplace(statements_[i].from, i);
    for (std::size_t i = 0; i < statements_.size(); ++i) {
      const InstanceAddress* at = &statements_[i].from;
      if (statements_[i].depth > depth || !left.contains(*at)) continue;
      std::string chain = text_of(*at);
      while (const auto next = left.extract(*at)) {
        at = &statements_[next.mapped()].to;
        chain += " -> " + text_of(*at);
      }
      out.push_back({{rules::move_cycle, joined({"The moves form a cycle: ", chain,
                                                 ". Remove one of the moved blocks."})},
                     parts_[i]});
    }
  }

  InstanceTree& tree_;
  DeclaredAddresses declared_{};
  std::vector<MoveStatement> statements_{};
  /// The block of each statement.
  std::vector<DocumentPart> parts_{};
  std::map<const ModuleFacts*, std::vector<Written>> written_{};
  std::set<InstanceAddress> patterns_{};
  std::set<MoveStatement> seen_{};
  std::map<InstanceAddress, std::size_t> ends_{};
  /// The blocks that have been declared, and the module instances of each by key.
  std::map<const BlockInstances*, std::map<std::string, ModuleInstance*>> children_{};
};

}  // namespace tfpp::detail
