// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/number.hpp>
#include <tfpp/impl/features/check/module/module.hpp>
#include <tfpp/impl/language/syntax/address/object_steps.hpp>

#include <cstddef>
#include <optional>

namespace tfpp::detail {

/// The block that a reference names.
struct ReferencedBlock {
  /// The resource, data source, ephemeral resource or module call; absent for anything else.
  BlockView block{};
  /// The number of steps that name the block.
  std::size_t steps = 0;

  static ReferencedBlock of(const CheckedModule& module, const ReferenceSteps& reference) {
    const ObjectSteps object = ObjectSteps::read(reference);
    if (!object.is_complete) return {};
    if (object.kind == AddressKind::module)
      return {module.find(grammar::module_block.name, {object.name}), object.end};
    if (!is_resource_mode(object.kind)) return {};
    const BlockView found =
        module.find(declaring_block(object.kind).name, {object.type, object.name});
    if (found || object.kind != AddressKind::data) return {found, object.end};
    const CheckedModule::ScopedData* scoped = module.find_scoped_data(object.type, object.name);
    return {scoped == nullptr ? BlockView() : scoped->data, object.end};
  }
};

/// Returns whether step `i`, which follows a resource or module name, is a literal that cannot be
/// an instance key: null, a bool or a fraction.
inline bool is_impossible_key(const ReferenceSteps& steps, std::size_t i) {
  if (i < steps.size()) {
    if (steps.kind(i) != ReferenceSteps::Kind::number_key) return false;
    const auto number = EvaluatedNumber::parse(steps[i]);
    return number && !number->is_integer();
  }
  const std::optional<SyntaxNode>& rest = steps.rest();
  if (i > steps.size() || !rest || rest->kind() != SyntaxKind::index) return false;
  const SyntaxNode key = *rest->begin();
  const bool is_literal = key.kind() == SyntaxKind::null || key.kind() == SyntaxKind::boolean;
  // Terraform treats a parenthesized key as computed. The tree omits parentheses, so use offsets.
  return is_literal && key.begin_offset() == rest->begin_offset() + 1;
}

}  // namespace tfpp::detail
