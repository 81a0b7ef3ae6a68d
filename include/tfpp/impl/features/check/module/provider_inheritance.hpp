// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/providers.hpp>

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Returns whether a `provider` block has more than meta-arguments. A call can replace any other.
inline bool has_settings(const BlockView& block) {
  return !block.blocks().empty() ||
         std::ranges::any_of(block.arguments(), [&](const ArgumentView& one) {
           return grammar::find_argument(block.row(), one.name) == nullptr;
         });
}

/// Returns the `provider_key` in the `caller` of the configuration that has `key` in the module
/// that it calls, or nothing if that module has its own. Even an empty block inherits nothing.
inline std::optional<ProviderKey> key_in_caller(const CheckedModule& caller, const BlockView& call,
                                                const CheckedModule& called,
                                                const ProviderKey& key) {
  if (const std::string_view passed = called.passed_provider(call, key); !passed.empty())
    return caller.provider_key(provider_name(passed));
  if (!key.alias.empty() || called.find_provider(key)) return std::nullopt;
  return key;
}

/// Returns a name for the configuration with `key` that no other in `module` has. That is the
/// source address if the module uses the provider's usual name for another provider.
inline std::string configuration_name(const CheckedModule& module, const ProviderKey& key) {
  const auto& [source, alias] = key;
  if (const BlockView block = module.find_provider(key))
    return ModuleProviders::joined_name(block.label(0), alias);
  for (const auto& [name, required] : module.provider_sources())
    if (required == source) return ModuleProviders::joined_name(name, alias);
  const std::string usual = source.substr(source.rfind('/') + 1);
  const bool is_taken =
      module.provider_sources().contains(usual) || module.find_provider(ProviderName{usual, alias});
  return ModuleProviders::joined_name(
      is_taken ? source.substr(source.starts_with('/') ? 1 : 0) : usual, alias);
}

/// Returns the provider that a resource, a data source or a `provider` block names or implies.
inline ProviderName provider_named_by(const BlockView& block) {
  if (block.row() == grammar::provider_block) return {block.label(0), alias_of(block)};
  const std::string_view named = text_in(block.argument("provider"));
  return provider_name(named.empty() ? implied_local_name(block.label(0)) : named);
}

}  // namespace tfpp::detail
