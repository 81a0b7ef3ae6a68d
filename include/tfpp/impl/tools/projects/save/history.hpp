// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/moves/suggestions.hpp>
#include <tfpp/impl/base/fingerprint.hpp>
#include <tfpp/impl/language/syntax/address/instance_address.hpp>
#include <tfpp/impl/tools/moves/containers.hpp>
#include <tfpp/impl/tools/projects/save/recorded_blocks.hpp>

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

/// What saves remember from one to the next.
namespace tfpp::detail {

/// A `moved` block that an earlier save added.
struct RecordedMove : SuggestedMove {
  /// The root, or the module, whose `moved.tf.json` has the block.
  std::string root{};
  unsigned version = 0;
  /// Whether only `moved.tf.json` has the move, and not yet the manifest.
  bool is_merged = false;

  [[nodiscard]] std::string key() const { return joined({root, "\n", from, "\n", to}); }
};

/// An instance of a block in some deployment.
struct InstanceDigest {
  InstanceAddress place{};
  /// Its trigger, what decides its open keys, and the variable file that gives it.
  std::string context{};

  /// Returns its entry in `BlockDigest::instances`, if it had this address.
  [[nodiscard]] std::string at(const std::string& address) const {
    return fingerprint(address + context).substr(0, BlockDigest::instance_size);
  }
};

/// The parts from which a `BlockDigest` is made.
struct DigestParts {
  /// The digest while every variable may have any value.
  std::string open{};
  /// What each variable file adds to that.
  std::map<std::string, std::string> by_file{};
  std::vector<InstanceDigest> instances{};

  [[nodiscard]] BlockDigest combined() const {
    BlockDigest out{open};
    for (const auto& [file, effect] : by_file) {
      out.digest = fingerprint(joined({out.digest, file, effect}));
      out.files.push_back(file);
    }
    std::string all;
    for (const InstanceDigest& one : instances) (all += ' ') += one.at(one.place.text());
    if (instances.size() != 1 || !out.digest.starts_with(all.substr(1))) out.digest += all;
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
  /// The addresses of the hand-written resources and module calls. A repeated one ends with `[*]`.
  ByRoot<std::set<std::string>> hand_written_blocks{};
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
    hand_written_blocks.erase(root);
  }
};

}  // namespace tfpp::detail
