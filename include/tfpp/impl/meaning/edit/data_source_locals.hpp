// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/block_notes.hpp>
#include <tfpp/impl/document/view/block_finder.hpp>
#include <tfpp/impl/document/view/block_walk.hpp>

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

/// A filled template may have local values through which a data source refers to resources. Their
/// names contain that of the data source, and follow it through `rename`. So two results have
/// distinct local values whenever they have distinct data sources.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// The key and the value of the note on a block that has such local values.
inline constexpr std::string_view added_locals_note = "added_locals";

/// Returns what follows the resource in the name, as in `hub_id_for_aws_vpc_given`.
inline std::string data_source_suffix(std::string_view type, std::string_view name) {
  return joined({"_for_", type, "_", name});
}

/// Returns the old and new addresses of the local values of a block that has just been renamed.
inline std::map<std::string, std::string> locals_to_rename(const Document& document,
                                                           const BlockAddress& from,
                                                           const BlockAddress& to) {
  if (to.type != grammar::data_block.name && to.type != grammar::ephemeral_block.name) return {};
  const BlockFinder finder(document);
  const std::uint32_t entry = finder.find(to);
  if (entry == BlockTree::none || note_of(finder.block(entry), added_locals_note).empty())
    return {};
  const auto is_declared = [&](const std::string& name) {
    return finder.find(BlockAddress::of_local(name)) != BlockTree::none;
  };
  const std::string old_suffix = data_source_suffix(from.labels[0], from.labels[1]);
  const std::string new_suffix = data_source_suffix(to.labels[0], to.labels[1]);
  std::map<std::string, std::string> addresses;
  walk_expressions(finder.block(entry), [&](const ValuePosition& at) {
    for (const Reference& used :
         references_in(at.value.node().text(), role_at(at), at.local_names)) {
      std::string name = used.address.name;
      const std::size_t suffix = name.rfind(old_suffix);
      if (used.address.kind != AddressKind::local || suffix == std::string::npos) continue;
      name.replace(suffix, old_suffix.size(), new_suffix);
      if (is_declared(used.address.name) && !is_declared(name))
        addresses.emplace(used.address.text(), "local." + name);
    }
  });
  return addresses;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
