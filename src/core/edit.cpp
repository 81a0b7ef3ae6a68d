// SPDX-License-Identifier: BSL-1.0
// Edits and merges documents, and converts structs.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/meaning/edit/block_pattern.ipp>
#include <tfpp/impl/meaning/edit/comments.ipp>
#include <tfpp/impl/meaning/edit/deep_merge.ipp>
#include <tfpp/impl/meaning/edit/edit.ipp>
#include <tfpp/impl/meaning/edit/member.ipp>
#include <tfpp/impl/meaning/edit/merge.ipp>
#include <tfpp/impl/meaning/edit/nested.ipp>
#include <tfpp/impl/meaning/edit/override.ipp>
#include <tfpp/impl/meaning/edit/override_body.ipp>
#include <tfpp/impl/meaning/edit/required_providers.ipp>
#include <tfpp/impl/meaning/edit/scope.ipp>
#include <tfpp/impl/meaning/structs/struct_reader.ipp>
#include <tfpp/impl/meaning/structs/tables.ipp>
