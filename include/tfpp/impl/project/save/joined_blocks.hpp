// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/save/address_fates.hpp>
#include <tfpp/impl/project/save/answers.hpp>
#include <tfpp/impl/project/save/project_change.hpp>
#include <tfpp/impl/project/save/rename_advice.hpp>

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Notices a hand-written block that joins the program under a new name. Both versions of a save
/// have today's hand-written files, so only the manifest remembers the old name.
namespace tfpp::detail {

/// Adds the addresses of the hand-written, or else the generated, resources and module calls in a
/// folder and in the local modules that it calls.
inline void add_blocks(std::set<std::string>& out, ProjectVersion& version,
                       const SavedFolder& saved, const std::string& folder, bool is_generated,
                       const std::string& start = {}) {
  // Modules may call each other in a cycle.
  constexpr std::size_t longest_path = 400;
  constexpr std::size_t most_blocks = 100'000;
  for (const LoadedFile& file : version.files().load(folder).files()) {
    if (file.is_override || start.size() > longest_path || out.size() > most_blocks) continue;
    const bool counts = is_generated == saved.is_generated(path_in(
                                            folder, file.path.substr(file.path.rfind('/') + 1)));
    for (const BlockView& block : counts ? file.document.resources() : std::vector<BlockView>())
      out.insert(start + block.address());
    for (const BlockView& call : file.document.modules()) {
      if (counts) out.insert(start + call.address());
      if (const std::string_view source = text_in(call.get("source")); is_local_source(source))
        add_blocks(out, version, saved, called_folder(folder, source), is_generated,
                   joined({start, call.address(), "."}));
    }
  }
}

/// Updates `History::hand_written_blocks` for a root. Asks about each block that is gone while the
/// program gains one of its type, and proposes a move if the names suggest one.
inline void follow_hand_written_blocks(const std::string& root, ProjectChange& change,
                                       const SavedFolder& saved, const ProjectOptions& options,
                                       History& history, SaveFindings& findings) {
  if (!change.after().files().load(root)) return;
  std::set<std::string> present;
  add_blocks(present, change.after(), saved, root, /*is_generated=*/false);
  std::set<std::string> vanished = std::exchange(history.hand_written_blocks[root], present);
  if (present.empty()) history.hand_written_blocks.erase(root);
  const std::set<std::string> recorded = vanished;
  std::erase_if(vanished, [&](const std::string& block) { return present.contains(block); });
  if (vanished.empty()) return;

  std::set<std::string> earlier;
  std::set<std::string> generated;
  add_blocks(earlier, change.before(), saved, root, /*is_generated=*/true);
  add_blocks(generated, change.after(), saved, root, /*is_generated=*/true);
  add_blocks(present, change.before(), saved, root, /*is_generated=*/false);
  const Inventory after(change.after().root(root));
  std::vector<RecordedMove> moves = history.moves;
  std::erase_if(moves, [&](const RecordedMove& move) { return move.root != root; });
  AddressTree named = after.declarations().removed;
  for (const InstanceAddress& kept : after.declarations().forgets) named.add(kept);
  for (const MoveStatement& move : all_statements(after, moves))
    for (const InstanceAddress* end : {&move.from, &move.to}) named.add(with_any_keys(*end));
  const auto parsed = [](const std::string& block) {
    return InstanceAddress::parse(block).value_or(InstanceAddress{{{block}}});
  };
  const auto type_of = [&](const std::string& block) {
    return std::string(first_name(parsed(block).steps.back().name));
  };
  std::vector<std::string> added;
  std::set<std::string> types;
  for (const std::string& block : generated) {
    if (earlier.contains(block) || recorded.contains(block) || named.has_around(parsed(block)))
      continue;
    types.insert(type_of(added.emplace_back(block)));
  }
  std::vector<std::string> gone;
  for (const std::string& block : vanished) {
    if (present.contains(block) || generated.contains(block) || named.has_around(parsed(block)) ||
        !types.contains(type_of(block)))
      continue;
    // The blocks in a module go with its call.
    named.add(parsed(gone.emplace_back(block)));
  }

  const std::map<std::string, LikelyRename> renames = renames_by_name(gone, added);
  AcceptedList accepted(options.accepted_losses);
  for (const std::string& block : gone) {
    const auto rename = renames.find(block);
    if (rename == renames.end() || parsed(block).steps.size() != 1 ||
        !change.after().roots().contains(root) || accepted.exact_in(root).contains(block)) {
      findings.losses[root].push_back(RenameAdvice(renames).advised(
          {block,
           "it was written by hand and is gone, and the program gains a block of its type"}));
      continue;
    }
    const SuggestedMove move{block, rename->second.to, "same type as a hand-written block"};
    history.moves.push_back({move, root, version_of_new_moves(options)});
    findings.moves[root].moves.push_back(move);
    findings.proposals[root].push_back({move, {block}, {}, advice_to_move(move.from, move.to)});
  }
}

}  // namespace tfpp::detail
