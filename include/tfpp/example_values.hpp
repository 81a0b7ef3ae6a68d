// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/api/evaluate/budget.hpp>
#include <tfpp/api/evaluate/scope.hpp>
#include <tfpp/variable_values.hpp>

/// Generates a sample file of variable values from a document's `variable` blocks.
namespace tfpp {

/// Returns a value for each variable of a document: its default, or an empty placeholder of its
/// type. The variables' descriptions become the file's comment.
///
///     example_values(doc).save("example.tfvars.json");
///
///     { "//": "size: How many servers.", "env": "dev", "size": 0 }
///
/// Takes linear time.
/// @throws Error if a variable has an invalid type constraint.
/// @see https://developer.hashicorp.com/terraform/language/values/variables
[[nodiscard]] VariableValues example_values(const Document& document);

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/templates/example_values.ipp>
#endif
