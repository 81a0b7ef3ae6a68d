// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/save/address_fates.hpp>
#include <tfpp/impl/project/save/project_change.hpp>
#include <tfpp/impl/project/save/rename_advice.hpp>
#include <tfpp/impl/project/save/state_succession.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Records a digest of each block, and reports the blocks that have changed between two saves.
///
/// A save compares its version with what the folder holds today. Only the recorded digests can show
/// that a merge or an edit has changed a generated file since the last save.
class EditRecorder {
 public:
  /// The arguments must outlive this object.
  /// @param moves The recorded moves after this save.
  EditRecorder(ProjectChange& change, const SavedFolder& saved,
               const std::vector<RecordedMove>& moves)
      : change_(change), saved_(saved), history_(saved.history()) {
    for (const RecordedMove& move : moves) moved_[move.root].insert(block_address_of(move.from));
  }

  /// Returns the next `History::blocks`.
  Recorded<RecordedBlocks> run(const StateSuccession& succession) && {
    if (keeps_digests()) return {history_.blocks};
    ByRoot<SharedDigests> unclaimed = history_.blocks.all();
    for (const auto& [root, state] : change_.after().roots()) {
      const std::string& former = succession.former_path_of(root);
      follow(root, former);
      unclaimed.erase(former);
    }
    for (const auto& [root, blocks] : unclaimed)
      if (!blocks->empty() && !out_.record.contains(root)) follow_missing_root(root);
    return {RecordedBlocks(std::move(out_.record)), std::move(out_.findings)};
  }

 private:
  /// Returns whether the same roots have the same digests for all blocks that are compared.
  bool keeps_digests() {
    const auto keeps = [&](const auto& entry) {
      const std::string& root = entry.first;
      const std::set<std::string>* const compared = change_.compared_in(root);
      return compared != nullptr &&
             (compared->empty() ||
              recordable(change_.before(), root, change_.before().digests_of(root)) ==
                  recordable(change_.after(), root, change_.after().digests_of(root)));
    };
    return history_.states.size() == change_.after().roots().size() &&
           std::ranges::all_of(change_.after().roots(), keeps);
  }

  /// A project answers only for the objects that it generates.
  static BlockDigests recordable(ProjectVersion& version, const std::string& root,
                                 const RootDigests& all) {
    BlockDigests out;
    for (const auto& [block, parts] : all.blocks) {
      const std::optional<InstanceAddress> address = InstanceAddress::parse(block);
      if (address && !is_statement(block) &&
          version.generated_steps(root, *address) == address->steps.size())
        out.emplace_hint(out.end(), block, parts.combined());
    }
    return out;
  }

  /// @param former The path of `root` before this save.
  void follow(const std::string& root, const std::string& former) {
    SharedDigests recorded = entry_of(history_.blocks.all(), former);
    if (recorded == nullptr) recorded = std::make_shared<BlockDigests>();
    out_.record[root] = recorded;
    if (const LoadedDirectory& module = change_.after().files().load(root); !module) {
      if (change_.may_change(root)) out_.record[root] = with_doubts(*recorded, module.partial());
      return;
    }
    const RootDigests now = change_.after().digests_of(root);
    BlockDigests next = recordable(change_.after(), root, now);
    for (const auto& [block, parts] : now.blocks) {
      if (is_statement(block))
        moved_[root].insert(block_address_of(block.substr(block.find('.') + 1)));
    }
    if (const std::set<std::string>* const compared = change_.compared_in(root)) {
      out_.record[root] = updated(recorded, *compared, std::move(next));
      return;
    }
    report_edits(root, former, *recorded, now, next);
    out_.record[root] = std::make_shared<BlockDigests>(std::move(next));
  }

  /// Marks the blocks that a version with errors lacks, so that the next save looks for them.
  static SharedDigests with_doubts(BlockDigests blocks, const Document& module) {
    for (auto& [block, own] : blocks) {
      const std::optional<InstanceAddress> address = InstanceAddress::parse(block);
      if (address && !module.find(address->steps.front().name)) own.digest.clear();
    }
    return std::make_shared<BlockDigests>(std::move(blocks));
  }

  /// Returns `recorded` with `fresh` in place of the digests of the `compared` blocks.
  static SharedDigests updated(const SharedDigests& recorded, const std::set<std::string>& compared,
                               BlockDigests fresh) {
    BlockDigests stale;
    for (const std::string& block : compared) {
      if (const auto own = recorded->find(block); own != recorded->end()) stale.insert(*own);
      stale.insert(recorded->lower_bound(block + '.'), recorded->lower_bound(block + '/'));
    }
    if (stale == fresh) return recorded;
    BlockDigests all = *recorded;
    for (const auto& [block, digest] : stale) all.erase(block);
    all.merge(fresh);
    return std::make_shared<BlockDigests>(std::move(all));
  }

  void report_edits(const std::string& root, const std::string& former,
                    const BlockDigests& recorded, const RootDigests& now,
                    const BlockDigests& next) {
    // A change that this save makes is reported by comparing its versions.
    std::vector<RootDigests> compared;
    std::vector<MoveWarning> gone;
    const bool lacks_earlier = !change_.before().files().load(former);
    for (const auto& [block, digest] : recorded) {
      // Whoever edits a hand-written file sees the effect in their own plan.
      if (!digest.digest.empty() && !saved_.has_foreign_files() && !lacks_earlier) continue;
      if (now.has(block, digest) || is_accounted_for(root, block, now)) continue;
      if (compared.empty()) compared = earlier_digests(former);
      const auto has_it = [&, &name = block, &own = digest](const RootDigests& one) {
        return one.has(name, own);
      };
      if (std::ranges::any_of(compared, has_it)) continue;
      report(root, block, digest, now, gone);
      if (lacks_earlier && now.blocks.contains(block))
        out_.findings.losses[root].push_back(
            {block, "what decides its instances has changed, and the earlier version has errors"});
    }
    if (gone.empty()) return;
    const RenameAdvice renames(renames_by_name(gone, recorded, next));
    for (const MoveWarning& object : gone)
      out_.findings.losses[root].push_back(renames.loss_of(object));
  }

  std::vector<RootDigests> earlier_digests(const std::string& root) {
    std::vector<RootDigests> out{change_.before().digests_of(root)};
    for (ProjectVersion& side : change_.sides()) out.push_back(side.digests_of(root));
    return out;
  }

  static bool is_statement(const std::string& block) {
    return block.starts_with("moved.") || block.starts_with("removed.");
  }

  /// Pairs the blocks that are `gone` with new ones of their type. Only their names are known.
  static std::map<std::string, LikelyRename> renames_by_name(const std::vector<MoveWarning>& gone,
                                                             const BlockDigests& recorded,
                                                             const BlockDigests& now) {
    std::vector<std::string> blocks;
    std::vector<RenameCandidate> all;
    const auto add = [&](const std::string& block, bool is_added) {
      const std::size_t name = block.rfind('.') + 1;
      blocks.push_back(block);
      all.push_back({is_added, block.substr(0, name), block.substr(name)});
    };
    for (const MoveWarning& object : gone) add(object.address, /*is_added=*/false);
    for (const auto& [block, digest] : now)
      if (!recorded.contains(block)) add(block, /*is_added=*/true);
    std::map<std::string, LikelyRename> out;
    for (const auto& [from, to] : clear_renames(std::move(all), [](std::size_t, WordHashes&) {}))
      out[blocks[from]] = {blocks[from], blocks[to]};
    return out;
  }

  /// Returns whether a block is gone, and a `moved` or `removed` block says what becomes of it.
  bool is_accounted_for(const std::string& root, const std::string& block, const RootDigests& now) {
    const std::set<std::string>& starts = moved_[root];
    return !now.blocks.contains(block) && (starts.contains(block) || has_module_of(starts, block));
  }

  static bool has_module_of(const std::set<std::string>& modules, const std::string& block) {
    for (std::size_t end = 0; (end = block.find('.', end + 1)) != std::string::npos;)
      if (modules.contains(block.substr(0, end))) return true;
    return false;
  }

  /// Returns a variable file of a digest that this checkout lacks, or nothing.
  [[nodiscard]] std::string missing_file(const std::string& root,
                                         const BlockDigest& recorded) const {
    for (const std::string& file : recorded.files)
      if (!saved_.has(path_from_root(".", path_in(root, file)))) return file;
    return {};
  }

  void report(const std::string& root, const std::string& block, const BlockDigest& recorded,
              const RootDigests& now, std::vector<MoveWarning>& gone) {
    const std::optional<InstanceAddress> address = InstanceAddress::parse(block);
    std::string reason = joined(
        {address && address->is_module()
             ? "any input of a remote module may decide its instances, and the call, or a value "
               "that it passes,"
             : "the block, or a file or another root's output that it depends on,",
         " was added, changed or deleted outside a save that compared it; "
         "read the plan, and add a moved block only if it has moved"});
    if (const std::string file = missing_file(root, recorded); !file.empty()) {
      reason = joined(
          {"it depends on ", file, ", which is missing here; if it was removed, read the plan"});
    } else if (history_.is_migrated &&
               (now.differs_from_version_1 || now.with_secrets.contains(block))) {
      reason =
          "it was edited by hand, or release 0.4 only recorded it in another way; read the plan "
          "once";
    } else {
      out_.findings.unrecorded.insert(joined({block, " in ", root}));
    }
    if (!is_statement(block) && !now.blocks.contains(block))
      gone.push_back({block, saved_.has_foreign_files()
                                 ? joined({"another branch has deleted it or renamed it, or "
                                           "someone has edited the generated files",
                                           accept_again})
                                 : "its address is no longer declared"});
    out_.findings.moves[root].unknown.push_back({block, reason});
  }

  /// Reports a recorded root that is gone without this save's doing.
  void follow_missing_root(const std::string& root) {
    if (history_.hand_written.contains(root) || change_.before().roots().contains(root)) return;
    out_.findings.unrecorded.insert("the end of the root " + root);
    out_.findings.moves[root].unknown.push_back(
        {"the root " + root,
         "it was renamed or removed outside a save that compared it; read the plan of its state"});
  }

  ProjectChange& change_;
  const SavedFolder& saved_;
  const History& history_;
  /// The blocks at which a `moved` or `removed` block starts. A merge brings those of another
  /// branch.
  ByRoot<std::set<std::string>> moved_{};
  Recorded<ByRoot<SharedDigests>> out_{};
};

}  // namespace tfpp::detail
