// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/document.hpp>
#include <tfpp/impl/language/grammar/built_ins.hpp>

/// Derives `required_providers` entries from a document. Not part of <tfpp/tfpp.hpp>.
namespace tfpp {

/// Returns a `required_providers` entry for each provider that the document uses but does not
/// declare. Like Terraform, it assumes the source `hashicorp/NAME`.
///
///     doc.add(Terraform().block("required_providers", implied_providers(doc)));
///     // "terraform": { "required_providers": { "aws": { "source": "hashicorp/aws" } } }
///
/// The names come from resource types, `provider` blocks and meta-arguments, and provider
/// functions, in document order. Invalid provider names are skipped. Takes linear time.
///
/// @see https://developer.hashicorp.com/terraform/language/providers/requirements
[[nodiscard]] Body implied_providers(const Document& document);

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/view/implied_providers.ipp>
#endif
