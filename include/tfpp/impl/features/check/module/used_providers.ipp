// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/check/module/used_providers.hpp>

#include <string_view>

namespace tfpp::detail {

TFPP_INLINE std::set<ProviderKey> used_providers(const CheckedModule& module) {
  std::set<ProviderKey> used;
  // The prefix of the resource type names the default provider.
  const auto add = [&](const BlockView& block, std::string_view type) {
    const ValueReader provider = block.argument("provider");
    used.insert(module.provider_key(provider.exists()
                                        ? provider_name(text_in(provider))
                                        : ProviderName{implied_local_name(type), {}}));
  };
  for (const BlockView& block : module.merged().blocks()) {
    const grammar::BlockType& row = block.row();
    for (const grammar::BlockType* one :
         {&grammar::resource_block, &grammar::data_block, &grammar::ephemeral_block,
          &grammar::list_block, &grammar::action_block}) {
      if (one == row) add(block, block.label(0));
    }
    if (row == grammar::import_block) add(block, text_in(block.argument("to")));
    for (const BlockView& data : block.static_blocks(grammar::scoped_data_block.name))
      if (data.row() == grammar::scoped_data_block) add(data, data.label(0));
  }
  return used;
}

TFPP_INLINE bool ProviderUsage::is_used(const BlockView& provider) {
  const auto [at, is_new] = known_.try_emplace(node_of(provider), true);
  if (is_new) at->second = find_use(provider);
  return at->second;
}

TFPP_INLINE bool ProviderUsage::find_use(const BlockView& provider) {
  if (!module_.is_whole()) return true;
  if (!used_) {
    used_ = used_providers(module_);
    for (const BlockView& call : module_.merged().blocks(grammar::module_block.name))
      add_call(call);
  }
  const std::string_view alias = alias_of(provider);
  const ProviderKey key = module_.provider_key({provider.label(0), alias});
  return has_unknown_child_ || used_->contains(key) || passed_.contains(key) ||
         (alias.empty() && inherited_.contains(key));
}

TFPP_INLINE void ProviderUsage::add_call(const BlockView& call) {
  const CheckedModule* child = child_of_ ? child_of_(call) : nullptr;
  const bool is_known = child != nullptr && child->is_whole() &&
                        child->merged().blocks(grammar::module_block.name).empty();
  has_unknown_child_ = has_unknown_child_ || !is_known;
  if (has_unknown_child_) return;
  const auto [at, is_new] = children_.try_emplace(child);
  std::set<ProviderKey>& used = at->second;
  if (is_new) {
    used = used_providers(*child);
    inherited_.insert(used.begin(), used.end());
  }
  for (const ObjectMember& member : if_literal(call.argument("providers")).members()) {
    if (used.contains(child->provider_key(provider_name(member.name))))
      passed_.insert(module_.provider_key(provider_name(text_in(member.value))));
  }
}

}  // namespace tfpp::detail
