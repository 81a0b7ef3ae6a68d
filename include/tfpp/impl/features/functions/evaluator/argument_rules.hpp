// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/diagnostic/finding.hpp>
#include <tfpp/impl/features/functions/evaluator/type_constraint.hpp>

#include <optional>

/// Terraform's provider-independent rules for argument values. Each function takes a value that
/// evaluated without errors, and returns the violation if there is one.
namespace tfpp::detail {

/// Checks the `count` of a resource, data source or module.
/// @param may_be_ephemeral true for OpenTofu
std::optional<Finding> check_count(const EvaluatedValue& value, bool may_be_ephemeral = false);

/// Checks OpenTofu's `enabled` in the lifecycle of a resource, data source or module.
std::optional<Finding> check_enabled(const EvaluatedValue& value);

/// Checks the `for_each` of a resource, data source or module.
std::optional<Finding> check_for_each(const EvaluatedValue& value);

/// Checks the `for_each` of an `import` block, which accepts any value that has elements.
std::optional<Finding> check_import_for_each(const EvaluatedValue& value);

/// Checks the `for_each` of a `dynamic` block.
std::optional<Finding> check_dynamic_for_each(const EvaluatedValue& value);

/// Checks a variable's `default` against its type and its `nullable` setting.
std::optional<Finding> check_default(const EvaluatedValue& value, const TypeConstraint& type,
                                     bool nullable);

/// Checks the `id` of an `import` block.
/// @param may_be_empty true for OpenTofu, which leaves an empty ID to the provider
std::optional<Finding> check_import_id(const EvaluatedValue& value, bool may_be_empty = false);

/// Checks an argument of `terraform_remote_state` against the rules that go beyond its schema.
std::optional<Finding> check_remote_state(std::string_view name, const EvaluatedValue& value);

/// Checks that a `condition` converts to a bool. It does not have to be true.
std::optional<Finding> check_condition(const EvaluatedValue& value);

/// Checks the `error_message` of a condition.
std::optional<Finding> check_error_message(const EvaluatedValue& value);

/// Checks the `condition` of a variable validation.
std::optional<Finding> check_validation_condition(const EvaluatedValue& value);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/functions/evaluator/argument_rules.ipp>
#endif
