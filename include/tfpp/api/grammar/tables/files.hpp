// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/grammar/types.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/language/grammar/tables/changes.hpp>
#include <tfpp/impl/language/grammar/tables/parts.hpp>
#include <tfpp/impl/language/grammar/tables/resources.hpp>
#include <tfpp/impl/language/grammar/tables/settings.hpp>
#include <tfpp/impl/language/grammar/tables/tests.hpp>
#include <tfpp/impl/language/grammar/tables/values.hpp>

#include <cstddef>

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

/// @private Every row, in the order of `BlockType::number`.
inline constexpr const BlockType* all_rows[] = {&moved_block,
                                                &removed_lifecycle_block,
                                                &removed_block,
                                                &import_block,
                                                &scoped_data_block,
                                                &check_block,
                                                &module_file,
                                                &tfvars_file,
                                                &tfbackend_file,
                                                &query_file,
                                                &validation_block,
                                                &precondition_block,
                                                &postcondition_block,
                                                &assert_block,
                                                &schema_escape_block,
                                                &argument_escape_block,
                                                &provider_nested_block,
                                                &provider_map_block,
                                                &unplaced_body,
                                                &moved_from_row,
                                                &dynamic_content_block,
                                                &dynamic_block,
                                                &config_block,
                                                &backend_nested_block,
                                                &encryption_nested_block,
                                                &action_trigger_block,
                                                &resource_lifecycle_block,
                                                &data_lifecycle_block,
                                                &ephemeral_lifecycle_block,
                                                &connection_block,
                                                &provisioner_block,
                                                &local_exec_block,
                                                &remote_exec_block,
                                                &file_provisioner_block,
                                                &resource_block,
                                                &data_block,
                                                &ephemeral_block,
                                                &list_block,
                                                &action_block,
                                                &required_providers_block,
                                                &workspaces_block,
                                                &cloud_block,
                                                &provider_meta_block,
                                                &backend_block,
                                                &state_store_provider_block,
                                                &state_store_block,
                                                &key_provider_block,
                                                &encryption_method_block,
                                                &encryption_fallback_block,
                                                &encryption_state_block,
                                                &encryption_plan_block,
                                                &encryption_default_block,
                                                &remote_state_data_source_block,
                                                &remote_state_data_sources_block,
                                                &encryption_block,
                                                &terraform_block,
                                                &compatible_with_block,
                                                &language_block,
                                                &provider_block,
                                                &override_resource_block,
                                                &override_data_block,
                                                &override_ephemeral_block,
                                                &override_module_block,
                                                &mock_resource_block,
                                                &mock_data_block,
                                                &mock_ephemeral_block,
                                                &mock_provider_block,
                                                &variables_block,
                                                &run_module_block,
                                                &plan_options_block,
                                                &run_backend_block,
                                                &run_block,
                                                &test_block,
                                                &test_provider_block,
                                                &test_file,
                                                &mock_file,
                                                &variable_block,
                                                &output_block,
                                                &locals_block,
                                                &module_lifecycle_block,
                                                &module_block};

/// @private Returns this binary's copy of a stored row, for programs that compare its address.
inline const BlockType& own_row(const BlockType& row) noexcept { return *all_rows[row.number - 1]; }

}  // namespace grammar
}  // namespace tfpp
