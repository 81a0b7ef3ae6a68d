// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/language/grammar/module_sources.hpp>
#include <tfpp/impl/tools/moves/comparison.hpp>
#include <tfpp/impl/tools/moves/move_finder.hpp>
#include <tfpp/impl/tools/moves/possible_losses.hpp>
#include <tfpp/impl/tools/moves/surroundings.hpp>

#include <algorithm>

namespace tfpp::detail {

/// Returns `module` as if its files were in the directory of `other`.
inline LoadedDirectory placed_like(const LoadedDirectory& module, const LoadedDirectory& other) {
  return {other.path(), module.partial(), module.files(), module.diagnostics()};
}

inline bool has_variable_files(const LoadedDirectory& directory) {
  return std::ranges::any_of(directory.files(), [](const LoadedFile& file) {
    return file.document.kind() == FileKind::variables;
  });
}

inline bool is_selected_by(const ObjectFilter& filter, const InventoryItem& item) {
  const std::string_view kind = item.kind;
  const std::size_t space = kind.find(' ');
  return filter.selects(kind.substr(0, space), kind.substr(space + 1), item.name);
}

/// Finds the losses with the values that the files give, and lists them in `said` too.
inline Losses losses_of(const Inventory& before, const Inventory& after, const ObjectFilter& filter,
                        MoveSuggestions& said) {
  const MoveGraph graph(after.declarations(), after.declarations().moves);
  const MoveOutcome outcome(before, after, graph);
  Losses out;
  for (const MoveWarning& move : MoveOutcome::rejected_in(graph, before.state()))
    out.lines.push_back(joined({move.address, ": ", move.reason}));
  out.is_certain = !out.lines.empty();
  for (const MoveWarning& file : outcome.skipped_files())
    out.lines.push_back(joined({"cannot tell what ", file.address, " declares: ", file.reason}));
  for (std::size_t i = 0; i < before.items().size(); ++i) {
    const InventoryItem& item = before.items()[i];
    if (!item.is_object() || !is_selected_by(filter, item)) continue;
    ++out.selected;
    const MoveOutcome::Fate fate = outcome.fate_of(i);
    const bool is_unknown = fate.kind == MoveOutcome::Kind::unknown;
    if (fate.kind == MoveOutcome::Kind::kept || (is_unknown && outcome.is_untouched(i))) continue;
    (is_unknown ? said.unknown : said.lost).push_back({item.address, fate.reason});
    out.is_certain = out.is_certain || !is_unknown;
    out.lines.push_back(MoveOutcome::sentence(item.address, fate));
    if (fate.heir != ObjectMatching::none)
      out.lines.back() +=
          joined({"; it seems to have moved to ", after.items()[fate.heir].address});
  }
  return out;
}

/// A variable that a directory gives no value may have any value in a deployment.
inline RootVersion as_deployed(RootVersion root, bool borrows) {
  if (!borrows) root.values = automatic_values_in(*root.directory);
  return root;
}

TFPP_INLINE Losses find_losses(const ComparedVersion& before, const ComparedVersion& after,
                               const std::optional<Target>& target, const ObjectFilter& filter) {
  RootVersion last = root_of(before, after, target);
  RootVersion next = root_of(after, before, target);
  add_projects(last, before, next, after);
  MoveSuggestions said;
  Losses out = losses_of(Inventory(last), Inventory(next), filter, said);
  const RootVersion old_values = as_deployed(last, !before.is_whole_directory);
  const RootVersion new_values = as_deployed(next, !after.is_whole_directory);
  const PossibleLosses possible(old_values, new_values);
  out.assumptions = possible.assumptions();
  for (const MoveWarning& move :
       out.is_certain ? std::vector<MoveWarning>() : possible.rejected_moves())
    out.lines.push_back(joined(
        {"cannot tell whether Terraform accepts the move of ", move.address, ": ", move.reason}));
  const bool is_counted = out.selected != 0;
  for (const auto& [address, entry] : possible.entries()) {
    if (!is_counted && is_selected_by(filter, entry.item)) ++out.selected;
  }
  for (const auto& [address, entry] : possible.entries()) {
    if (!entry.item.place.is_module() || filter.selects_calls) continue;
    if (entry.item.is_pinned && entry.risk == PossibleLosses::Risk::none && out.selected != 0) {
      out.assumptions += joined({"\n  not read, but pinned and unchanged: ", address});
    } else if (is_local_source(entry.item.source())) {
      out.lines.push_back(
          joined({"cannot tell what ", address, " holds: ", MoveOutcome::unread_reason,
                  "; compare two directories from which its source can be loaded"}));
    } else {
      const char* remedy = entry.item.is_pinned
                               ? "; nothing outside it is selected, so read the plan"
                               : "; pin a remote module to one version";
      if (entry.risk != PossibleLosses::Risk::none)
        remedy = "; its call has changed, so read the plan";
      out.lines.push_back(
          joined({"cannot tell what ", address, " holds: ", MoveOutcome::unread_reason, remedy,
                  ", or guard the call alone with modules(\"", entry.item.name, "\")"}));
    }
  }
  for (const auto* entry : possible.missing_from(said)) {
    if (is_selected_by(filter, entry->item))
      out.lines.push_back(MoveOutcome::sentence(entry->item.address,
                                                {MoveOutcome::Kind::unknown, entry->reason()}));
  }
  return out;
}

TFPP_INLINE MoveSuggestions find_moves(const ComparedVersion& before, const ComparedVersion& after,
                                       const std::optional<Target>& target) {
  if (!before.root || !after.root)
    return {.diagnostics = (before.root ? after : before).root.diagnostics()};
  const LoadedDirectory old_root =
      before.is_whole_directory ? before.root : placed_like(before.root, after.root);
  const LoadedDirectory new_root =
      after.is_whole_directory ? after.root : placed_like(after.root, old_root);
  const auto compare = [&](bool for_old, bool for_new) {
    RootVersion last = RootVersion{&old_root, target}.borrow_values(new_root, for_old);
    RootVersion next = RootVersion{&new_root, target}.borrow_values(old_root, for_new);
    add_projects(last, before, next, after);
    const Inventory old_objects(last);
    const Inventory new_objects(next);
    const MoveFinder finder(old_objects, new_objects, {});
    MoveSuggestions out = finder.suggestions();
    PossibleLosses(as_deployed(last, for_old), as_deployed(next, for_new), finder.added_after({}))
        .add_to(out);
    return out;
  };
  MoveSuggestions found = compare(!before.is_whole_directory, !after.is_whole_directory);
  // A directory without variable files uses its defaults, or it is a copy that lacks those files.
  const bool old_has_values = has_variable_files(old_root);
  if (found.lost.empty() || old_has_values == has_variable_files(new_root) ||
      !(old_has_values ? after : before).is_whole_directory)
    return found;
  MoveSuggestions shared = compare(true, true);
  if (shared.moves.empty() || shared.moves == found.moves ||
      shared.lost.size() >= found.lost.size())
    return found;
  shared.unknown.push_back({(old_has_values ? new_root : old_root).path(),
                            "it has no variable files, so those of the other version were used"});
  return shared;
}

}  // namespace tfpp::detail
