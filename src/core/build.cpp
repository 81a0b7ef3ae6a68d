// SPDX-License-Identifier: BSL-1.0
// Builds documents and writes them as JSON. This is the hot path.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/base/error.ipp>
#include <tfpp/impl/base/printable.ipp>
#include <tfpp/impl/document/blocks/block.ipp>
#include <tfpp/impl/document/blocks/changes.ipp>
#include <tfpp/impl/document/blocks/lifecycle.ipp>
#include <tfpp/impl/document/blocks/meta_arguments.ipp>
#include <tfpp/impl/document/blocks/provider.ipp>
#include <tfpp/impl/document/blocks/replacement.ipp>
#include <tfpp/impl/document/blocks/terraform.ipp>
#include <tfpp/impl/document/blocks/variable.ipp>
#include <tfpp/impl/document/expr/call.ipp>
#include <tfpp/impl/document/expr/expr.ipp>
#include <tfpp/impl/document/expr/functions.ipp>
#include <tfpp/impl/document/expr/operators.ipp>
#include <tfpp/impl/document/expr/reference.ipp>
#include <tfpp/impl/document/expr/template.ipp>
#include <tfpp/impl/document/model/block_place.ipp>
#include <tfpp/impl/document/model/body.ipp>
#include <tfpp/impl/document/model/body_storage.ipp>
#include <tfpp/impl/document/model/body_store.ipp>
#include <tfpp/impl/document/model/commented.ipp>
#include <tfpp/impl/document/model/document.ipp>
#include <tfpp/impl/document/tape/value.ipp>
#include <tfpp/impl/document/typed/argument.ipp>
#include <tfpp/impl/document/typed/blocks_argument.ipp>
#include <tfpp/impl/document/typed/nested.ipp>
#include <tfpp/impl/document/write/json_value_writer.ipp>
#include <tfpp/impl/document/write/json_writer.ipp>
#include <tfpp/impl/document/write/mistakes.ipp>
#include <tfpp/impl/document/write/stream_writer.ipp>
#include <tfpp/impl/document/write/write.ipp>
#include <tfpp/impl/language/syntax/address/provider_name.ipp>
#include <tfpp/impl/language/syntax/address/traversal.ipp>
