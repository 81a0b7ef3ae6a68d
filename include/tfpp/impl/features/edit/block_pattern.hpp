// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/module.hpp>
#include <tfpp/blocks/output.hpp>
#include <tfpp/blocks/provider.hpp>
#include <tfpp/blocks/resource.hpp>
#include <tfpp/blocks/variable.hpp>
#include <tfpp/document.hpp>

#include <concepts>
#include <cstddef>
#include <string_view>
#include <vector>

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

/// Blocks of one document, by `BlockTree::Entry::serial`.
using Serials = std::vector<std::size_t>;

/// The class and the pattern in a call of `for_each`.
struct VisitedBlocks {
  const grammar::BlockType* row = nullptr;
  std::string_view pattern{};
  /// The first label or the module source that a generated class stands for.
  std::string_view type{};
  std::string_view source{};

  template <class B>
  static VisitedBlocks of(std::string_view pattern) {
    static_assert(std::derived_from<B, Provider> || row_of_class<B>()->name != "provider",
                  "for_each visits resources, data sources, ephemeral resources, modules, "
                  "variables, outputs or providers: write for_each<Resource>(...)");
    VisitedBlocks out{row_of_class<B>(), pattern};
    if constexpr (requires { B::tfpp_type; } && !std::derived_from<B, Module>)
      out.type = B::tfpp_type;
    if constexpr (requires { B::tfpp_source; }) out.source = B::tfpp_source;
    return out;
  }

  /// Returns the matching blocks of each document.
  /// @throws Error if the pattern is invalid, or matches nothing because of an evident mistake.
  [[nodiscard]] std::vector<Serials> in(const std::vector<const Document*>& documents) const;
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/edit/block_pattern.ipp>
#endif
