// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/projects/save/merged_instances.hpp>
#include <tfpp/impl/tools/projects/save/project_change.hpp>
#include <tfpp/impl/tools/projects/save/rename_advice.hpp>
#include <tfpp/impl/tools/projects/save/state_succession.hpp>

#include <algorithm>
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
               const std::vector<RecordedMove>& moves, SaveFindings& findings)
      : change_(change), saved_(saved), history_(saved.history()), findings_(findings) {
    for (const RecordedMove& move : moves) moves_[move.root].push_back(move);
  }

  /// Returns the next `History::blocks`.
  RecordedBlocks run(const StateSuccession& succession) && {
    if (keeps_digests()) return history_.blocks;
    ByRoot<SharedDigests> unclaimed = history_.blocks.all();
    for (const auto& [root, state] : change_.after().roots()) {
      const std::string& former = succession.former_path_of(root);
      follow(root, former);
      unclaimed.erase(former);
    }
    for (const auto& [root, blocks] : unclaimed)
      if (!blocks->empty() && !record_.contains(root)) follow_missing_root(root);
    return RecordedBlocks(std::move(record_));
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
      if (address && version.generated_steps(root, *address) == address->steps.size())
        out.emplace_hint(out.end(), block, parts.combined());
    }
    return out;
  }

  /// @param former The path of `root` before this save.
  void follow(const std::string& root, const std::string& former) {
    SharedDigests recorded = entry_of(history_.blocks.all(), former);
    if (recorded == nullptr) recorded = std::make_shared<BlockDigests>();
    record_[root] = recorded;
    if (const LoadedDirectory& module = change_.after().files().load(root); !module) {
      if (change_.may_change(root)) record_[root] = with_doubts(*recorded, module.partial());
      return;
    }
    const RootDigests now = change_.after().digests_of(root);
    BlockDigests next = recordable(change_.after(), root, now);
    if (const std::set<std::string>* const compared = change_.compared_in(root)) {
      record_[root] = updated(recorded, *compared, std::move(next));
      return;
    }
    report_edits(root, former, with_merged(root, former, *recorded), now, next);
    record_[root] = std::make_shared<BlockDigests>(std::move(next));
  }

  /// Returns the digests of both branches after a conflict, and otherwise `recorded`.
  [[nodiscard]] BlockDigests with_merged(const std::string& root, const std::string& former,
                                         const BlockDigests& recorded) const {
    if (!saved_.merge()) return recorded;
    BlockDigests out = entry_of(saved_.merge()->blocks, root);
    out.merge(entry_of(saved_.merge()->blocks, former));
    for (auto& [block, digest] : out) digest.files = entry_of(recorded, block).files;
    return out;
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
    if (recorded.empty() && !saved_.has_foreign_files()) return;
    // Whoever edits a hand-written file sees the effect in their own plan.
    const bool is_foreign = saved_.is_merged_or_edited() || !change_.before().files().load(former);
    // A manifest without checksums may have been merged too. No edit by hand removes a generated
    // block.
    const bool may_be_merged = saved_.committed().checksums.empty() && change_.changes_files();
    if (!is_foreign && !may_be_merged && !history_.blocks.has_empty_digest()) return;
    // A change that this save makes is reported by comparing its versions.
    const RootDigests earlier = change_.before().digests_of(former);
    MergedInstances instances(now, statements_of(moves_[root]));
    instances.add(earlier);
    std::set<std::string> listed;
    for (const Loss& loss : findings_.losses[root]) listed.insert(loss.address);
    for (ProjectVersion& side : change_.sides()) instances.add(side.digests_of(former), &listed);
    std::vector<Loss> losses;
    std::vector<std::string> gone;
    for (const auto& [block, digest] : recorded) {
      const bool is_gone = !now.blocks.contains(block);
      if (!is_foreign && !digest.digest.empty() && !(may_be_merged && is_gone)) continue;
      // Earlier releases recorded their `moved` and `removed` blocks too.
      if (block.starts_with("moved.") || block.starts_with("removed.") || now.has(block, digest) ||
          earlier.has(block, digest))
        continue;
      const bool is_kept = instances.keeps(block, digest);
      if (!is_kept || (!is_gone && is_call(block)))
        losses.push_back(loss_of(root, block, digest, now, is_kept));
      if (!is_kept && is_gone) gone.push_back(block);
    }
    std::vector<std::string> added;
    for (const auto& [block, digest] : next)
      if (!gone.empty() && !recorded.contains(block)) added.push_back(block);
    const RenameAdvice renames(renames_by_name(gone, added));
    for (const Loss& loss : losses) findings_.losses[root].push_back(renames.advised(loss));
    // Without the record of the other branch, its instances can only be guessed.
    if (!saved_.has_foreign_files() || saved_.merge()) return;
    for (const std::string& block : instances.grown_after_moves(earlier, recorded))
      findings_.losses[root].push_back(
          {block,
           "a merged branch has added instances, which its state may have under the keys from "
           "before the recorded moves; read the plan of that state"});
  }

  static bool is_call(const std::string& block) {
    const std::optional<InstanceAddress> address = InstanceAddress::parse(block);
    return address && address->is_module();
  }

  /// Returns a variable file of a digest that this checkout lacks, or nothing.
  [[nodiscard]] std::string missing_file(const std::string& root,
                                         const BlockDigest& recorded) const {
    for (const std::string& file : recorded.files)
      if (!saved_.has(path_from_root(".", path_in(root, file)))) return file;
    return {};
  }

  /// @param is_kept Whether only the version or an input of a remote module has changed.
  Loss loss_of(const std::string& root, const std::string& block, const BlockDigest& recorded,
               const RootDigests& now, bool is_kept) {
    const bool is_gone = !now.blocks.contains(block);
    if (const std::string file = missing_file(root, recorded); !is_gone && !file.empty())
      return Loss::note(block,
                        joined({"it depends on ", file,
                                ", which is missing here; if it was removed, read the plan"}));
    if (!is_gone && history_.is_migrated &&
        (now.differs_from_version_1 || now.with_secrets.contains(block)))
      return Loss::note(block,
                        "it was edited by hand, or release 0.4 only recorded it in another way; "
                        "read the plan once");
    findings_.unrecorded.insert(joined({block, " in ", root}));
    if (is_gone && saved_.is_merged_or_edited())
      return {block,
              "a merged branch has it, but its address is no longer declared, or someone has "
              "edited the generated files"};
    if (is_gone) return {block, "its address is no longer declared"};
    // A manifest of an earlier release has only one digest for the whole call.
    if (is_kept || (is_call(block) && !recorded.digest.contains(' ')))
      return Loss::note(
          block,
          "any input of a remote module may decide its instances, and the call, or a value that it "
          "passes, was changed outside a save that compared it; read the plan");
    return {block,
            "the block, or a file or another root's output that it depends on, was changed outside "
            "a save that compared it, and an instance may be gone; read the plan"};
  }

  /// Reports a recorded root that is gone without this save's doing.
  void follow_missing_root(const std::string& root) {
    if (history_.hand_written.contains(root) || change_.before().roots().contains(root)) return;
    findings_.unrecorded.insert("the end of the root " + root);
    findings_.losses[root].push_back(
        {{},
         "it was renamed or removed outside a save that compared it; read the plan of its state"});
  }

  ProjectChange& change_;
  const SavedFolder& saved_;
  const History& history_;
  SaveFindings& findings_;
  ByRoot<std::vector<RecordedMove>> moves_{};
  ByRoot<SharedDigests> record_{};
};

}  // namespace tfpp::detail
