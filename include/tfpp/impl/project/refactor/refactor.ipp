// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/project/refactor/move_finder.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/refactor.hpp>

#include <algorithm>
#include <concepts>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

inline bool is_whole_directory(const testing::Subject& subject) {
  return subject.visit([]<class T>(const T&) { return std::same_as<T, LoadedDirectory>; });
}

/// Returns the target that one of the versions was loaded for.
inline std::optional<Target> loaded_target_of(const testing::Subject& before,
                                              const testing::Subject& after) {
  const auto of = []<class T>(const T& version) -> std::optional<Target> {
    if constexpr (std::same_as<T, LoadedDirectory>) {
      if (version.files().empty()) return std::nullopt;
      return DocumentAccess::source(version.files().front().document).target;
    } else if constexpr (std::same_as<T, Loaded>) {
      return DocumentAccess::source(*version).target;
    } else {
      return DocumentAccess::source(version).target;
    }
  };
  const std::optional<Target> target = after.visit(of);
  return target ? target : before.visit(of);
}

inline LoadedDirectory module_of(const testing::Subject& subject,
                                 const std::optional<Target>& target) {
  return subject.visit([&]<class T>(const T& version) {
    if constexpr (std::same_as<T, LoadedDirectory>) {
      return version;
    } else if constexpr (std::same_as<T, Loaded>) {
      return version ? as_module(*version, target)
                     : LoadedDirectory({}, {}, {}, version.diagnostics());
    } else {
      return as_module(version, target);
    }
  });
}

/// Returns `module` as if its files were in the directory of `other`.
inline LoadedDirectory placed_like(const LoadedDirectory& module, const LoadedDirectory& other) {
  return {other.path(), *module, module.files(), module.diagnostics()};
}

inline bool has_variable_files(const LoadedDirectory& directory) {
  return std::any_of(
      directory.files().begin(), directory.files().end(),
      [](const LoadedFile& file) { return file.document.kind() == FileKind::variables; });
}

/// Returns a line for each selected object that is not kept, or of which that is unknown.
inline std::vector<std::string> losses_of(const Inventory& before, const Inventory& after,
                                          const testing::Selector& selector,
                                          std::size_t& selected) {
  const MoveGraph graph(after.declarations(), after.declarations().moves);
  const MoveOutcome outcome(before, after, graph);
  std::vector<std::string> lines;
  for (const MoveWarning& move : MoveOutcome::rejected_in(graph))
    lines.push_back(joined({move.address, ": ", move.reason}));
  for (const MoveWarning& file : outcome.skipped_files())
    lines.push_back(joined({"cannot tell what ", file.address, " declares: ", file.reason}));
  const bool selects_calls = selector.description().starts_with(grammar::module_block.name);
  for (std::size_t i = 0; i < before.items().size(); ++i) {
    const InventoryItem& item = before.items()[i];
    if (!item.is_object()) continue;
    const std::string_view kind = item.kind;
    const std::size_t space = kind.find(' ');
    const bool is_selected =
        selector.selects(kind.substr(0, space), kind.substr(space + 1), item.name);
    selected += is_selected ? 1 : 0;
    if (!is_selected) {
      if (item.place.is_module() && !selects_calls)
        lines.push_back(
            joined({"cannot tell what ", item.address, " holds: ", MoveOutcome::unread_reason}));
      continue;
    }
    const MoveOutcome::Fate fate = outcome.fate_of(i);
    if (fate.kind == MoveOutcome::Kind::kept ||
        (fate.kind == MoveOutcome::Kind::unknown && item.place.is_module() &&
         !has_key(item.place, unknown_key) && outcome.is_untouched(i)))
      continue;
    lines.push_back(MoveOutcome::sentence(item.address, fate));
    if (fate.heir != ObjectMatching::none)
      lines.back() += joined({"; it seems to have moved to ", after.items()[fate.heir].address});
  }
  return lines;
}

}  // namespace detail

TFPP_INLINE MoveSuggestions suggest_moves(const testing::Subject& before,
                                          const testing::Subject& after,
                                          const std::optional<Target>& target) {
  const std::optional<Target> chosen = target ? target : detail::loaded_target_of(before, after);
  LoadedDirectory old_root = detail::module_of(before, chosen);
  LoadedDirectory new_root = detail::module_of(after, chosen);
  if (!old_root || !new_root)
    return {.diagnostics = (old_root ? new_root : old_root).diagnostics()};
  if (!detail::is_whole_directory(before)) old_root = detail::placed_like(old_root, new_root);
  if (!detail::is_whole_directory(after)) new_root = detail::placed_like(new_root, old_root);
  const auto compare = [&](bool for_old, bool for_new) {
    const detail::Inventory old_objects(old_root, chosen, &new_root, for_old);
    const detail::Inventory new_objects(new_root, chosen, &old_root, for_new);
    return detail::MoveFinder(old_objects, new_objects, {}).suggestions();
  };
  MoveSuggestions found =
      compare(!detail::is_whole_directory(before), !detail::is_whole_directory(after));
  // A directory without variable files uses its defaults, or it is a copy that lacks those files.
  const bool old_has_values = detail::has_variable_files(old_root);
  if (found.lost.empty() || old_has_values == detail::has_variable_files(new_root) ||
      !detail::is_whole_directory(old_has_values ? after : before))
    return found;
  MoveSuggestions shared = compare(true, true);
  if (shared.moves.empty() || shared.moves == found.moves ||
      shared.lost.size() >= found.lost.size())
    return found;
  shared.unknown.push_back({(old_has_values ? new_root : old_root).path(),
                            "it has no variable files, so those of the other version were used"});
  return shared;
}

namespace testing {

TFPP_INLINE Verdict keeps_addresses(const Subject& before, const Subject& after,
                                    const Selector& selector) {
  for (const Subject* version : {&before, &after})
    if (!version->problem().empty()) return {false, version->problem()};
  const std::optional<Target> target = detail::loaded_target_of(before, after);
  const LoadedDirectory old_root = detail::module_of(before, target);
  const LoadedDirectory new_root = detail::module_of(after, target);
  if (!old_root || !new_root) {
    return {false,
            detail::joined({"the ", old_root ? "later" : "earlier", " version does not load:\n",
                            (old_root ? new_root : old_root).diagnostics().text()})};
  }
  const detail::Inventory old_objects(old_root, target, &new_root,
                                      !detail::is_whole_directory(before));
  const detail::Inventory new_objects(new_root, target, &old_root,
                                      !detail::is_whole_directory(after));
  std::size_t selected = 0;
  std::string message;
  for (const std::string& line : detail::losses_of(old_objects, new_objects, selector, selected))
    message.append(message.empty() ? "" : "\n").append(detail::text::printable(line));
  if (!message.empty()) return {false, message};
  if (selected == 0)
    return {false,
            detail::joined({"there is no ", selector.description(), " in the earlier version"})};
  return {true, detail::joined(
                    {selector.description(), ": all ", std::to_string(selected), " are kept"})};
}

}  // namespace testing
}  // namespace v1
}  // namespace tfpp
