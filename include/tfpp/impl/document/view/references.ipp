// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/references.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/impl/document/view/block_walk.hpp>

#include <string_view>

namespace tfpp::detail {

/// Returns whether objects of this kind are declared by the module rather than built in.
constexpr bool is_declared(AddressKind kind) noexcept { return kind <= AddressKind::module; }

/// Calls `found(address)` with the target of each reference at `position`.
template <class Found>
void find_references(const ValuePosition& position, const Found& found) {
  const TextRole role = role_at(position);
  if (role == TextRole::data) return;
  const std::string_view text = node_of(position.value).text();
  if (role == TextRole::provider) {
    const ProviderName provider = provider_name(text);
    found(BlockAddress::of_provider(provider.name, provider.alias).text());
  }
  for (const Reference& reference : references_in(text, role, position.local_names)) {
    if (is_declared(reference.address.kind)) found(reference.address.text());
  }
}

TFPP_INLINE void append_references(std::vector<BlockReference>& out, const BlockView& block) {
  walk_block(node_of(block), [&](const ValuePosition& position) {
    find_references(position, [&](const std::string& to) {
      out.push_back({block.address(), std::string(position.path), to, block.where()});
    });
  });
}

}  // namespace tfpp::detail
