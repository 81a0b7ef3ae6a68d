// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/types.hpp>

/// The versions that introduced language features other than blocks, arguments and functions.
/// Blocks and arguments carry their version in `tables/`, functions in `function_table.hpp`.
/// Each constant is `{Terraform, OpenTofu}`.
///
/// @see https://github.com/hashicorp/terraform/blob/main/CHANGELOG.md
/// @see https://github.com/opentofu/opentofu/blob/main/CHANGELOG.md
#include <string_view>

namespace tfpp::grammar {

/// The functions `list` and `map` exist only to report that they were removed.
inline constexpr Since removed_functions_since{{0, 15}};
/// Returns whether a function exists only to report that it was removed.
///
///     is_removed_function("list");  // true
constexpr bool is_removed_function(std::string_view name) noexcept {
  return name == "list" || name == "map";
}

/// Object types may have `optional(...)` attributes.
inline constexpr Since optional_attributes_since{{1, 3}};

/// The built-in provider has the resource type `terraform_data`.
inline constexpr Since terraform_data_since{{1, 4}};

/// The `id` of an import is an expression rather than a literal string.
inline constexpr Since import_id_expression_since{{1, 6}};

/// Function names may have a namespace: `core::upper`, `provider::aws::arn_parse`.
inline constexpr Since scoped_functions_since{{1, 8}, {1, 7}};

/// The validation of a variable may refer to objects other than that variable.
inline constexpr Since cross_object_validation_since{{1, 9}, {1, 9}};

/// Expressions may refer to `terraform.applying`.
inline constexpr Since applying_since{{1, 10}, {1, 11}};

/// Resources may set write-only arguments.
inline constexpr Since write_only_since{{1, 11}, {1, 11}};

/// An ephemeral output may have a value that is not ephemeral.
inline constexpr Since any_ephemeral_output_value_since{{1, 12}};

/// `terraform_data` has the block `store`.
inline constexpr Since data_store_since{{1, 16}, never};

/// `&&` and `||` ignore the errors of an operand that cannot change the result.
inline constexpr Since short_circuit_since{{1, 12}, {1, 10}};

/// Expressions may refer to the object `tofu`, which has the attributes of `terraform`.
inline constexpr Since tofu_object_since{never, {1, 8}};
/// A module includes its `.tofu` files.
inline constexpr Since tofu_files_since{never, {1, 8}};
/// The backends `artifactory`, `etcd`, `etcdv3`, `manta` and `swift` no longer exist.
inline constexpr Since removed_backends_since{{1, 3}};
/// The `variables` blocks of a test file may call functions.
inline constexpr Since test_variable_functions_since{{1, 7}, {1, 11}};
/// The top-level `variables` of a test file may refer to a variable from outside that file.
inline constexpr Since test_variable_references_since{{1, 8}, {1, 6}};
/// They may refer to each other. OpenTofu allows that only if the module declares the variable.
inline constexpr Since test_variable_chains_since{{1, 13}, never};
/// They may refer to the outputs of a run.
inline constexpr Since test_variable_runs_since{{1, 13}, {1, 11}};
/// The `variables` of a run may refer to a top-level one that the module does not declare.
inline constexpr Since undeclared_test_variables_since{{1, 6}, never};
/// An assertion in a test file may refer to the outputs of an earlier run.
inline constexpr Since asserted_runs_since{{1, 6}, never};
/// The target of an override may have an instance key.
inline constexpr Since instance_target_since{{}, {1, 13}};
/// The target of an override may have `[*]` in place of a key.
inline constexpr Since wildcard_target_since{never, {1, 13}};
/// The `s3` backend takes a role only in `assume_role`.
inline constexpr Since nested_role_since{{1, 10}, never};
/// Validation, and not only initialization, rejects an unknown backend type.
inline constexpr Since validated_backend_since{{1, 15}, never};
/// `required_version` no longer limits the version of OpenTofu in every file.
inline constexpr Since required_version_ignored_since{never, {1, 12}};
/// An `import` block in a child module is not an error. It has no effect before
/// `nested_imports_since`.
inline constexpr Since tolerated_nested_imports_since{{1, 15}, never};
/// Child modules may contain `import` blocks.
inline constexpr Since nested_imports_since{{1, 16}, never};

/// `caller`, in the `config` of an action, is the resource that triggers the action. Earlier
/// versions read the word as an ordinary resource type.
inline constexpr Since caller_since{{1, 16}, never};

/// `source` and `version` in a `required_providers` object may be templates that refer to
/// constants. An entry that is only a version string stays literal.
inline constexpr Since provider_requirement_expressions_since{{1, 17}, never};

/// The namespace of a provider may contain underscores.
inline constexpr Since namespace_underscores_since{{1, 16}, never};
/// A connection of the type `winrm` fails.
inline constexpr Since removed_winrm_since{never, {1, 13}};

/// The `chain` of a key provider may name another key provider without `${ }`.
inline constexpr Since bare_chain_since{never, {1, 12}};

/// Validation knows the types of the attributes of a resource without `count` and `for_each`.
inline constexpr Since validated_resource_types_since{{1, 15}, never};

/// Between these versions, the caller of a module may not see that an output declares `sensitive`.
inline constexpr Since dropped_output_marks_since{{1, 8}, never};
inline constexpr Since restored_output_marks_since{{1, 13}, never};

/// The `experiments` argument is ignored rather than rejected.
inline constexpr Since experiments_ignored_since{never, {1, 13}};

}  // namespace tfpp::grammar
