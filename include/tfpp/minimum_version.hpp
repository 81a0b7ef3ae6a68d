// SPDX-License-Identifier: BSL-1.0
#pragma once

// Finds the oldest Terraform or OpenTofu version that supports a configuration.

#include <tfpp/api/language/grammar/version_text.hpp>
#include <tfpp/check.hpp>

#include <string>

/// Finds the oldest version of Terraform or OpenTofu that a configuration works with.
namespace tfpp {

/// Returns the oldest version of Terraform or OpenTofu that supports every block, argument,
/// function and expression in a document. Use the result for `required_version` or as a target.
///
///     const std::string version = minimum_version(doc);                  // "1.5"
///     doc.add(Terraform().required_version(">= " + version));
///     check(doc, {.target = target(terraform, version)})
///
/// The result is never older than the kind of file: a test file needs Terraform 1.6.
/// The document's own `required_version` is ignored, and providers may need a newer version. Costs
/// a few calls to `check`.
/// @throws Error if no version of the product is sufficient. The message names the missing feature.
/// @see https://developer.hashicorp.com/terraform/language/expressions/version-constraints
[[nodiscard]] std::string minimum_version(const Document& document, Product product = terraform);

/// Returns the oldest version that supports all files of a module.
///
///     minimum_version({&network, &services}, opentofu)
[[nodiscard]] std::string minimum_version(const ModuleFiles& files, Product product = terraform);

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/check/minimum_version.ipp>
#endif
