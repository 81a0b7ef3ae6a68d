// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/refactor/suggestions.hpp>
#include <tfpp/impl/base/fingerprint.hpp>

#include <map>
#include <set>
#include <string>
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

/// The digest of a block. It changes with the block's addresses, and with all that decides them.
struct BlockDigest {
  /// Empty if a save without moves has changed the block.
  std::string digest{};
  /// The variable files that have entered the digest, as `-var-file` would name them.
  std::vector<std::string> files{};
};
/// By the block's address without keys, such as `module.db.aws_db_instance.main`.
using BlockDigests = std::map<std::string, BlockDigest>;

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

/// By the path of a root in its project.
template <class T>
using ByRoot = std::map<std::string, T>;

/// Returns the entry of a root, or an empty one.
template <class T>
T entry_of(const ByRoot<T>& entries, const std::string& root) {
  const auto found = entries.find(root);
  return found == entries.end() ? T() : found->second;
}

/// What a manifest remembers besides the files.
struct History {
  std::vector<RecordedMove> moves{};
  /// The objects that seem to have been renamed without a move, each with the move that it lacks.
  std::vector<RecordedMove> missing_moves{};
  ByRoot<Deletions> deleted{};
  /// Whether any save had moves. Only then are `blocks` and `states` recorded.
  bool follows_edits = false;
  /// The digests of all roots, generated or hand-written.
  ByRoot<BlockDigests> blocks{};
  /// The states of the generated roots at the last save with moves, and at each save since.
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
    blocks.erase(root);
    states.erase(root);
    hand_written.erase(root);
  }
};

/// An object that `refuse_losses` protects.
struct Loss {
  std::string address{};
  std::string reason{};
  /// Continues `reason`, with the advice that all objects of a renamed scope share.
  std::string scope_advice{};

  [[nodiscard]] MoveWarning warning() const { return {address, reason + scope_advice}; }
};

/// What a step of a save has to say.
struct SaveFindings {
  ByRoot<MoveSuggestions> moves{};
  std::vector<std::string> warnings{};
  /// The changes by hand that keep the folder from being current until a save records them.
  std::set<std::string> unrecorded{};
  /// The objects that `refuse_losses` protects, whether or not the program accepts their loss.
  ByRoot<std::vector<Loss>> losses{};

  /// @param later Has only `unknown` objects among its `moves`.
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
