// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/rule_set.hpp>
#include <tfpp/impl/features/check/rules/action_triggers.hpp>
#include <tfpp/impl/features/check/rules/addresses.hpp>
#include <tfpp/impl/features/check/rules/attribute_blocks.hpp>
#include <tfpp/impl/features/check/rules/attribute_paths.hpp>
#include <tfpp/impl/features/check/rules/backend_settings.hpp>
#include <tfpp/impl/features/check/rules/child_modules.hpp>
#include <tfpp/impl/features/check/rules/computed_keys.hpp>
#include <tfpp/impl/features/check/rules/conditions.hpp>
#include <tfpp/impl/features/check/rules/cycles.hpp>
#include <tfpp/impl/features/check/rules/deprecations.hpp>
#include <tfpp/impl/features/check/rules/dotted_map_keys.hpp>
#include <tfpp/impl/features/check/rules/encryption.hpp>
#include <tfpp/impl/features/check/rules/evaluation.hpp>
#include <tfpp/impl/features/check/rules/features.hpp>
#include <tfpp/impl/features/check/rules/ignored_inputs.hpp>
#include <tfpp/impl/features/check/rules/likely_mistakes.hpp>
#include <tfpp/impl/features/check/rules/lint.hpp>
#include <tfpp/impl/features/check/rules/marks.hpp>
#include <tfpp/impl/features/check/rules/meta_arguments.hpp>
#include <tfpp/impl/features/check/rules/module_arguments.hpp>
#include <tfpp/impl/features/check/rules/module_constants.hpp>
#include <tfpp/impl/features/check/rules/module_source.hpp>
#include <tfpp/impl/features/check/rules/moves.hpp>
#include <tfpp/impl/features/check/rules/plan.hpp>
#include <tfpp/impl/features/check/rules/planned_types.hpp>
#include <tfpp/impl/features/check/rules/providers.hpp>
#include <tfpp/impl/features/check/rules/references.hpp>
#include <tfpp/impl/features/check/rules/schema_names.hpp>
#include <tfpp/impl/features/check/rules/settings.hpp>
#include <tfpp/impl/features/check/rules/static_contexts.hpp>
#include <tfpp/impl/features/check/rules/test_files.hpp>
#include <tfpp/impl/features/check/rules/unevaluated.hpp>
#include <tfpp/impl/features/check/rules/unused.hpp>
#include <tfpp/impl/features/check/rules/variable_values.hpp>

namespace tfpp::detail {

/// Returns the built-in rules that apply to a module. Each hook runs in the order of this list,
/// which decides the order of findings at one location.
inline RuleSet built_in_rules(const RuleContext& context, bool lint) {
  RuleSet set{context};
  set.add<SettingsCheck>();
  set.add<SchemaNameCheck>();
  set.add<EncryptionCheck>();
  set.add<MoveCheck>();
  set.add<ConditionCheck>();
  set.add<AddressCheck>();
  set.add<ReferenceCheck>();
  set.add<MetaArgumentCheck>();
  set.add<AttributePathCheck>();
  set.add<AttributeBlockCheck>();
  set.add<ActionTriggerCheck>();
  set.add<ProviderCheck>();
  set.add<ModuleSourceCheck>();
  set.add<ModuleConstantCheck>();
  set.add<ChildModuleCheck>();
  set.add<EvaluationCheck>();
  set.add<ModuleArgumentCheck>();
  set.add<MarkCheck>();
  set.add<CycleCheck>();
  if (context.module.target()) set.add<FeatureCheck>();
  set.add<DeprecationCheck>();
  set.add<StaticContextCheck>();
  if (context.is_root) {
    set.add<PlannedTypeCheck>();
    set.add<TestFileCheck>();
    set.add<VariableValueCheck>();
  }
  // These two skip what the rules above have reported.
  set.add<PlanCheck>();
  set.add<UncheckedCallCheck>();
  if (lint) {
    set.add<LintCheck>();
    set.add<BackendSettingCheck>();
    set.add<LikelyMistakeCheck>();
    set.add<ComputedKeyCheck>();
    set.add<DottedMapKeyCheck>();
    set.add<IgnoredInputCheck>();
    set.add<UnusedCheck>();
  }
  // This one revises the findings of all others.
  set.add<UnevaluatedParts>();
  return set;
}

}  // namespace tfpp::detail
