// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/save/address_fates.hpp>
#include <tfpp/impl/project/save/findings.hpp>
#include <tfpp/impl/project/save/project_version.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <ranges>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Compares the recorded instances of a root with those that it has after a merge or an edit.
///
/// The manifest is that of our branch. An instance that it lacks comes from the other branch, whose
/// state has the addresses from before our moves and deletions.
class MergedInstances {
 public:
  /// @param now Must outlive this object.
  /// @param recorded The moves that the root has besides those of `now`.
  MergedInstances(const RootDigests& now, std::vector<MoveStatement> recorded)
      : now_(now), graph_(now.statements, with_own(std::move(recorded))) {
    add(now);
  }

  /// Counts the instances of another version as present, because the save compares that version.
  void add(const RootDigests& version) {
    for (const auto& [block, parts] : version.blocks)
      for (const InstanceDigest& one : parts.instances)
        for (const std::string& origin : origins_of(one)) present_.insert(one.at(origin));
  }

  /// Returns whether each recorded instance of a block still exists, or a `removed` block names it.
  [[nodiscard]] bool keeps(const std::string& block, const BlockDigest& recorded) const {
    const std::optional<InstanceAddress> address = InstanceAddress::parse(block);
    return !address || is_removed(*address) ||
           std::ranges::all_of(recorded.instances(),
                               [&](const std::string& one) { return present_.contains(one); });
  }

  /// By the folder of a module: the addresses in it that our branch has deleted or moved for some
  /// callers only, and whether they were moved.
  using Vacated = std::map<std::string, std::map<InstanceAddress, bool>>;

  static Vacated vacated_in(ProjectVersion& version, const History& history) {
    Vacated out;
    const auto add = [&](const std::string& root, const std::string& text, bool is_moved) {
      const InstanceAddress address = InstanceAddress::parse(text).value_or(InstanceAddress());
      const std::vector<std::string> folders = version.folders_along(root, address);
      for (std::size_t depth = 1; depth < folders.size(); ++depth)
        out[folders[depth]][suffix_of(address, depth)] |= is_moved;
    };
    for (const auto& [root, deleted] : history.deleted)
      for (const auto& entry : deleted) add(root, entry.first, /*is_moved=*/false);
    for (const RecordedMove& move : history.moves) add(move.root, move.from, /*is_moved=*/true);
    return out;
  }

  /// Returns what the state of the other branch may lose in the instances that it has added.
  /// @param merged The root as Git has left it.
  [[nodiscard]] std::vector<Loss> losses_of_new(const RootDigests& merged,
                                                const BlockDigests& recorded,
                                                ProjectVersion& version, const std::string& root,
                                                const Vacated& vacated) const {
    std::set<std::string> known;
    for (const auto& [block, digest] : recorded)
      for (const std::string& one : digest.instances()) known.insert(one);
    AddressTree rekeyed;
    for (const MoveStatement& move : graph_.statements())
      if (!move.is_whole() && !move.from.steps.back().key.empty())
        rekeyed.add(with_last_key(move.to, any_key));
    std::map<std::string, Loss> out;
    std::map<InstanceAddress, std::pair<std::string, bool>> modules;
    for (const auto& [block, parts] : merged.blocks) {
      const auto own = recorded.find(block);
      const bool is_unchanged = own != recorded.end() && merged.has(block, own->second);
      for (const InstanceDigest& one : parts.instances) {
        const std::vector<std::string> origins = origins_of(one);
        const bool is_new = !is_unchanged && std::ranges::none_of(origins, [&](const auto& origin) {
          return known.contains(one.at(origin));
        });
        if (is_new && origins.size() == 1 && rekeyed.has_around(one.place))
          out[block] = {block,
                        "a merged branch has added instances, which its state may have under the "
                        "keys from before the recorded moves; read the plan of that state"};
        const std::vector<std::string> folders = version.folders_along(root, one.place);
        for (std::size_t depth = 1; depth < folders.size(); ++depth)
          modules.try_emplace(prefix_of(one.place, depth), folders[depth], true)
              .first->second.second &= is_new;
      }
    }
    for (const auto& [instance, module] : modules) {
      if (!module.second) continue;
      for (const auto& [inner, is_moved] : entry_of(vacated, module.first)) {
        const InstanceAddress address = address_in(instance, inner);
        if (is_kept(address)) continue;
        const std::string text = address.text();
        out[text] = {
            .address = text,
            .reason =
                "a merged branch has added its module instance, so the state of that branch may "
                "still have the object; it was deleted or moved only for the other instances",
            .exact_address = is_moved ? exact_entry_for(text) : ""};
      }
    }
    const auto losses = std::views::values(out);
    return {losses.begin(), losses.end()};
  }

 private:
  [[nodiscard]] std::vector<MoveStatement> with_own(std::vector<MoveStatement> moves) const {
    moves.insert(moves.end(), now_.statements.moves.begin(), now_.statements.moves.end());
    return moves;
  }

  [[nodiscard]] std::vector<std::string> origins_of(const InstanceDigest& one) const {
    std::vector<std::string> out;
    for (const InstanceAddress& origin : graph_.origins_of(one.place)) out.push_back(origin.text());
    return out;
  }

  [[nodiscard]] bool is_removed(const InstanceAddress& address) const {
    const InstanceAddress last = graph_.destination_of(address);
    return now_.statements.removed.has_around(last) || now_.statements.forgotten.has_around(last);
  }

  /// An address without a last key may stand for a whole block.
  [[nodiscard]] bool is_kept(const InstanceAddress& address) const {
    const InstanceAddress last = graph_.destination_of(address);
    const auto block = now_.blocks.find(last.without_keys().text());
    if (block == now_.blocks.end()) return is_removed(address) || last != address;
    return last.steps.back().key.empty() ||
           std::ranges::contains(block->second.instances, last, &InstanceDigest::place);
  }

  const RootDigests& now_;
  MoveGraph graph_;
  std::set<std::string> present_{};
};

}  // namespace tfpp::detail
