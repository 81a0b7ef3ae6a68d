// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/types.hpp>
#include <tfpp/impl/base/compiler.hpp>

/// Rows shared by several parents: conditions, escape blocks, and the bodies that a provider or
/// backend defines.
namespace tfpp {
namespace TFPP_VISIBLE grammar {

// The `sv` suffix saves the compiler from computing the length of each literal.
using std::string_view_literals::operator""sv;

// Labels.

inline constexpr Label name_label[] = {{.name = "name"sv}};
inline constexpr Label type_label[] = {{.name = "type"sv}};
inline constexpr Label type_and_name_labels[] = {{.name = "type"sv}, {.name = "name"sv}};
inline constexpr Label provider_label[] = {
    {.name = "name"sv, .kind = NameKind::provider_local_name}};

// Conditions. They share their arguments, but differ in the objects they may refer to.

inline constexpr Argument condition_arguments[] = {
    {.name = "condition"sv, .required = true, .role = Role::condition},
    {.name = "error_message"sv, .required = true, .role = Role::error_message},
};

/// The condition must refer to the variable itself; see also `cross_object_validation_since`.
inline constexpr BlockType validation_block{
    .name = "validation"sv,
    .arguments = condition_arguments,
    .since = {{0, 13}},
    .number = 11,
};

inline constexpr BlockType precondition_block{
    .name = "precondition"sv,
    .arguments = condition_arguments,
    .since = {{1, 2}},
    .number = 12,
};

/// May refer to `self`.
inline constexpr BlockType postcondition_block{
    .name = "postcondition"sv,
    .arguments = condition_arguments,
    .since = {{1, 2}},
    .number = 13,
};

inline constexpr BlockType assert_block{
    .name = "assert"sv,
    .arguments = condition_arguments,
    .since = {{1, 5}},
    .number = 14,
};

// Escape blocks: their contents belong to the schema even if they are named like meta-arguments.

/// The escape block of `resource`, `data`, `ephemeral` and `provider`. Its nested blocks come after
/// those of the enclosing body.
inline constexpr BlockType schema_escape_block{
    .name = "_"sv,
    .content = Content::provider_schema,
    .reserved = "_"sv,
    .since = {{0, 15}},
    .number = 15,
};

/// The escape block of `module` and `provisioner`.
inline constexpr BlockType argument_escape_block{
    .name = "_"sv,
    .content = Content::declared_arguments,
    .reserved = "_"sv,
    .since = {{0, 15}},
    .number = 16,
};

// Bodies that a provider defines.

/// Any nested block that a provider schema defines. It has a label if the schema nests it as a map.
inline constexpr BlockType provider_nested_block{
    .name = ""sv,
    .content = Content::provider_schema,
    .number = 17,
};

inline constexpr Label key_label[] = {{.name = "key"sv, .kind = NameKind::text}};

/// The syntax of a block that a schema nests as a map. It is stored as a `provider_nested_block`.
inline constexpr BlockType provider_map_block{
    .name = ""sv,
    .labels = key_label,
    .content = Content::provider_schema,
    .number = 18,
};

/// A body that has not been added to a block yet, and so may contain anything.
inline constexpr BlockType unplaced_body{
    .name = ""sv,
    .content = Content::provider_schema,
    .number = 19,
};

/// The row of a moved-from block. It allows nothing.
inline constexpr BlockType moved_from_row{
    .name = ""sv,
    .number = 20,
};

/// The body of each block that a `dynamic` block generates.
inline constexpr BlockType dynamic_content_block{
    .name = "content"sv,
    .content = Content::provider_schema,
    .number = 21,
};

inline constexpr Label dynamic_labels[] = {{.name = "type"sv, .kind = NameKind::text}};
inline constexpr Argument dynamic_arguments[] = {
    {.name = "for_each"sv, .required = true, .role = Role::dynamic_for_each},
    {.name = "iterator"sv, .reading = Reading::literal_identifier},
    // Required if, and only if, the block type has labels.
    {.name = "labels"sv, .role = Role::generated_labels},
};
inline constexpr NestedBlock dynamic_blocks[] = {
    {.type = &dynamic_content_block, .occurrence = Occurrence::exactly_once},
};

/// Allowed, though not listed, in every body that has a provider schema. Order matters among all
/// blocks of the generated type, including static blocks, but not across types.
inline constexpr BlockType dynamic_block{
    .name = "dynamic"sv,
    .labels = dynamic_labels,
    .arguments = dynamic_arguments,
    .blocks = dynamic_blocks,
    .number = 22,
};

/// The `config` block of `list` and `action`.
inline constexpr BlockType config_block{
    .name = "config"sv,
    .content = Content::provider_schema,
    .since = {{1, 14}, never},
    .number = 23,
};

// Bodies that a backend defines.

/// Any nested block that a backend defines.
inline constexpr BlockType backend_nested_block{
    .name = ""sv,
    .content = Content::open,
    .rest = Reading::backend_argument,
    .number = 24,
};

/// Any nested block of a key provider or method of OpenTofu's encryption.
inline constexpr BlockType encryption_nested_block{
    .name = ""sv,
    .content = Content::open,
    .since = {never, {1, 7}},
    .number = 25,
};

inline constexpr Label backend_label[] = {{.name = "type"sv, .kind = NameKind::text}};

}  // namespace TFPP_VISIBLE grammar
}  // namespace tfpp
