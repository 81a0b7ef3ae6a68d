// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/inline.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/refactor.hpp>
#include <tfpp/refactor/move_finder.hpp>

#include <concepts>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>

namespace tfpp {
inline namespace v1 {
namespace detail {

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

}  // namespace detail

TFPP_INLINE MoveSuggestions suggest_moves(const testing::Subject& before,
                                          const testing::Subject& after,
                                          const std::optional<Target>& target) {
  const LoadedDirectory old_root = detail::module_of(before, target);
  const LoadedDirectory new_root = detail::module_of(after, target);
  if (!old_root || !new_root)
    return {.diagnostics = (old_root ? new_root : old_root).diagnostics()};
  const detail::Inventory old_objects(old_root, target);
  const detail::Inventory new_objects(new_root, target);
  return detail::MoveFinder(old_objects, new_objects).run();
}

namespace testing {

TFPP_INLINE Verdict keeps_addresses(const Subject& before, const Subject& after,
                                    const Selector& selector) {
  for (const Subject* version : {&before, &after})
    if (!version->problem().empty()) return {false, version->problem()};
  const LoadedDirectory old_root = detail::module_of(before, {});
  const LoadedDirectory new_root = detail::module_of(after, {});
  const detail::Inventory old_objects(old_root, {});
  const detail::Inventory new_objects(new_root, {});
  detail::ObjectMatching matching(old_objects, new_objects);
  matching.pair_by_content();
  const detail::ObjectMatching::Side& side = matching.before();
  std::size_t selected = 0;
  std::string lost;
  for (std::size_t i = 0; i < side.items.size(); ++i) {
    const detail::InventoryItem& item = side.items[i];
    const std::string_view kind = item.kind;
    const std::size_t space = kind.find(' ');
    if (!item.has_state ||
        !selector.selects(kind.substr(0, space), kind.substr(space + 1), item.name))
      continue;
    ++selected;
    const bool is_paired = side.partners[i] != detail::ObjectMatching::none;
    if (is_paired && matching.evidence(i) == detail::ObjectMatching::Evidence::address) continue;
    lost += detail::joined(
        {lost.empty() ? "" : "\n", item.address,
         side.is_excluded[i] ? " is named in a removed block" : " would be destroyed"});
    if (is_paired)
      lost += detail::joined(
          {"; it seems to have moved to ", matching.after().items[side.partners[i]].address});
  }
  if (selected == 0)
    return {false,
            detail::joined({"there is no ", selector.description(), " in the earlier version"})};
  if (!lost.empty()) return {false, lost};
  return {true, detail::joined(
                    {selector.description(), ": all ", std::to_string(selected), " are kept"})};
}

}  // namespace testing
}  // namespace v1
}  // namespace tfpp
