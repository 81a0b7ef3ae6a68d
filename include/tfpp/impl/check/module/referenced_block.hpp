// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/module/module.hpp>
#include <tfpp/impl/check/module/reference_steps.hpp>

#include <cstddef>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The block that a reference names.
struct ReferencedBlock {
  /// The resource, data source, ephemeral resource or module call; absent for anything else.
  BlockView block{};
  /// The number of steps that name the block.
  std::size_t steps = 0;

  static ReferencedBlock of(const CheckedModule& module, const ReferenceSteps& reference) {
    const AddressRoot* root = find_address_root(reference[0]);
    if (!reference.is_name(1)) return {};
    if (root == nullptr)
      return {module.find(grammar::resource_block.name, {reference[0], reference[1]}), 2};
    if (root->kind == AddressKind::module)
      return {module.find(grammar::module_block.name, {reference[1]}), 2};
    if (!is_resource_mode(root->kind) || !reference.is_name(2)) return {};
    const BlockView found =
        module.find(declaring_block(root->kind).name, {reference[1], reference[2]});
    if (found || root->kind != AddressKind::data) return {found, 3};
    const CheckedModule::ScopedData* scoped = module.find_scoped_data(reference[1], reference[2]);
    return {scoped == nullptr ? BlockView() : scoped->data, 3};
  }
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
