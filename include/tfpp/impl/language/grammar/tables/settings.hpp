// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/language/grammar/tables/parts.hpp>

/// Rows for the blocks that set up a module: `terraform` and its nested blocks, OpenTofu's
/// `language`, and `provider`.
namespace tfpp {
namespace TFPP_VISIBLE grammar {

// terraform.required_providers

/// The attributes of an object in `required_providers`.
inline constexpr Argument provider_requirement_arguments[] = {
    // `source` and `version` must be strings; numbers are not converted here.
    {.name = "source"sv, .reading = Reading::literal_string, .since = {{0, 13}}},
    {.name = "version"sv, .reading = Reading::version_constraint},
    // Each is LOCAL_NAME.ALIAS.
    {.name = "configuration_aliases"sv, .reading = Reading::traversal_list, .since = {{0, 15}}},
};

inline constexpr BlockType required_providers_block{
    .name = "required_providers"sv,
    .content = Content::free_form,
    .rest = Reading::provider_requirement,
    .rest_name = NameKind::provider_local_name,
    .uniqueness = Uniqueness::module,
    .number = 40,
};

// terraform.cloud

inline constexpr Argument workspaces_arguments[] = {
    {.name = "name"sv, .reading = Reading::backend_argument, .excludes = "tags"sv},
    {.name = "tags"sv, .reading = Reading::backend_argument, .excludes = "name"sv},
    {.name = "project"sv, .reading = Reading::backend_argument, .since = {{1, 6}}},
};
inline constexpr BlockType workspaces_block{
    .name = "workspaces"sv,
    .arguments = workspaces_arguments,
    .number = 41,
};

inline constexpr Argument cloud_arguments[] = {
    {.name = "organization"sv, .reading = Reading::backend_argument},
    {.name = "hostname"sv, .reading = Reading::backend_argument},
    {.name = "token"sv, .reading = Reading::backend_argument},
};
inline constexpr NestedBlock cloud_blocks[] = {
    {.type = &workspaces_block, .occurrence = Occurrence::optional_once},
};
inline constexpr BlockType cloud_block{
    .name = "cloud"sv,
    .arguments = cloud_arguments,
    .blocks = cloud_blocks,
    .uniqueness = Uniqueness::module,
    .since = {{1, 1}},
    .number = 42,
};

// terraform.provider_meta

inline constexpr Label provider_meta_label[] = {
    {.name = "provider"sv, .kind = NameKind::provider_local_name},
};
inline constexpr BlockType provider_meta_block{
    .name = "provider_meta"sv,
    .labels = provider_meta_label,
    .content = Content::free_form,
    .uniqueness = Uniqueness::labels_in_module,
    .since = {{0, 13}},
    .number = 43,
};

// terraform.backend

inline constexpr BlockType backend_block{
    .name = "backend"sv,
    .labels = backend_label,
    .content = Content::open,
    .rest = Reading::backend_argument,
    .uniqueness = Uniqueness::module,
    .number = 44,
};

// terraform.state_store

inline constexpr Label state_store_provider_label[] = {
    {.name = "type"sv, .kind = NameKind::provider_local_name},
};
inline constexpr BlockType state_store_provider_block{
    .name = "provider"sv,
    .labels = state_store_provider_label,
    .content = Content::open,
    .rest = Reading::backend_argument,
    .reserved = "alias count depends_on for_each source lifecycle locals"sv,
    .since = experimental,
    .number = 45,
};

inline constexpr NestedBlock state_store_blocks[] = {
    {.type = &state_store_provider_block, .occurrence = Occurrence::exactly_once},
};
inline constexpr BlockType state_store_block{
    .name = "state_store"sv,
    .labels = backend_label,
    .content = Content::open,
    .rest = Reading::backend_argument,
    .blocks = state_store_blocks,
    .uniqueness = Uniqueness::module,
    .since = experimental,
    .number = 46,
};

// terraform.encryption (OpenTofu only). All values must be known before planning.

inline constexpr Since encryption_since{never, {1, 7}};

inline constexpr Argument key_provider_arguments[] = {
    {.name = "encrypted_metadata_alias"sv,
     .reading = Reading::literal_string,
     .since = {never, {1, 9}}},
};
/// A reference to another key provider may omit `${ }`: `key_provider.pbkdf2.main`.
inline constexpr BlockType key_provider_block{
    .name = "key_provider"sv,
    .labels = type_and_name_labels,
    .content = Content::open,
    .arguments = key_provider_arguments,
    .uniqueness = Uniqueness::labels,
    .since = encryption_since,
    .number = 47,
};

/// As in `key_provider_block`, a reference to a key provider may omit `${ }`.
inline constexpr BlockType encryption_method_block{
    .name = "method"sv,
    .labels = type_and_name_labels,
    .content = Content::open,
    .uniqueness = Uniqueness::labels,
    .since = encryption_since,
    .number = 48,
};

inline constexpr Argument encryption_target_arguments[] = {
    // The form is method.TYPE.NAME.
    {.name = "method"sv, .reading = Reading::traversal},
};
// Without `inline`, g++ 16 crashes under -fmodules-ts, which CMake passes by default.
extern inline const BlockType encryption_fallback_block;
inline constexpr NestedBlock encryption_target_blocks[] = {
    {.type = &encryption_fallback_block, .occurrence = Occurrence::optional_once},
};
/// A fallback may have a fallback of its own.
inline constexpr BlockType encryption_fallback_block{
    .name = "fallback"sv,
    .arguments = encryption_target_arguments,
    .blocks = encryption_target_blocks,
    .since = encryption_since,
    .number = 49,
};

inline constexpr Argument enforceable_target_arguments[] = {
    {.name = "method"sv, .reading = Reading::traversal},
    {.name = "enforced"sv, .reading = Reading::literal_bool},
};
inline constexpr BlockType encryption_state_block{
    .name = "state"sv,
    .arguments = enforceable_target_arguments,
    .blocks = encryption_target_blocks,
    .since = encryption_since,
    .number = 50,
};
inline constexpr BlockType encryption_plan_block{
    .name = "plan"sv,
    .arguments = enforceable_target_arguments,
    .blocks = encryption_target_blocks,
    .since = encryption_since,
    .number = 51,
};

inline constexpr BlockType encryption_default_block{
    .name = "default"sv,
    .arguments = encryption_target_arguments,
    .blocks = encryption_target_blocks,
    .since = encryption_since,
    .number = 52,
};
/// The label is the address of the data source, without `data.terraform_remote_state`.
inline constexpr Label remote_state_data_source_label[] = {
    {.name = "name"sv, .kind = NameKind::text},
};
inline constexpr BlockType remote_state_data_source_block{
    .name = "remote_state_data_source"sv,
    .labels = remote_state_data_source_label,
    .arguments = encryption_target_arguments,
    .blocks = encryption_target_blocks,
    .uniqueness = Uniqueness::labels,
    .since = encryption_since,
    .number = 53,
};
inline constexpr NestedBlock remote_state_data_sources_blocks[] = {
    {.type = &encryption_default_block, .occurrence = Occurrence::optional_once},
    {.type = &remote_state_data_source_block},
};
inline constexpr BlockType remote_state_data_sources_block{
    .name = "remote_state_data_sources"sv,
    .blocks = remote_state_data_sources_blocks,
    .since = encryption_since,
    .number = 54,
};

inline constexpr NestedBlock encryption_blocks[] = {
    {.type = &key_provider_block},
    {.type = &encryption_method_block},
    {.type = &encryption_state_block, .occurrence = Occurrence::optional_once},
    {.type = &encryption_plan_block, .occurrence = Occurrence::optional_once},
    {.type = &remote_state_data_sources_block, .occurrence = Occurrence::optional_once},
};
inline constexpr BlockType encryption_block{
    .name = "encryption"sv,
    .blocks = encryption_blocks,
    .uniqueness = Uniqueness::module,
    .since = encryption_since,
    .number = 55,
};

// terraform

inline constexpr Word terraform_editions[] = {{"TF2021"sv}};
inline constexpr Argument terraform_arguments[] = {
    // Every constraint in a module must be satisfied.
    {.name = "required_version"sv, .reading = Reading::version_constraint},
    // Releases reject every experiment. OpenTofu 1.13 and later ignore this and `language`.
    {.name = "experiments"sv, .reading = Reading::keyword_list},
    {.name = "language"sv,
     .reading = Reading::keyword,
     .since = {{0, 15}},
     .keywords = terraform_editions},
};
inline constexpr NestedBlock terraform_blocks[] = {
    {.type = &required_providers_block, .occurrence = Occurrence::optional_once},
    {.type = &backend_block,
     .occurrence = Occurrence::optional_once,
     .excludes = "cloud state_store"sv},
    {.type = &cloud_block,
     .occurrence = Occurrence::optional_once,
     .excludes = "backend state_store"sv},
    {.type = &state_store_block,
     .occurrence = Occurrence::optional_once,
     .excludes = "backend cloud"sv},
    {.type = &provider_meta_block},
    {.type = &encryption_block, .occurrence = Occurrence::optional_once},
};
inline constexpr BlockType terraform_block{
    .name = "terraform"sv,
    .arguments = terraform_arguments,
    .blocks = terraform_blocks,
    .merges = true,
    .number = 56,
};

// language (OpenTofu only)

inline constexpr Argument compatible_with_arguments[] = {
    {.name = "opentofu"sv, .reading = Reading::version_constraint},
};
/// At most one such block may set `opentofu`. Other arguments are meant for other software and are
/// ignored.
inline constexpr BlockType compatible_with_block{
    .name = "compatible_with"sv,
    .content = Content::free_form,
    .rest = Reading::literal_data,
    .arguments = compatible_with_arguments,
    .since = {never, {1, 12}},
    .number = 57,
};

inline constexpr Word opentofu_editions[] = {{"tofu2024"sv}};
inline constexpr Argument language_arguments[] = {
    {.name = "edition"sv, .reading = Reading::keyword, .keywords = opentofu_editions},
    {.name = "experiments"sv, .reading = Reading::keyword_list},
};
inline constexpr NestedBlock language_blocks[] = {{.type = &compatible_with_block}};
inline constexpr BlockType language_block{
    .name = "language"sv,
    .arguments = language_arguments,
    .blocks = language_blocks,
    .since = {never, {1, 12}},
    .number = 58,
};

// provider

inline constexpr Argument provider_arguments[] = {
    {.name = "alias"sv, .reading = Reading::literal_identifier},
    // Deprecated in favor of `required_providers`.
    {.name = "version"sv, .reading = Reading::version_constraint},
    {.name = "for_each"sv, .since = {never, {1, 9}}, .needs = "alias"sv, .role = Role::for_each},
};
inline constexpr NestedBlock provider_blocks[] = {
    {.type = &schema_escape_block, .occurrence = Occurrence::optional_once},
};
inline constexpr BlockType provider_block{
    .name = "provider"sv,
    .labels = provider_label,
    .content = Content::provider_schema,
    .arguments = provider_arguments,
    .blocks = provider_blocks,
    .reserved = "count depends_on for_each source lifecycle locals"sv,
    .uniqueness = Uniqueness::labels_and_identity,
    .identity = "alias"sv,
    .number = 59,
};

}  // namespace TFPP_VISIBLE grammar
}  // namespace tfpp
