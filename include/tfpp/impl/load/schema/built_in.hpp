// SPDX-License-Identifier: BSL-1.0
// The schema of `terraform.io/builtin/terraform`.
#pragma once

#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/api/load/schema/schemas.hpp>
#include <tfpp/write_options.hpp>

namespace tfpp::detail {

/// Returns the schema of the provider that is built into Terraform. `check` always uses it.
///
///     built_in_schema().find(SchemaKind::resource, "terraform_data")["id"].is_read_only();  // true
///
/// @param target the product and version; by default, the latest Terraform
/// @see https://developer.hashicorp.com/terraform/language/resources/terraform-data
[[nodiscard]] const ProviderSchema& built_in_schema(const Target& target = {});

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/load/schema/built_in.ipp>
#endif
