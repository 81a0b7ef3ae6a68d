// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/projects/save/address_fates.hpp>
#include <tfpp/impl/tools/projects/save/project_change.hpp>
#include <tfpp/impl/tools/projects/save/rename_advice.hpp>
#include <tfpp/impl/tools/projects/save/standing_answers.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <ranges>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Notices a hand-written block that joins the program under a new name, or in another root. Both
/// versions of a save have today's hand-written files, so only the manifest remembers the old
/// address.
class JoinedBlocks {
 public:
  /// The arguments must outlive this object.
  JoinedBlocks(ProjectChange& change, const SavedFolder& saved, const ProjectOptions& options,
               History& history, SaveFindings& findings)
      : change_(change), saved_(saved), options_(options), history_(history), findings_(findings) {}

  /// Updates `History::hand_written_blocks` for a root, and asks about the blocks that are gone.
  void follow(const std::string& root) {
    if (!change_.after().files().load(root)) return;
    is_incomplete_ = false;
    const Blocks by_hand = blocks_of(change_.after(), root, /*is_generated=*/false);
    if (is_incomplete_ && !by_hand.empty())
      findings_.losses[root].push_back(
          {{},
           joined({"it makes more than ", std::to_string(most_calls),
                   " module calls, so a hand-written block may be gone unnoticed"})});
    std::set<std::string> recorded = std::exchange(history_.hand_written_blocks[root], {});
    for (const auto& [address, entry] : by_hand) history_.hand_written_blocks[root].insert(entry);
    if (by_hand.empty()) history_.hand_written_blocks.erase(root);
    Blocks gone;
    for (const std::string& entry : recorded)
      if (!by_hand.contains(exact_entry_for(entry))) gone.emplace(exact_entry_for(entry), entry);
    if (gone.empty()) return;

    Blocks added = added_to(root);
    // The comparison of the two versions covers what the earlier one has.
    for (const bool is_generated : {false, true})
      for (const auto& [address, entry] : blocks_of(change_.before(), root, is_generated))
        gone.erase(address);
    std::erase_if(added, [&](const auto& block) { return gone.erase(block.first) != 0; });
    const AddressTree named = named_in(root);
    for (Blocks* blocks : {&gone, &added})
      std::erase_if(*blocks,
                    [&](const auto& block) { return named.has_around(parsed(block.first)); });
    ask_about(root, gone, added);
  }

 private:
  /// By the address without keys: the entry of the manifest, which ends with `[*]` for a repeated
  /// block.
  using Blocks = std::map<std::string, std::string>;

  static constexpr std::size_t most_calls = 100'000;

  static InstanceAddress parsed(const std::string& block) {
    return InstanceAddress::parse(block).value_or(InstanceAddress{{{block}}});
  }

  /// Returns the hand-written, or else the generated, resources and module calls, at any depth.
  Blocks blocks_of(ProjectVersion& version, const std::string& folder, bool is_generated,
                   const std::string& start = {}) {
    Blocks out;
    if (start.empty()) calls_left_ = most_calls;
    if (calls_left_ == 0) is_incomplete_ = true;
    // Modules may call each other in a cycle.
    if (calls_left_ == 0 || !open_.insert(folder).second) return out;
    --calls_left_;
    const auto add = [&](const BlockView& block) {
      const std::string address = start + block.address();
      out.emplace(address,
                  joined({address, InstanceList::source_in(block).exists() ? unknown_key : ""}));
    };
    for (const LoadedFile& file : version.files().load(folder).files()) {
      const std::string path = path_in(folder, file.path.substr(file.path.rfind('/') + 1));
      const bool counts = !file.is_override && is_generated == saved_.is_generated(path);
      if (counts) std::ranges::for_each(file.document.resources(), add);
      for (const BlockView& call : file.document.modules()) {
        if (counts) add(call);
        if (const std::string_view source = text_in(call.argument("source"));
            is_local_source(source))
          out.merge(blocks_of(version, called_folder(folder, source), is_generated,
                              joined({start, call.address(), "."})));
      }
    }
    open_.erase(folder);
    return out;
  }

  Blocks added_to(const std::string& root) {
    Blocks out = blocks_of(change_.after(), root, /*is_generated=*/true);
    for (const auto& [address, entry] : blocks_of(change_.before(), root, /*is_generated=*/true))
      out.erase(address);
    return out;
  }

  /// Returns the blocks that a `moved` or `removed` block names.
  AddressTree named_in(const std::string& root) {
    const Inventory after(change_.after().root(root));
    std::vector<RecordedMove> moves = history_.moves;
    std::erase_if(moves, [&](const RecordedMove& move) { return move.root != root; });
    AddressTree out = after.declarations().removed;
    for (const InstanceAddress& kept : after.declarations().forgets) out.add(kept);
    for (const MoveStatement& move : all_statements(after, moves))
      for (const InstanceAddress* end : {&move.from, &move.to}) out.add(with_any_keys(*end));
    return out;
  }

  void ask_about(const std::string& root, const Blocks& gone, const Blocks& added) {
    std::set<std::string> types;
    for (const auto& [address, entry] : added) types.insert(type_of(parsed(address).steps.back()));
    Blocks elsewhere;
    for (const auto& [other, state] : change_.after().roots()) elsewhere.merge(added_to(other));
    const std::map<std::string, LikelyRename> renames =
        renames_by_name(keys_of(gone), keys_of(added));
    const RenameAdvice advice(renames);
    AcceptedList accepted(options_.accepted_losses);
    for (const auto& [block, entry] : gone) {
      const InstanceAddress address = parsed(block);
      // The blocks in a module go with its call.
      if ((!types.contains(type_of(address.steps.back())) && !elsewhere.contains(block)) ||
          gone.contains(prefix_of(address, address.steps.size() - 1).text()))
        continue;
      const std::string to = renames.contains(block) ? renames.at(block).to : "";
      // The keys of a repeated block are not known, and neither is the source of a call.
      if (to.empty() || entry != block || added.at(to) != to || block.starts_with("module.") ||
          !change_.after().roots().contains(root) || accepted.exact_in(root).contains(block)) {
        findings_.losses[root].push_back(advice.advised(
            {block,
             "it was written by hand and is gone, and the program gains a block of its type"}));
        continue;
      }
      const SuggestedMove move{block, to, "same type as a hand-written block"};
      history_.moves.push_back({move, root, version_of_new_moves(options_)});
      findings_.moves[root].moves.push_back(move);
      findings_.proposals[root].push_back({move, {block}, {}, advice_to_move(block, to)});
    }
  }

  static std::vector<std::string> keys_of(const Blocks& blocks) {
    const auto keys = std::views::keys(blocks);
    return {keys.begin(), keys.end()};
  }

  ProjectChange& change_;
  const SavedFolder& saved_;
  const ProjectOptions& options_;
  History& history_;
  SaveFindings& findings_;
  /// The folders that `blocks_of` is in.
  std::set<std::string> open_{};
  std::size_t calls_left_ = 0;
  bool is_incomplete_ = false;
};

}  // namespace tfpp::detail
