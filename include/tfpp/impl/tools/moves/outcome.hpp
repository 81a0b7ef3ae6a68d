// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/moves/suggestions.hpp>
#include <tfpp/impl/features/check/instances/move_graph.hpp>
#include <tfpp/impl/language/grammar/module_sources.hpp>
#include <tfpp/impl/tools/moves/object_matching.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// What a plan of the new version does to each object of the old one.
class MoveOutcome {
 public:
  enum class Kind : std::uint8_t {
    kept,
    /// A `removed` block takes it out of the state, or destroys it.
    forgotten,
    removed,
    /// Its address is no longer declared.
    gone,
    /// Its address is declared, but for another object.
    replaced,
    unknown
  };
  struct Fate {
    Kind kind = Kind::kept;
    std::string reason{};
    /// The new item that has its content.
    std::size_t heir = ObjectMatching::none;
  };

  static constexpr std::string_view unknown_reason =
      "its instances are unknown, because count or for_each cannot be computed, as when it reads "
      "another object; read the plan, or give each variable that it depends on a value in "
      "terraform.tfvars in both versions";
  static constexpr std::string_view unread_reason =
      "a module was not read, because tfpp compares only the contents of local modules that load "
      "without errors";

  /// `before` and `after` must outlive this object.
  /// @param graph The `moved` blocks of the new version.
  MoveOutcome(const Inventory& before, const Inventory& after, const MoveGraph& graph)
      : before_(before),
        after_(after),
        destinations_(graph.apply(before.state())),
        matching_(before, after, destinations_),
        ties_(matching_.pair_by_content()),
        changes_(matching_.changes()) {}

  [[nodiscard]] const ObjectMatching& matching() const noexcept { return matching_; }
  [[nodiscard]] const std::vector<ObjectMatching::Group>& ties() const noexcept { return ties_; }
  [[nodiscard]] const std::vector<InstanceAddress>& destinations() const noexcept {
    return destinations_;
  }

  /// Returns whether the item has a partner at another address than the moves give it.
  [[nodiscard]] bool needs_move(std::size_t item) const {
    return before_.items()[item].has_state &&
           matching_.before().partners[item] != ObjectMatching::none &&
           matching_.evidence(item) != ObjectMatching::Evidence::address;
  }

  [[nodiscard]] Fate fate_of(std::size_t item) const {
    const InstanceAddress& address = destinations_[item];
    const std::size_t partner = matching_.before().partners[item];
    if (partner != ObjectMatching::none && !needs_move(item)) return fate_at_address(item);
    const DeclaredAddresses& declared = after_.declarations();
    if (declared.forgotten.has_around(address)) return {Kind::forgotten};
    if (declared.removed.has_around(address)) return {Kind::removed, "a removed block names it"};
    if (matching_.before().is_excluded[item]) {
      return {Kind::unknown, std::string(address.is_module() || declared.unread.has_around(address)
                                             ? unread_reason
                                             : unknown_reason)};
    }
    if (address == before_.items()[item].place)
      return {Kind::gone, std::string(gone_reason), partner};
    return {Kind::gone, joined({"it is moved to ", address.text(), ", which is not declared"}),
            partner};
  }

  /// Returns whether the contents say that an address now belongs to another object.
  [[nodiscard]] bool passes_on_an_address() const {
    return std::ranges::any_of(changes_, [](const auto& change) {
      return (std::min)(change.second.heir, change.second.intruder) != ObjectMatching::none;
    });
  }

  /// Returns whether nothing has changed that decides the unknown objects behind an item.
  [[nodiscard]] bool is_untouched(std::size_t item) const {
    const std::size_t partner = matching_.before().partners[item];
    if (partner == ObjectMatching::none) return false;
    const InventoryItem& old_item = before_.items()[item];
    if (old_item.unknowns != after_.items()[partner].unknowns) return false;
    // The files of a local module can change while its call stays the same.
    return !old_item.place.is_module() ||
           (!changes_.contains(item) && !is_local_source(old_item.source()));
  }

  /// Describes a fate other than `kept`.
  static std::string sentence(std::string_view address, const Fate& fate) {
    if (fate.kind == Kind::forgotten || fate.kind == Kind::removed)
      return joined({address, " is named in a removed block"});
    if (fate.kind == Kind::unknown)
      return joined({"cannot tell whether ", address, " is kept: ", fate.reason});
    if (fate.reason == gone_reason) return joined({address, " would be destroyed"});
    return joined({address, " would be destroyed: ", fate.reason});
  }

  /// Returns the files that either version has and that were not read.
  [[nodiscard]] std::vector<MoveWarning> skipped_files() const {
    std::set<std::string> files = before_.skipped_files();
    files.insert(after_.skipped_files().begin(), after_.skipped_files().end());
    std::vector<MoveWarning> out;
    out.reserve(files.size());
    for (const std::string& file : files)
      out.push_back(
          {file, "only OpenTofu reads this file; load the directory with an OpenTofu target"});
    return out;
  }

  /// Returns the statements that make every plan of `state` fail.
  static std::vector<MoveWarning> rejected_in(const MoveGraph& graph,
                                              const std::vector<InstanceAddress>& state) {
    const std::vector<bool> is_in_cycle = graph.cycles_with(state);
    std::vector<MoveWarning> out;
    for (std::size_t i = 0; i < graph.statements().size(); ++i) {
      const MoveStatement& move = graph.statements()[i];
      const MoveGraph::Fault fault = graph.fault_of(move, i);
      std::string_view reason;
      if (is_in_cycle[i])
        reason =
            "it forms a cycle with an implied move; where a block in that module gains or loses "
            "count, write a moved block next to it";
      if (graph.is_in_cycle(i)) reason = "the moves form a cycle";
      if (fault == MoveGraph::Fault::declared) reason = "the address is still declared";
      if (fault == MoveGraph::Fault::ambiguous) reason = "another move has the same from or to";
      if (reason.empty()) continue;
      out.push_back({MoveStatement::text_of_end(move.from),
                     joined({"Terraform rejects its move to ", MoveStatement::text_of_end(move.to),
                             ", because ", reason})});
    }
    return out;
  }

 private:
  static constexpr std::string_view gone_reason = "its address is no longer declared";

  [[nodiscard]] Fate fate_at_address(std::size_t item) const {
    const InventoryItem& old_item = before_.items()[item];
    if (const auto change = changes_.find(item); change != changes_.end()) {
      const auto [heir, intruder] = change->second;
      if (heir != ObjectMatching::none)
        return {Kind::replaced, "its address now belongs to another object", heir};
      if (intruder != ObjectMatching::none) {
        return {Kind::replaced, joined({"its address now belongs to the object that was ",
                                        before_.items()[intruder].address})};
      }
    }
    if (matching_.changes_trigger(item))
      return {Kind::replaced, "its triggers_replace has changed"};
    if (old_item.place.is_module()) {
      constexpr std::string_view changed =
          "its call has changed, and a remote module was not read, because tfpp compares only "
          "local ones";
      return {Kind::unknown, joined({old_item.is_pinned ? changed : unread_reason,
                                     "; read the plan for what it destroys"})};
    }
    if (has_key(old_item.place, unknown_key)) return {Kind::unknown, std::string(unknown_reason)};
    return {};
  }

  const Inventory& before_;
  const Inventory& after_;
  std::vector<InstanceAddress> destinations_;
  ObjectMatching matching_;
  std::vector<ObjectMatching::Group> ties_;
  std::map<std::size_t, ObjectMatching::Exchange> changes_;
};

}  // namespace tfpp::detail
