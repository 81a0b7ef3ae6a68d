// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/grammar.hpp>

#include <string_view>

/// The provider, resource types and functions that Terraform itself implements.
///
///     implied_local_name("aws_instance");                         // "aws"
///     find_built_in_resource(resource_block, "terraform_data");   // not null
///     is_impure_function("uuid");                                 // true
///
/// @see https://developer.hashicorp.com/terraform/language/resources/terraform-data
namespace tfpp::detail {

/// The parts of `terraform.io/builtin/terraform`, the source address of the built-in provider.
inline constexpr std::string_view built_in_host = "terraform.io";
inline constexpr std::string_view built_in_namespace = "builtin";
inline constexpr std::string_view built_in_provider = "terraform";

/// Returns the local name of the provider that a resource type implies: `aws` for `aws_instance`.
[[nodiscard]] constexpr std::string_view implied_local_name(std::string_view type) noexcept {
  return type.substr(0, type.find('_'));
}

/// The built-in resource type, and its only argument that replaces an object.
inline constexpr std::string_view data_resource_type = "terraform_data";
/// See `data_resource_type`.
inline constexpr std::string_view replacement_trigger = "triggers_replace";
/// Its argument that it passes on, and the attribute that has the value after an apply.
inline constexpr std::string_view data_resource_input = "input";
/// See `data_resource_input`.
inline constexpr std::string_view data_resource_output = "output";

/// A resource type or data source of the built-in provider.
struct BuiltInResource {
  const grammar::BlockType* block = nullptr;
  std::string_view type{};
  grammar::Since since{};
};

inline constexpr BuiltInResource built_in_resources[] = {
    {&grammar::resource_block, data_resource_type, grammar::terraform_data_since},
    {&grammar::data_block, "terraform_remote_state"},
};

/// Returns the built-in resource that is declared by a `block` whose first label is `type`, or
/// null.
[[nodiscard]] constexpr const BuiltInResource* find_built_in_resource(
    const grammar::BlockType& block, std::string_view type) noexcept {
  for (const BuiltInResource& resource : built_in_resources) {
    if (resource.block == block && resource.type == type) return &resource;
  }
  return nullptr;
}

/// Returns whether `type`, a backend or a built-in resource type, has a nested block called `name`.
[[nodiscard]] constexpr bool has_built_in_block(std::string_view type,
                                                std::string_view name) noexcept {
  if (name == "assume_role") return type == "cos" || type == "oss";
  return (name == "workspaces" && type == "remote") || (name == "exec" && type == "kubernetes") ||
         (name == "store" && type == data_resource_type);
}

/// Returns whether the result of a function changes with each call, and so is unknown in a plan.
[[nodiscard]] constexpr bool is_impure_function(std::string_view name) noexcept {
  return grammar::has_word("bcrypt timestamp uuid", name);
}

}  // namespace tfpp::detail
