// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/save/project_change.hpp>
#include <tfpp/impl/project/save/state_succession.hpp>

#include <string>

/// Records which states the generated roots use, so that the next save notices a change.
namespace tfpp::detail {

/// Returns a file outside the roots that no longer selects one of the `earlier` states, or nothing.
inline std::string changed_outside_file(const StateDigests& earlier,
                                        const ProjectVersion::State& now) {
  for (const StateDigest& one : earlier)
    if (one.is_outside && now.is_partial && !now.digests.contains(one)) return one.file;
  return {};
}

/// Returns `History::states` after a save, and the states that may be left behind.
inline Recorded<ByRoot<StateDigests>> record_states(ProjectChange& change,
                                                    const StateSuccession& succession,
                                                    const SavedFolder& saved) {
  const History& history = saved.history();
  Recorded<ByRoot<StateDigests>> out{.findings = succession.doubts()};
  for (const auto& [root, now] : change.after().roots()) {
    const std::string& former = succession.former_path_of(root);
    StateDigests earlier = entry_of(history.states, former);
    const bool is_readable = change.after().files().load(root) || earlier.empty();
    out.record[root] = is_readable ? now.digests : earlier;
    earlier.merge(entry_of(change.before().roots(), former).digests);
    // A file that awaited a new root in its folder was never meant for this one.
    std::erase_if(earlier,
                  [&](const StateDigest& one) { return change.after().is_in_root(one.file); });
    if (const std::string file = changed_outside_file(earlier, now); !file.empty()) {
      out.findings.moves[root].unknown.push_back(
          {joined({"the state of ", root, " with ", file}),
           "that file is in no root, and is missing or names another state now; if this root uses "
           "it, read the plan"});
    }
  }
  return out;
}

}  // namespace tfpp::detail
