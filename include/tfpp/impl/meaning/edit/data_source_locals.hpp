// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/block_notes.hpp>
#include <tfpp/impl/document/view/block_finder.hpp>
#include <tfpp/impl/document/view/block_walk.hpp>

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>

/// In a filled template, a data source refers to a resource through a local value, such as
/// `local.hub_id_for_aws_vpc_given` for `data.aws_vpc.given`. `rename` and `erase` of the data
/// source also rename or erase that local value. A program can therefore add the template twice
/// without a scope, and the local values do not collide.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// The key and the value of the note on a block that has such local values.
inline constexpr std::string_view added_locals_note = "added_locals";

/// Returns what follows the resource in the name, as in `hub_id_for_aws_vpc_given`.
inline std::string data_source_suffix(std::string_view type, std::string_view name) {
  return joined({"_for_", type, "_", name});
}

/// Returns the names of the local values that the block at `address` refers to, if tfpp has added
/// them for that block.
/// @param suffix what those names contain
inline std::set<std::string> added_locals_of(const Document& document, const BlockAddress& address,
                                             const std::string& suffix) {
  const BlockFinder finder(document);
  const std::uint32_t entry = finder.find(address);
  if (entry == BlockTree::none || note_of(finder.block(entry), added_locals_note).empty())
    return {};
  std::set<std::string> names;
  walk_expressions(finder.block(entry), [&](const ValuePosition& at) {
    for (const Reference& used :
         references_in(at.value.node().text(), role_at(at), at.local_names)) {
      const std::string& name = used.address.name;
      if (used.address.kind == AddressKind::local && name.find(suffix) != std::string::npos &&
          finder.find(BlockAddress::of_local(name)) != BlockTree::none)
        names.insert(name);
    }
  });
  return names;
}

inline bool may_have_added_locals(const BlockAddress& address) noexcept {
  return address.labels.size() == 2 && (address.type == grammar::data_block.name ||
                                        address.type == grammar::ephemeral_block.name);
}

/// Returns the names of the local values that exist only for a block that is about to be erased.
inline std::set<std::string> locals_to_erase(const Document& document,
                                             const BlockAddress& address) {
  if (!may_have_added_locals(address)) return {};
  return added_locals_of(document, address,
                         data_source_suffix(address.labels[0], address.labels[1]));
}

/// Returns the old and new addresses of the local values of a block that has just been renamed.
inline std::map<std::string, std::string> locals_to_rename(const Document& document,
                                                           const BlockAddress& from,
                                                           const BlockAddress& to) {
  if (!may_have_added_locals(to)) return {};
  const std::string old_suffix = data_source_suffix(from.labels[0], from.labels[1]);
  const std::string new_suffix = data_source_suffix(to.labels[0], to.labels[1]);
  std::map<std::string, std::string> addresses;
  for (const std::string& old_name : added_locals_of(document, to, old_suffix)) {
    std::string name = old_name;
    name.replace(name.rfind(old_suffix), old_suffix.size(), new_suffix);
    if (BlockFinder(document).find(BlockAddress::of_local(name)) == BlockTree::none)
      addresses.emplace("local." + old_name, "local." + name);
  }
  return addresses;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
