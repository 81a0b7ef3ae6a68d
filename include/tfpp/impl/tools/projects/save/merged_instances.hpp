// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/projects/save/address_fates.hpp>
#include <tfpp/impl/tools/projects/save/block_digests.hpp>

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Compares the recorded instances of a root with those that it has after a merge or an edit.
class MergedInstances {
 public:
  /// @param now Must outlive this object.
  /// @param recorded The moves that the root has besides those of `now`.
  MergedInstances(const RootDigests& now, std::vector<MoveStatement> recorded)
      : now_(now), graph_(now.statements, concatenated(std::move(recorded), now.statements.moves)) {
    add(now);
  }

  /// Counts the instances of an earlier version as present, because the save compares that version.
  /// @param listed If given, only the instances at these addresses count.
  void add(const RootDigests& version, const std::set<std::string>* listed = nullptr) {
    for (const auto& [block, parts] : version.blocks)
      for (const InstanceDigest& one : parts.instances)
        if (listed == nullptr || listed->contains(one.place.text()))
          present_.insert_range(digests_of(one));
  }

  /// Returns whether each recorded instance of a block still exists, or a `removed` block names it.
  [[nodiscard]] bool keeps(const std::string& block, const BlockDigest& recorded) const {
    const std::optional<InstanceAddress> address = InstanceAddress::parse(block);
    if (!address) return true;
    const InstanceAddress last = graph_.destination_of(*address);
    return now_.statements.removed.has_around(last) || now_.statements.forgotten.has_around(last) ||
           std::ranges::all_of(recorded.instances(),
                               [&](const std::string& one) { return present_.contains(one); });
  }

  /// Returns the blocks that have gained an instance, although moves have changed their keys. The
  /// state of the branch that added it may have it under a key of the earlier kind.
  [[nodiscard]] std::set<std::string> grown_after_moves(const RootDigests& merged,
                                                        const BlockDigests& recorded) const {
    std::set<std::string> known;
    for (const auto& [block, digest] : recorded) known.insert_range(digest.instances());
    AddressTree rekeyed;
    for (const MoveStatement& move : graph_.statements())
      if (!move.is_whole() && !move.from.steps.back().key.empty())
        rekeyed.add(with_last_key(move.to, any_key));
    std::set<std::string> out;
    for (const auto& [block, parts] : merged.blocks) {
      if (recorded.contains(block) && merged.has(block, recorded.at(block))) continue;
      for (const InstanceDigest& one : parts.instances)
        if (const auto own = digests_of(one);
            own.size() == 1 && !known.contains(own[0]) && rekeyed.has_around(one.place))
          out.insert(block);
    }
    return out;
  }

 private:
  /// Returns the digests that an instance has had under each of its addresses.
  [[nodiscard]] std::vector<std::string> digests_of(const InstanceDigest& one) const {
    std::vector<std::string> out;
    for (const InstanceAddress& origin : graph_.origins_of(one.place))
      out.push_back(one.at(origin.text()));
    return out;
  }

  const RootDigests& now_;
  MoveGraph graph_;
  std::set<std::string> present_{};
};

}  // namespace tfpp::detail
