// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/language/grammar/tables/parts.hpp>

/// Rows for the blocks that carry values into, through and out of a module: `variable`, `locals`,
/// `module` and `output`.
namespace tfpp {
namespace TFPP_VISIBLE grammar {

// variable

/// Variables are set as arguments of a `module` block, which reserves these names.
inline constexpr Word rejected_variable_names[] = {
    {"source"sv},
    {"version"sv},
    {"providers"sv},
    {"count"sv},
    {"for_each"sv},
    {"depends_on"sv},
    {"lifecycle"sv},
    {"locals"sv},
    {"provider"sv},
    {"_"sv, {{0, 15}}},
    {"ignore_nested_deprecations"sv, {{1, 15}, never}},
};
inline constexpr Label variable_label[] = {{.name = "name"sv, .rejected = rejected_variable_names}};

inline constexpr Argument variable_arguments[] = {
    // Bare `list` and `map` are valid types here.
    {.name = "type"sv, .reading = Reading::type_expression},
    {.name = "default"sv, .reading = Reading::literal_data},
    {.name = "description"sv, .reading = Reading::literal_string},
    {.name = "sensitive"sv, .reading = Reading::literal_bool, .since = {{0, 14}}},
    {.name = "nullable"sv, .reading = Reading::literal_bool, .since = {{1, 1}}},
    {.name = "ephemeral"sv, .reading = Reading::literal_bool, .since = {{1, 10}, {1, 11}}},
    {.name = "deprecated"sv, .reading = Reading::literal_string, .since = {{1, 15}, {1, 10}}},
    // Terraform rejects a constant that is sensitive or ephemeral.
    {.name = "const"sv, .reading = Reading::literal_bool, .since = {{1, 15}, {1, 12}}},
};
inline constexpr NestedBlock variable_blocks[] = {{.type = &validation_block}};
inline constexpr BlockType variable_block{
    .name = "variable"sv,
    .labels = variable_label,
    .arguments = variable_arguments,
    .blocks = variable_blocks,
    .uniqueness = Uniqueness::labels,
    .number = 77,
};

// output

inline constexpr Argument output_arguments[] = {
    {.name = "value"sv, .required = true},
    {.name = "description"sv, .reading = Reading::literal_string},
    {.name = "sensitive"sv, .reading = Reading::literal_bool},
    {.name = "ephemeral"sv, .reading = Reading::literal_bool, .since = {{1, 10}, {1, 11}}},
    {.name = "depends_on"sv, .reading = Reading::traversal_list, .role = Role::dependencies},
    // Unlike in a variable, bare `list` and `map` are not valid types here.
    {.name = "type"sv, .reading = Reading::type_expression, .since = {{1, 15}, never}},
    {.name = "deprecated"sv, .reading = Reading::literal_string, .since = {{1, 15}, {1, 10}}},
};
inline constexpr NestedBlock output_blocks[] = {{.type = &precondition_block}};
inline constexpr BlockType output_block{
    .name = "output"sv,
    .labels = name_label,
    .arguments = output_arguments,
    .blocks = output_blocks,
    .reserved = "postcondition"sv,
    .uniqueness = Uniqueness::labels,
    .number = 78,
};

// locals

inline constexpr BlockType locals_block{
    .name = "locals"sv,
    .content = Content::free_form,
    .rest_name = NameKind::identifier,
    .uniqueness = Uniqueness::arguments,
    .merges = true,
    .number = 79,
};

// module

inline constexpr Argument module_lifecycle_arguments[] = {
    // Conflicts with the module's `count` and `for_each`.
    {.name = "enabled"sv, .role = Role::enabled},
};
inline constexpr BlockType module_lifecycle_block{
    .name = "lifecycle"sv,
    .arguments = module_lifecycle_arguments,
    .since = {never, {1, 11}},
    .number = 80,
};

inline constexpr Argument module_arguments[] = {
    {.name = "source"sv, .reading = Reading::module_address, .required = true},
    // If present, `source` must be a registry address.
    {.name = "version"sv, .reading = Reading::module_version},
    {.name = "count"sv, .since = {{0, 13}}, .excludes = "for_each"sv, .role = Role::count},
    {.name = "for_each"sv, .since = {{0, 13}}, .excludes = "count"sv, .role = Role::for_each},
    {.name = "depends_on"sv,
     .reading = Reading::traversal_list,
     .since = {{0, 13}},
     .role = Role::dependencies},
    {.name = "providers"sv, .reading = Reading::provider_references},
    {.name = "ignore_nested_deprecations"sv, .since = {{1, 15}, never}},
};
inline constexpr NestedBlock module_blocks[] = {
    {.type = &module_lifecycle_block, .occurrence = Occurrence::optional_once},
    {.type = &argument_escape_block, .occurrence = Occurrence::optional_once},
};
inline constexpr BlockType module_block{
    .name = "module"sv,
    .labels = name_label,
    .content = Content::declared_arguments,
    .arguments = module_arguments,
    .blocks = module_blocks,
    .reserved = "lifecycle locals provider"sv,
    .uniqueness = Uniqueness::labels,
    .number = 81,
};

}  // namespace TFPP_VISIBLE grammar
}  // namespace tfpp
