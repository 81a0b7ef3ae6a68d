// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/refactor/suggestions.hpp>
#include <tfpp/impl/base/fingerprint.hpp>
#include <tfpp/impl/project/save/recorded_blocks.hpp>

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// What saves remember from one to the next.
namespace tfpp::detail {

/// A `moved` block that an earlier save added.
struct RecordedMove : SuggestedMove {
  std::string root{};
  unsigned version = 0;
  /// Whether only `moved.tf.json` has the move, and not yet the manifest.
  bool is_merged = false;

  [[nodiscard]] std::string key() const { return joined({root, "\n", from, "\n", to}); }
};

/// The parts from which a `BlockDigest` is made.
struct DigestParts {
  /// The digest while every variable may have any value.
  std::string open{};
  /// What each variable file adds to that.
  std::map<std::string, std::string> by_file{};

  [[nodiscard]] BlockDigest combined() const {
    BlockDigest out{open};
    for (const auto& [file, effect] : by_file) {
      out.digest = fingerprint(joined({out.digest, file, effect}));
      out.files.push_back(file);
    }
    return out;
  }
};

/// The digests of a `StatePlace`. They are the same in every checkout.
struct StateDigest {
  /// The file for `-backend-config` that selects the state, or nothing.
  std::string file{};
  /// Whether that file is in no root. Its path then starts at the project's folder.
  bool is_outside = false;
  std::string location{};
  std::string workspaces{};

  friend auto operator<=>(const StateDigest&, const StateDigest&) = default;
};
using StateDigests = std::set<StateDigest>;

/// By address: the version that deleted an object, which older states still have.
using Deletions = std::map<std::string, unsigned>;

/// Returns the entry of a root, or an empty one.
template <class T>
T entry_of(const ByRoot<T>& entries, const std::string& root) {
  const auto found = entries.find(root);
  return found == entries.end() ? T() : found->second;
}

/// What a manifest remembers besides the files.
struct History {
  std::vector<RecordedMove> moves{};
  /// The objects that an earlier release let go although they seemed renamed, each with the move
  /// that it lacks.
  std::vector<RecordedMove> missing_moves{};
  ByRoot<Deletions> deleted{};
  /// Whether `blocks` and `states` are recorded. Earlier releases did that only on request.
  bool follows_edits = false;
  /// The digests of all roots, generated or hand-written.
  RecordedBlocks blocks{};
  /// The states of the generated roots at the last save.
  ByRoot<StateDigests> states{};
  /// The states of the hand-written roots. One that is gone stays until a generated root takes
  /// over.
  ByRoot<StateDigests> hand_written{};
  /// The folders that are no roots any more, but still have variable files. No other root uses
  /// these.
  std::set<std::string> former_roots{};
  /// The fingerprints of the hand-written files that `tfpp init` has converted. The program may
  /// replace each as if a save had written it.
  std::map<std::string, std::string> originals{};
  /// Whether the digests were read from a manifest of version 1.
  bool is_migrated = false;

  void forget(const std::string& root) {
    for (std::vector<RecordedMove>* list : {&moves, &missing_moves})
      std::erase_if(*list, [&](const RecordedMove& move) { return move.root == root; });
    deleted.erase(root);
    ByRoot<SharedDigests> others = blocks.all();
    others.erase(root);
    blocks = RecordedBlocks(std::move(others));
    states.erase(root);
    hand_written.erase(root);
  }
};

/// Stands for the state of a root in `ProjectOptions::accepted_losses`.
inline constexpr std::string_view state_address = "state";

/// What a save may cost, and so asks about.
struct Loss {
  /// That of an object, or `state_address`. It is empty for a whole root.
  std::string address{};
  std::string reason{};
  /// Continues `reason`, with the advice that all objects of a renamed scope share.
  std::string scope_advice{};
  /// If the advice proposes a move: the only address that accepts the loss.
  std::string exact_address{};
  /// Whether the object exists with the values that the files give, and is lost.
  bool is_certain = false;

  [[nodiscard]] MoveWarning warning() const { return {address, reason + scope_advice}; }
};

/// A move that a save records only if the user accepts it.
struct ProposedMove : SuggestedMove {
  /// The exact addresses of the objects that it takes.
  std::vector<std::string> objects{};
  /// The names of their arguments that change too.
  std::set<std::string> changes{};
  /// Says how to write the move in the program.
  std::string advice{};
};

/// What a step of a save has to say.
struct SaveFindings {
  ByRoot<MoveSuggestions> moves{};
  std::vector<std::string> warnings{};
  /// The changes by hand that keep the folder from being current until a save records them.
  std::set<std::string> unrecorded{};
  /// What needs an answer, whether or not the options give one.
  ByRoot<std::vector<Loss>> losses{};
  ByRoot<std::vector<ProposedMove>> proposals{};

  /// @param later Has only `unknown` objects among its `moves`, and no `proposals`.
  void add(SaveFindings later) {
    for (const auto& [root, found] : later.moves)
      for (const MoveWarning& object : found.unknown) moves[root].unknown.push_back(object);
    warnings.insert(warnings.end(), later.warnings.begin(), later.warnings.end());
    for (const auto& [root, objects] : later.losses)
      losses[root].insert(losses[root].end(), objects.begin(), objects.end());
    unrecorded.merge(later.unrecorded);
  }
};

/// The result of a step of a save: its part of the next `History`, and its findings.
template <class T>
struct Recorded {
  T record{};
  SaveFindings findings{};
};

}  // namespace tfpp::detail
