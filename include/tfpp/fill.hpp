// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>

/// Fills a template: a Terraform file whose variables are the placeholders.
namespace tfpp {
inline namespace v1 {

/// Replaces variables everywhere in `document`, and removes their declarations. Other variables,
/// the order and the other blocks' comments stay. Takes time linear in the size of the result.
///
///     fill_variables(doc, {{"env", "prod"}});  // "${var.env}-db" becomes "prod-db"
///
/// @param values an object, map or struct with a value or an expression for each variable to
///   replace. Each is converted to its variable's type. References in `values` are not replaced.
/// @throws Error for an unknown name, a wrong type, a validation that fails or cannot be decided, a
///   literal for a sensitive or ephemeral variable, or a reference that a loop would capture. The
///   document is then unchanged.
void fill_variables(Document& document, const ValueView& values);

}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/meaning/fill/fill.ipp>
#endif
