// SPDX-License-Identifier: BSL-1.0
// Edits and merges documents, and converts structs.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/features/edit/block_pattern.ipp>
#include <tfpp/impl/features/edit/comments.ipp>
#include <tfpp/impl/features/edit/deep_merge.ipp>
#include <tfpp/impl/features/edit/edit.ipp>
#include <tfpp/impl/features/edit/member.ipp>
#include <tfpp/impl/features/edit/merge.ipp>
#include <tfpp/impl/features/edit/nested.ipp>
#include <tfpp/impl/features/edit/override.ipp>
#include <tfpp/impl/features/edit/override_body.ipp>
#include <tfpp/impl/features/edit/required_providers.ipp>
#include <tfpp/impl/features/edit/scope.ipp>
#include <tfpp/impl/features/settings/struct_reader.ipp>
#include <tfpp/impl/load/data/tables.ipp>
