// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/types.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/language/grammar/tables/changes.hpp>
#include <tfpp/impl/language/grammar/tables/parts.hpp>
#include <tfpp/impl/language/grammar/tables/resources.hpp>
#include <tfpp/impl/language/grammar/tables/settings.hpp>
#include <tfpp/impl/language/grammar/tables/tests.hpp>
#include <tfpp/impl/language/grammar/tables/values.hpp>

/// Rows for whole files. Every other row of the grammar is reachable from a file's row.
namespace tfpp {
namespace TFPP_VISIBLE grammar {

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
    .number = 7,
};

/// `terraform.tfvars.json`, `*.auto.tfvars.json`, and JSON files passed to `-var-file`.
inline constexpr BlockType tfvars_file{
    .name = ""sv,
    .content = Content::free_form,
    .rest = Reading::literal_data,
    .number = 8,
};

/// JSON files passed to `-backend-config`.
inline constexpr BlockType tfbackend_file{
    .name = ""sv,
    .content = Content::free_form,
    .rest = Reading::backend_argument,
    .number = 9,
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
    .number = 10,
};

}  // namespace TFPP_VISIBLE grammar
}  // namespace tfpp
