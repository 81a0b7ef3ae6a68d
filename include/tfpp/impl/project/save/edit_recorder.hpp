// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/save/project_change.hpp>
#include <tfpp/impl/project/save/rename_advice.hpp>
#include <tfpp/impl/project/save/state_succession.hpp>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Records a digest of each block, and reports the blocks that have changed between two saves.
///
/// A save compares its version with what the folder holds today. Only the recorded digests can show
/// that someone has edited, added or deleted a file since the last save.
class EditRecorder {
 public:
  /// The arguments must outlive this object.
  /// @param moves The recorded moves after this save.
  EditRecorder(ProjectChange& change, const SavedFolder& saved,
               const std::vector<RecordedMove>& moves, bool has_moves)
      : change_(change), saved_(saved), history_(saved.history()), has_moves_(has_moves) {
    for (const RecordedMove& move : moves) moved_[move.root].insert(block_address_of(move.from));
  }

  /// Returns the next `History::blocks`.
  Recorded<ByRoot<BlockDigests>> run(const StateSuccession& succession) && {
    ByRoot<BlockDigests> unclaimed = history_.blocks;
    for (const std::string& root : change_.after().hand_written())
      if (!saved_.is_laid_over()) follow(root, root);
    for (const auto& [root, state] : change_.after().roots()) {
      const std::string& former = has_moves_ ? succession.former_path_of(root) : root;
      follow(root, former);
      unclaimed.erase(former);
    }
    for (const auto& [root, blocks] : unclaimed)
      if (!blocks.empty() && !out_.record.contains(root)) follow_missing_root(root, blocks);
    return std::move(out_);
  }

 private:
  [[nodiscard]] bool is_generated(const std::string& root) const {
    return change_.after().roots().contains(root);
  }

  /// @param former The path of `root` before this save.
  void follow(const std::string& root, const std::string& former) {
    const BlockDigests recorded = entry_of(history_.blocks, former);
    BlockDigests& next = out_.record[root] = recorded;
    if (!change_.after().files().load(root)) return;
    const RootDigests now = change_.after().digests_of(root);
    if (!saved_.is_laid_over()) warn_of_secrets(root, now);
    if (is_generated(root) && !has_moves_) return record_save_without_moves(root, now, next);
    next.clear();
    for (const auto& [block, parts] : now.blocks) {
      if (is_statement(block))
        moved_[root].insert(block_address_of(block.substr(block.find('.') + 1)));
      if (is_recorded(root, block)) next[block] = parts.combined();
      if (history_.follows_edits && !saved_.is_laid_over() && !recorded.contains(block))
        require_save(root, block);
    }
    // A change that this save makes is reported by comparing its versions.
    std::vector<RootDigests> compared;
    std::vector<MoveWarning> gone;
    for (const auto& [block, digest] : recorded) {
      // Whoever edits a hand-written file sees the effect in their own plan.
      if (saved_.is_laid_over() && !digest.digest.empty() && !saved_.has_foreign_files()) continue;
      if (now.has(block, digest) || is_accounted_for(root, block, now)) continue;
      if (compared.empty()) compared = earlier_digests(former);
      const auto has_it = [&, &name = block, &own = digest](const RootDigests& one) {
        return one.has(name, own);
      };
      if (std::ranges::none_of(compared, has_it)) report(root, block, digest, now, gone);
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

  /// A project that is laid over its folder answers only for the objects that it generates.
  bool is_recorded(const std::string& root, const std::string& block) {
    if (!saved_.is_laid_over()) return true;
    const std::optional<InstanceAddress> address = InstanceAddress::parse(block);
    return address && !is_statement(block) &&
           change_.after().generated_steps(root, *address) == address->steps.size();
  }

  static bool is_statement(const std::string& block) {
    return block.starts_with("moved.") || block.starts_with("removed.");
  }

  /// Pairs the blocks that are `gone` with new ones of their type. Only their names are known.
  static std::map<std::string, LikelyRename> renames_by_name(const std::vector<MoveWarning>& gone,
                                                             const BlockDigests& recorded,
                                                             const BlockDigests& now) {
    const auto traits_of = [](const std::string& block) {
      const std::string start = block.substr(0, block.rfind('.') + 1);
      Traits out{{start, 1}};
      for (std::size_t at = start.size(); (at = block.find('_', at + 1)) != std::string::npos;)
        out.emplace(start + block.substr(at), 1);
      return out;
    };
    std::vector<Traits> before;
    std::vector<Traits> after;
    std::vector<std::string> added;
    before.reserve(gone.size());
    for (const MoveWarning& object : gone) before.push_back(traits_of(object.address));
    for (const auto& [block, digest] : now)
      if (!recorded.contains(block)) after.push_back(traits_of(added.emplace_back(block)));
    std::map<std::string, LikelyRename> out;
    for (const auto& [from, to] : BestPairs(before, after).run())
      out[gone[from].address] = {gone[from].address, added[to]};
    return out;
  }

  /// Adds the new blocks, and marks the changed ones for the next save with moves to report. A
  /// state may keep this version even if a later save undoes it.
  void record_save_without_moves(const std::string& root, const RootDigests& now,
                                 BlockDigests& blocks) {
    if (saved_.is_laid_over() && !change_.changes_files()) return;
    for (const auto& [block, parts] : now.blocks)
      if (is_recorded(root, block)) blocks.try_emplace(block, parts.combined());
    for (auto& [block, entry] : blocks) {
      const bool is_followed = now.blocks.contains(block) || saved_.is_laid_over();
      if (is_followed && !now.has(block, entry) && missing_file(root, entry).empty())
        entry.digest.clear();
    }
  }

  /// Returns `module.db` for `module.db.aws_db_instance.main`, and nothing for a `moved` block.
  static std::string outermost(const std::string& block) {
    const std::optional<InstanceAddress> address = InstanceAddress::parse(block);
    return address ? address->steps.front().name : std::string();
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

  /// Makes `is_current` fail. Whoever works in a hand-written root need not save after deleting a
  /// block, or after adding one whose instances nothing else can change.
  void require_save(const std::string& root, const std::string& block) {
    const std::string name = outermost(block);
    const BlockView own =
        name.empty() ? BlockView() : change_.after().files().load(root).partial().find(name);
    if (is_generated(root) || (own && own.row() == grammar::module_block) ||
        own.get("count").exists() || own.get("for_each").exists() ||
        own.get(replacement_trigger).exists())
      out_.findings.unrecorded.insert(joined({block, " in ", root}));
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
         " was added, changed or deleted outside a save with moves or while the root had errors; "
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
      require_save(root, block);
    }
    if (is_generated(root) && !is_statement(block) && !now.blocks.contains(block))
      gone.push_back({block, saved_.has_foreign_files()
                                 ? joined({"another branch has deleted it or renamed it, or "
                                           "someone has edited the generated files",
                                           accept_again})
                                 : "it was deleted outside a save with moves"});
    if (is_generated(root)) return out_.findings.moves[root].unknown.push_back({block, reason});
    out_.findings.warnings.push_back(
        joined({"the hand-written root ", root, " may lose ", block, ": ", reason}));
  }

  void warn_of_secrets(const std::string& root, const RootDigests& now) {
    if (now.unrecordable.empty()) return;
    out_.findings.warnings.push_back(
        joined({"no save can tell what an edit by hand does to ",
                listed(std::vector(now.unrecordable.begin(), now.unrecordable.end())),
                " in the root ", root,
                ", because sensitive values are not recorded; read the plan after such an edit, "
                "or let values that are not sensitive decide the instances"}));
  }

  /// Reports a recorded root that is gone without this save's doing, or keeps its record for later.
  void follow_missing_root(const std::string& root, const BlockDigests& blocks) {
    const bool was_hand_written = history_.hand_written.contains(root);
    if (was_hand_written && saved_.is_laid_over()) return;
    if (was_hand_written ? change_.damaged().contains(root) : !has_moves_) {
      out_.record[root] = blocks;
    } else if (was_hand_written && !saved_.has_generated_in(root)) {
      out_.findings.warnings.push_back(
          joined({"the hand-written root ", root,
                  " is gone, so its state may be left behind; destroy its objects with the "
                  "previous version, or move them"}));
    } else if (!was_hand_written && !change_.before().roots().contains(root)) {
      out_.findings.unrecorded.insert("the end of the root " + root);
      out_.findings.moves[root].unknown.push_back(
          {"the root " + root,
           "it was renamed or removed outside a save with moves; read the plan of its state"});
    }
  }

  ProjectChange& change_;
  const SavedFolder& saved_;
  const History& history_;
  bool has_moves_;
  /// The blocks at which a `moved` or `removed` block starts. A merge brings those of another
  /// branch.
  ByRoot<std::set<std::string>> moved_{};
  Recorded<ByRoot<BlockDigests>> out_{};
};

}  // namespace tfpp::detail
