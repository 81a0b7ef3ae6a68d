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

/// Returns whether a root has its `recorded` states, apart from those whose files this checkout
/// lacks.
inline bool has_recorded_states(StateDigests recorded, const ProjectVersion::State& now) {
  StateDigests found = now.digests;
  const bool lacks_file =
      std::erase_if(recorded, [&](const StateDigest& one) { return now.lacks_file_of(one); }) != 0;
  // Without the files that complete it, a partial backend seems to name a state of its own.
  if (lacks_file && recorded.empty())
    std::erase_if(found, [](const StateDigest& one) { return one.file.empty(); });
  return found == recorded;
}

/// Returns `History::states` after a save with moves, and the states that may be left behind.
inline Recorded<ByRoot<StateDigests>> record_states(ProjectChange& change,
                                                    const StateSuccession& succession,
                                                    const SavedFolder& saved) {
  const History& history = saved.history();
  Recorded<ByRoot<StateDigests>> out{.findings = {.moves = succession.doubts()}};
  for (const auto& [root, now] : change.after().roots()) {
    const std::string& former = succession.former_path_of(root);
    StateDigests earlier = entry_of(history.states, former);
    const bool is_readable = change.after().files().load(root) || earlier.empty();
    out.record[root] = is_readable ? now.digests : earlier;
    if (is_readable && !saved.is_laid_over() && !history.states.empty() &&
        !has_recorded_states(earlier, now))
      out.findings.unrecorded.insert("the states of " + root);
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

/// Returns `History::states` after a save without moves. Any state that such a save names may be
/// applied, so the earlier ones stay for the next save with moves to compare.
inline ByRoot<StateDigests> record_states_without_moves(ProjectVersion& after,
                                                        ByRoot<StateDigests> states) {
  for (const auto& [root, now] : after.roots())
    if (!states.empty() && after.files().load(root))
      states[root].insert(now.digests.begin(), now.digests.end());
  return states;
}

}  // namespace tfpp::detail
