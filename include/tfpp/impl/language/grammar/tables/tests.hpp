// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/language/grammar/tables/parts.hpp>
#include <tfpp/impl/language/grammar/tables/settings.hpp>
#include <tfpp/impl/language/grammar/tables/values.hpp>

/// Rows for test files and mock data files.
namespace tfpp {
namespace TFPP_VISIBLE grammar {

// Overrides in test files, runs and mock providers.

inline constexpr Since mocks_since{{1, 7}, {1, 8}};
inline constexpr Since ephemeral_mocks_since{{1, 17}, never};
inline constexpr Word test_commands[] = {{"plan"sv}, {"apply"sv}};
inline constexpr Argument override_during{
    .name = "override_during"sv,
    .reading = Reading::keyword,
    .since = {{1, 11}, never},
    .keywords = test_commands,
};

inline constexpr Argument override_during_ephemeral{
    .name = "override_during"sv,
    .reading = Reading::keyword,
    .since = ephemeral_mocks_since,
    .keywords = test_commands,
};

inline constexpr Argument override_resource_arguments[] = {
    {.name = "target"sv, .reading = Reading::traversal, .required = true},
    {.name = "values"sv, .reading = Reading::mock_data},
    override_during,
};
inline constexpr BlockType override_resource_block{
    .name = "override_resource"sv,
    .arguments = override_resource_arguments,
    .uniqueness = Uniqueness::identity,
    .identity = "target"sv,
    .since = mocks_since,
    .number = 60,
};
inline constexpr BlockType override_data_block{
    .name = "override_data"sv,
    .arguments = override_resource_arguments,
    .uniqueness = Uniqueness::identity,
    .identity = "target"sv,
    .since = mocks_since,
    .number = 61,
};
/// Ephemeral resources can be overridden only for mock providers.
inline constexpr Argument override_ephemeral_arguments[] = {
    {.name = "target"sv, .reading = Reading::traversal, .required = true},
    {.name = "values"sv, .reading = Reading::mock_data},
    override_during_ephemeral,
};
inline constexpr BlockType override_ephemeral_block{
    .name = "override_ephemeral"sv,
    .arguments = override_ephemeral_arguments,
    .uniqueness = Uniqueness::identity,
    .identity = "target"sv,
    .since = ephemeral_mocks_since,
    .number = 62,
};

inline constexpr Argument override_module_arguments[] = {
    {.name = "target"sv, .reading = Reading::traversal, .required = true},
    {.name = "outputs"sv, .reading = Reading::mock_data},
    override_during,
};
inline constexpr BlockType override_module_block{
    .name = "override_module"sv,
    .arguments = override_module_arguments,
    .uniqueness = Uniqueness::identity,
    .identity = "target"sv,
    .since = mocks_since,
    .number = 63,
};

// mock_provider

inline constexpr Argument mock_resource_arguments[] = {
    {.name = "defaults"sv, .reading = Reading::mock_data},
    override_during,
};
inline constexpr BlockType mock_resource_block{
    .name = "mock_resource"sv,
    .labels = type_label,
    .arguments = mock_resource_arguments,
    .uniqueness = Uniqueness::labels,
    .since = mocks_since,
    .number = 64,
};
inline constexpr BlockType mock_data_block{
    .name = "mock_data"sv,
    .labels = type_label,
    .arguments = mock_resource_arguments,
    .uniqueness = Uniqueness::labels,
    .since = mocks_since,
    .number = 65,
};
inline constexpr Argument mock_ephemeral_arguments[] = {
    {.name = "defaults"sv, .reading = Reading::mock_data},
    override_during_ephemeral,
};
inline constexpr BlockType mock_ephemeral_block{
    .name = "mock_ephemeral"sv,
    .labels = type_label,
    .arguments = mock_ephemeral_arguments,
    .uniqueness = Uniqueness::labels,
    .since = ephemeral_mocks_since,
    .number = 66,
};

inline constexpr Argument mock_provider_arguments[] = {
    {.name = "alias"sv, .reading = Reading::literal_identifier},
    {.name = "source"sv, .reading = Reading::literal_string, .since = {{1, 7}, never}},
    {.name = "for_each"sv, .since = {never, {1, 11}}, .needs = "alias"sv, .role = Role::for_each},
    override_during,
};
inline constexpr NestedBlock mock_blocks[] = {
    {.type = &mock_resource_block},
    {.type = &mock_data_block},
    {.type = &mock_ephemeral_block},
    {.type = &override_resource_block, .since = {{1, 7}, {1, 9}}},
    {.type = &override_data_block, .since = {{1, 7}, {1, 9}}},
    {.type = &override_ephemeral_block},
};
/// Shares its namespace with the `provider` blocks of the file.
inline constexpr BlockType mock_provider_block{
    .name = "mock_provider"sv,
    .labels = provider_label,
    .arguments = mock_provider_arguments,
    .blocks = mock_blocks,
    .uniqueness = Uniqueness::labels_and_identity,
    .identity = "alias"sv,
    .since = mocks_since,
    .number = 67,
};

// run

/// Variable values for a test file or a `run`.
inline constexpr BlockType variables_block{
    .name = "variables"sv,
    .content = Content::free_form,
    .uniqueness = Uniqueness::labels,
    .number = 68,
};

inline constexpr Argument run_module_arguments[] = {
    // Literal even in versions where the source of a module call is an expression.
    {.name = "source"sv, .reading = Reading::literal_string, .required = true},
    {.name = "version"sv, .reading = Reading::version_constraint},
};
inline constexpr BlockType run_module_block{
    .name = "module"sv,
    .arguments = run_module_arguments,
    .number = 69,
};

inline constexpr Word plan_modes[] = {{"normal"sv}, {"refresh-only"sv}};
inline constexpr Argument plan_options_arguments[] = {
    {.name = "mode"sv, .reading = Reading::keyword, .keywords = plan_modes},
    // Must not be false in refresh-only mode.
    {.name = "refresh"sv, .reading = Reading::literal_bool},
    {.name = "replace"sv, .reading = Reading::traversal_list},
    {.name = "target"sv, .reading = Reading::traversal_list},
};
inline constexpr BlockType plan_options_block{
    .name = "plan_options"sv,
    .arguments = plan_options_arguments,
    .number = 70,
};

/// The backend that holds the initial state of a run.
inline constexpr BlockType run_backend_block{
    .name = "backend"sv,
    .labels = backend_label,
    .content = Content::open,
    .rest = Reading::backend_argument,
    .since = experimental,
    .number = 71,
};

inline constexpr Argument run_arguments[] = {
    {.name = "command"sv, .reading = Reading::keyword, .keywords = test_commands},
    {.name = "providers"sv, .reading = Reading::provider_references},
    {.name = "expect_failures"sv,
     .reading = Reading::traversal_list,
     .role = Role::expected_failures},
    {.name = "state_key"sv, .reading = Reading::literal_string, .since = {{1, 11}, never}},
    {.name = "parallel"sv, .reading = Reading::literal_bool, .since = {{1, 12}, never}},
    {.name = "skip_cleanup"sv, .reading = Reading::literal_bool, .since = experimental},
};
inline constexpr NestedBlock run_blocks[] = {
    {.type = &assert_block},
    {.type = &variables_block, .occurrence = Occurrence::optional_once},
    {.type = &run_module_block, .occurrence = Occurrence::optional_once},
    {.type = &plan_options_block, .occurrence = Occurrence::optional_once},
    {.type = &override_resource_block},
    {.type = &override_data_block},
    {.type = &override_module_block},
    {.type = &run_backend_block, .occurrence = Occurrence::optional_once},
};
inline constexpr BlockType run_block{
    .name = "run"sv,
    .labels = name_label,
    .arguments = run_arguments,
    .blocks = run_blocks,
    .uniqueness = Uniqueness::labels,
    .ordered = true,
    .number = 72,
};

// test

inline constexpr Argument test_arguments[] = {
    {.name = "parallel"sv, .reading = Reading::literal_bool},
    {.name = "skip_cleanup"sv, .reading = Reading::literal_bool, .since = experimental},
};
inline constexpr BlockType test_block{
    .name = "test"sv,
    .arguments = test_arguments,
    .uniqueness = Uniqueness::labels,
    .since = {{1, 12}, never},
    .number = 73,
};

// provider

inline constexpr Argument test_provider_arguments[] = {
    {.name = "alias"sv, .reading = Reading::literal_identifier},
    // Terraform 1.9 and later reject it. Earlier versions and OpenTofu only warn.
    {.name = "version"sv, .reading = Reading::version_constraint, .since = {never, {}}},
    {.name = "for_each"sv, .since = {never, {1, 9}}, .needs = "alias"sv, .role = Role::for_each},
};
inline constexpr BlockType test_provider_block{
    .name = "provider"sv,
    .labels = provider_label,
    .content = Content::provider_schema,
    .arguments = test_provider_arguments,
    .blocks = provider_blocks,
    .reserved = "version count depends_on for_each source lifecycle locals"sv,
    .uniqueness = Uniqueness::labels_and_identity,
    .identity = "alias"sv,
    .number = 74,
};

// The files.

inline constexpr NestedBlock test_file_blocks[] = {
    {.type = &test_block, .occurrence = Occurrence::optional_once},
    {.type = &variable_block, .since = {{1, 13}, never}},
    {.type = &variables_block, .occurrence = Occurrence::optional_once},
    {.type = &test_provider_block},
    {.type = &mock_provider_block},
    {.type = &override_resource_block},
    {.type = &override_data_block},
    {.type = &override_module_block},
    {.type = &run_block},
};
/// `*.tftest.json`, and OpenTofu's `*.tofutest.json`.
inline constexpr BlockType test_file{
    .name = ""sv,
    .blocks = test_file_blocks,
    .since = {{1, 6}},
    .number = 75,
};

/// `*.tfmock.json`, which a `mock_provider` refers to by `source`.
inline constexpr BlockType mock_file{
    .name = ""sv,
    .blocks = mock_blocks,
    .since = {{1, 7}, never},
    .number = 76,
};

}  // namespace TFPP_VISIBLE grammar
}  // namespace tfpp
