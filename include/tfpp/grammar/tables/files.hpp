// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar/tables/changes.hpp>
#include <tfpp/grammar/tables/parts.hpp>
#include <tfpp/grammar/tables/resources.hpp>
#include <tfpp/grammar/tables/settings.hpp>
#include <tfpp/grammar/tables/tests.hpp>
#include <tfpp/grammar/tables/values.hpp>
#include <tfpp/grammar/types.hpp>

/// Rows for whole files. Every other row of the grammar is reachable from a file's row.
namespace tfpp {
inline namespace v1 {
namespace grammar {

inline constexpr NestedBlock module_file_blocks[] = {
    {.type = &terraform_block}, {.type = &language_block}, {.type = &provider_block},
    {.type = &variable_block},  {.type = &locals_block},   {.type = &output_block},
    {.type = &module_block},    {.type = &resource_block}, {.type = &data_block},
    {.type = &ephemeral_block}, {.type = &action_block},   {.type = &moved_block},
    {.type = &removed_block},   {.type = &import_block},   {.type = &check_block},
};
/// `*.tf.json`, and OpenTofu's `*.tofu.json`. Override files may omit required arguments.
inline constexpr BlockType module_file{
    .name = ""sv,
    .blocks = module_file_blocks,
    .reserved = "required_providers"sv,
};

/// `terraform.tfvars.json`, `*.auto.tfvars.json`, and JSON files passed to `-var-file`.
inline constexpr BlockType tfvars_file{
    .name = ""sv,
    .content = Content::free_form,
    .rest = Reading::literal_data,
};

/// JSON files passed to `-backend-config`.
inline constexpr BlockType tfbackend_file{
    .name = ""sv,
    .content = Content::free_form,
    .rest = Reading::backend_argument,
};

inline constexpr NestedBlock query_file_blocks[] = {
    {.type = &list_block},
    {.type = &provider_block},
    {.type = &variable_block},
    {.type = &locals_block},
};
/// `*.tfquery.json`.
inline constexpr BlockType query_file{
    .name = ""sv,
    .blocks = query_file_blocks,
    .since = {{1, 14}, never},
};

}  // namespace grammar
}  // namespace v1
}  // namespace tfpp
