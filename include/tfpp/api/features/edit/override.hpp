// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/block_view.hpp>
#include <tfpp/api/features/edit/override_problem.hpp>

#include <vector>

/// Defines `apply_override`, which follows `Module.mergeFile` in Terraform's source.
namespace tfpp {

/// Applies an override file to a module, as Terraform does for `override.tf.json` and
/// `*_override.tf.json`. Apply several override files in the order of their names.
///
///     for (const OverrideProblem& problem : apply_override(base, override))
///       std::cerr << problem.address << ": " << problem.summary << '\n';
///
/// - An argument replaces the argument of the same name. This also applies inside `locals`,
///   `required_providers` and `lifecycle`.
/// - Nested blocks replace all blocks of the same type, including `dynamic` blocks that generate
///   it. Provisioners replace all provisioners.
/// - The override's `required_version` constraints replace all others. `backend` and `cloud`
///   replace each other.
/// - `count` takes precedence over `for_each`, and `ignore_changes = all` cannot be narrowed.
/// - `removed`, `ephemeral`, `provider_meta`, `experiments` and `replace_triggered_by` are ignored.
/// - In a body defined by a provider, `[]` and `null` are arguments unless the base has blocks of
///   that name.
/// - Comments in the override are dropped, except inside nested blocks.
///
/// Parts that Terraform would reject are skipped and returned as problems; everything else is
/// applied. Takes linear time unless the same block is overridden many times.
///
/// @see https://developer.hashicorp.com/terraform/language/files/override
[[nodiscard]] std::vector<OverrideProblem> apply_override(Document& base, const Document& override);

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/edit/override.ipp>
#endif
