// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/projects/save/project_change.hpp>
#include <tfpp/impl/tools/projects/save/state_succession.hpp>

#include <string>
#include <vector>

/// Records which states the generated roots use, so that the next save notices a change.
namespace tfpp::detail {

/// Returns a file outside the roots that no longer selects one of the `earlier` states, or nothing.
inline std::string changed_outside_file(const StateDigests& earlier,
                                        const ProjectVersion::State& now) {
  for (const StateDigest& one : earlier)
    if (one.is_outside && now.is_partial && !now.digests.contains(one)) return one.file;
  return {};
}

/// Returns `History::states` after a save, and adds the states that may be left behind to `losses`.
inline ByRoot<StateDigests> record_states(ProjectChange& change, const StateSuccession& succession,
                                          const History& history,
                                          ByRoot<std::vector<Loss>>& losses) {
  ByRoot<StateDigests> out;
  succession.add_losses(losses);
  for (const auto& [root, now] : change.after().roots()) {
    const std::string& former = succession.former_path_of(root);
    StateDigests earlier = entry_of(history.states, former);
    const bool is_readable = change.after().files().load(root) || earlier.empty();
    out[root] = is_readable ? now.digests : earlier;
    const StateDigests until_now = entry_of(change.before().roots(), former).digests;
    earlier.insert(until_now.begin(), until_now.end());
    // A file that awaited a new root in its folder was never meant for this one.
    std::erase_if(earlier,
                  [&](const StateDigest& one) { return change.after().is_in_root(one.file); });
    if (const std::string file = changed_outside_file(earlier, now); !file.empty()) {
      losses[root].push_back(
          {.address = std::string(state_address),
           .reason = "that file is in no root, and is missing or names another state now; if this "
                     "root uses it, read the plan",
           .subject = joined({"the state of ", root, " with ", file}),
           .needs_answer = !changed_outside_file(until_now, now).empty()});
    }
  }
  return out;
}

}  // namespace tfpp::detail
