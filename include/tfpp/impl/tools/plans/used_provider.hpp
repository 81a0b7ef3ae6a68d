// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/instances/instance_tree.hpp>
#include <tfpp/impl/features/check/module/provider_inheritance.hpp>

#include <optional>
#include <string>

namespace tfpp::detail {

/// Returns the provider configuration that a block uses or is, as `ResourceChange::provider` has
/// it.
inline std::string provider_used_by(const BlockInstances& block) {
  const ModuleInstance* at = &block.module;
  ProviderKey key = at->facts.module.provider_key(provider_named_by(block.block));
  for (; at->call != nullptr; at = &at->call->module) {
    const std::optional<ProviderKey> outer =
        key_in_caller(at->call->module.facts.module, at->call->block, at->facts.module, key);
    if (!outer) break;
    key = *outer;
  }
  return at->prefix + configuration_name(at->facts.module, key);
}

}  // namespace tfpp::detail
