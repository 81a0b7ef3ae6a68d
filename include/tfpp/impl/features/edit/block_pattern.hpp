// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/block_view.hpp>
#include <tfpp/blocks/module.hpp>
#include <tfpp/blocks/output.hpp>
#include <tfpp/blocks/provider.hpp>
#include <tfpp/blocks/resource.hpp>
#include <tfpp/blocks/variable.hpp>

#include <concepts>
#include <string_view>

/// Selects the blocks for `Document::for_each`.
namespace tfpp::detail {

template <class B>
consteval const grammar::BlockType* row_of_class() {
  if (std::derived_from<B, Resource>) return &grammar::resource_block;
  if (std::derived_from<B, Data>) return &grammar::data_block;
  if (std::derived_from<B, Ephemeral>) return &grammar::ephemeral_block;
  if (std::derived_from<B, Module>) return &grammar::module_block;
  if (std::derived_from<B, Variable>) return &grammar::variable_block;
  if (std::derived_from<B, tfpp::Output>) return &grammar::output_block;
  return &grammar::provider_block;
}

/// Returns whether the source of `call` names the same module as `source`. It may be reached from
/// another folder, or be another revision.
bool calls_module(const BlockView& call, std::string_view source);

template <class B>
bool is_of_class(const BlockView& block, [[maybe_unused]] std::string_view pattern) {
  static_assert(std::derived_from<B, Provider> || row_of_class<B>()->name != "provider",
                "for_each visits resources, data sources, ephemeral resources, modules, variables, "
                "outputs or providers: write for_each<Resource>(...)");
  if constexpr (requires { B::tfpp_type; } && !std::derived_from<B, Module>) {
    if (block.label(0) != B::tfpp_type) return false;
  }
  if constexpr (requires { B::tfpp_source; }) {
    if (pattern.substr(pattern.find('.') + 1) != block.label(0) &&
        !calls_module(block, B::tfpp_source))
      return false;
  }
  return row_of_class<B>() == block.row();
}

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/edit/block_pattern.ipp>
#endif
