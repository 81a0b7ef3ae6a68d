// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/instances/instance_tree.hpp>

#include <algorithm>
#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// In a called module, a block without settings stands for one of the caller.
inline bool has_settings(const BlockView& block) {
  return !block.blocks().empty() ||
         std::ranges::any_of(block.arguments(), [&](const ArgumentView& one) {
           return grammar::find_argument(block.row(), one.name) == nullptr;
         });
}

/// Returns the provider configuration that a block uses or is, as `ResourceChange::provider` has
/// it.
inline std::string provider_used_by(const BlockInstances& block) {
  const std::string_view type = block.block.label(0);
  if (block.block.row() == grammar::provider_block)
    return block.module.prefix + ModuleProviders::joined_name(type, alias_of(block.block));
  const std::string_view named = text_in(block.block.get("provider"));
  ProviderName provider = provider_name(named.empty() ? type.substr(0, type.find('_')) : named);
  const ModuleInstance* at = &block.module;
  for (; at->call != nullptr; at = &at->call->module) {
    const BlockView own = at->facts.module.find_provider(provider.name, provider.alias);
    if (own && has_settings(own)) break;
    for (const ObjectMember& passed : at->call->block.get("providers").members()) {
      const ProviderName inner = provider_name(passed.name);
      if (inner.name != provider.name || inner.alias != provider.alias) continue;
      provider = provider_name(text_in(passed.value));
      break;
    }
  }
  return at->prefix + ModuleProviders::joined_name(provider.name, provider.alias);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
