// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/language/grammar/tables/parts.hpp>
#include <tfpp/impl/language/grammar/tables/resources.hpp>

/// Rows for the blocks that act on existing objects: `moved`, `removed`, `import` and `check`.
namespace tfpp {
namespace TFPP_VISIBLE grammar {

// moved

inline constexpr Argument moved_arguments[] = {
    {.name = "from"sv, .reading = Reading::traversal, .required = true},
    {.name = "to"sv, .reading = Reading::traversal, .required = true},
};
inline constexpr BlockType moved_block{
    .name = "moved"sv,
    .arguments = moved_arguments,
    .identity = "from"sv,
    .since = {{1, 1}},
    .number = 1,
};

// removed

inline constexpr Argument removed_lifecycle_arguments[] = {
    {.name = "destroy"sv, .reading = Reading::literal_bool},
};
inline constexpr BlockType removed_lifecycle_block{
    .name = "lifecycle"sv,
    .arguments = removed_lifecycle_arguments,
    .since = {{1, 7}, {1, 10}},
    .number = 2,
};

inline constexpr Argument removed_arguments[] = {
    // Allows neither instance keys nor the prefix `resource.`.
    {.name = "from"sv, .reading = Reading::traversal, .required = true},
};
inline constexpr NestedBlock removed_blocks[] = {
    // Terraform accepts several and uses the last `destroy`; OpenTofu accepts only one.
    {.type = &removed_lifecycle_block},
    // `when` must be `destroy`.
    {.type = &provisioner_block, .since = {{1, 9}, {1, 10}}},
    {.type = &connection_block, .occurrence = Occurrence::optional_once, .since = {{1, 9}, never}},
};
inline constexpr BlockType removed_block{
    .name = "removed"sv,
    .arguments = removed_arguments,
    .blocks = removed_blocks,
    .identity = "from"sv,
    .since = {{1, 7}, {1, 7}},
    .number = 3,
};

// import

inline constexpr Argument import_arguments[] = {
    // Before 1.7, an index must be constant.
    {.name = "to"sv, .reading = Reading::native_expression, .required = true},
    // Literal in Terraform 1.5.
    {.name = "id"sv, .required = true, .excludes = "identity"sv, .role = Role::import_id},
    {.name = "identity"sv, .since = {{1, 12}, {1, 12}}, .excludes = "id"sv},
    {.name = "for_each"sv, .since = {{1, 7}, {1, 7}}, .role = Role::import_for_each},
    {.name = "provider"sv, .reading = Reading::provider_reference},
};
inline constexpr BlockType import_block{
    .name = "import"sv,
    .arguments = import_arguments,
    .uniqueness = Uniqueness::identity,
    .identity = "to"sv,
    .multiplied_by = "for_each"sv,
    .since = {{1, 5}},
    .number = 4,
};

// check

inline constexpr Argument scoped_data_arguments[] = {
    {.name = "provider"sv, .reading = Reading::provider_reference},
    {.name = "depends_on"sv, .reading = Reading::traversal_list, .role = Role::dependencies},
};
inline constexpr NestedBlock scoped_data_blocks[] = {
    {.type = &schema_escape_block, .occurrence = Occurrence::optional_once},
};
inline constexpr BlockType scoped_data_block{
    .name = "data"sv,
    .labels = type_and_name_labels,
    .content = Content::provider_schema,
    .arguments = scoped_data_arguments,
    .blocks = scoped_data_blocks,
    .reserved = "count for_each lifecycle locals"sv,
    .uniqueness = Uniqueness::labels_in_module,
    .number = 5,
};

inline constexpr NestedBlock check_blocks[] = {
    {.type = &scoped_data_block, .occurrence = Occurrence::optional_once},
    {.type = &assert_block, .occurrence = Occurrence::at_least_once},
};
inline constexpr BlockType check_block{
    .name = "check"sv,
    .labels = name_label,
    .blocks = check_blocks,
    .uniqueness = Uniqueness::labels,
    .since = {{1, 5}},
    .number = 6,
};

}  // namespace TFPP_VISIBLE grammar
}  // namespace tfpp
