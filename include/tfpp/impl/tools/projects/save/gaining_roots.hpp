// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/projects/save/findings.hpp>
#include <tfpp/impl/tools/projects/save/project_change.hpp>
#include <tfpp/impl/tools/projects/save/state_succession.hpp>

#include <map>
#include <set>
#include <string>
#include <vector>

namespace tfpp::detail {

/// Names the root that gains the address of a lost object. No `moved` block can cross states.
inline void add_gaining_roots(ByRoot<std::vector<Loss>>& losses, ProjectChange& change,
                              const StateSuccession& states) {
  std::multimap<std::string, Loss*> lost;
  for (auto& [root, own] : losses)
    for (Loss& loss : own)
      if (loss.needs_answer && loss.address.contains('.') && !loss.is_in_older_state)
        lost.emplace(loss.address, &loss);
  if (lost.empty() || change.after().roots().size() < 2) return;
  const auto addresses_in = [](const RootVersion& version) {
    std::set<std::string> out;
    const Deployment any;
    for (const Deployment* deployment : {static_cast<const Deployment*>(nullptr), &any})
      for (const InstanceAddress& place : *version.directory
                                              ? Inventory(version, deployment).state()
                                              : std::vector<InstanceAddress>())
        out.insert(place.text());
    return out;
  };
  for (const auto& [root, state] : change.after().roots()) {
    const std::set<std::string> earlier =
        addresses_in(change.before().root(states.former_path_of(root)));
    for (const std::string& address : addresses_in(change.after().root(root))) {
      const auto [first, last] = lost.equal_range(address);
      for (auto at = first; at != last && !earlier.contains(address); ++at) {
        Loss& loss = *at->second;
        if (!loss.heir_root.empty()) continue;
        loss.heir_root = root;
        loss.reason += joined({", and the root module ", root, " gains it"});
        loss.require_exact_or_star();
      }
    }
  }
}

}  // namespace tfpp::detail
