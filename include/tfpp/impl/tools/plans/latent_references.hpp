// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/impl/features/check/instances/module_instance.hpp>
#include <tfpp/impl/features/check/module/referenced_block.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>

#include <optional>

namespace tfpp::detail {

/// Returns what is wrong with a reference in a generated block. `check` only warns of it, because
/// the `dynamic` block may generate none.
inline std::optional<Finding> latent_problem(const Site& site, const SyntaxNode& reference) {
  const CheckedModule& module = site.module->facts.module;
  const ReferenceSteps steps(reference);
  const AddressKind kind = root_kind(steps[0]);
  const auto unless = [&](bool is_valid, const Rule& rule) -> std::optional<Finding> {
    if (is_valid) return std::nullopt;
    return Finding(rule, joined({"A generated block refers to ", steps[0],
                                 steps.is_name(1) ? "." : "", steps[1],
                                 ", which does not exist here. Correct the name, or use the "
                                 "iterator of the dynamic block."}));
  };
  if (kind == AddressKind::self_) return unless(false, rules::self_out_of_place);
  if (is_reserved_root(steps[0])) return unless(false, rules::reserved_symbol);
  if (!steps.is_name(1) || (kind == AddressKind::action &&
                            !module.reads_as_resource_type(steps[0], grammar::action_block.since)))
    return unless(false, rules::invalid_reference);
  if (kind == AddressKind::path)
    return unless(has_built_in_attribute(steps[0], steps[1]), rules::invalid_path);
  if (kind == AddressKind::terraform &&
      (steps[0] != tofu_root ||
       !module.reads_as_resource_type(steps[0], grammar::tofu_object_since)))
    return unless(has_built_in_attribute(steps[0], steps[1]), rules::invalid_terraform);
  if (kind == AddressKind::local)
    return unless(module.has_local(steps[1]), rules::undeclared_local);
  if (kind == AddressKind::variable)
    return unless(module.find(grammar::variable_block.name, {steps[1]}).exists(),
                  rules::undeclared_variable);
  const bool is_key = is_instance_key(steps[0], steps[1]);
  if (kind == AddressKind::count)
    return is_key ? unless(module.repetition_of(site.block).has_count, rules::count_out_of_place)
                  : unless(false, rules::invalid_count);
  if (kind == AddressKind::each)
    return is_key || steps[1] == "value"
               ? unless(module.repetition_of(site.block).has_for_each, rules::each_out_of_place)
               : unless(false, rules::invalid_each);
  if (kind != AddressKind::module && kind != AddressKind::unknown && !is_resource_mode(kind))
    return std::nullopt;
  const ReferencedBlock found = ReferencedBlock::of(module, steps);
  if (found.block)
    return unless(!is_impossible_key(steps, found.steps), rules::invalid_instance_key);
  return unless(
      false, kind == AddressKind::module ? rules::undeclared_module : rules::undeclared_resource);
}

}  // namespace tfpp::detail
