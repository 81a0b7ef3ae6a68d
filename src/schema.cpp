// SPDX-License-Identifier: BSL-1.0
// Reads and compares provider schemas.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/features/schemas/change.ipp>
#include <tfpp/impl/features/schemas/schema.ipp>
#include <tfpp/impl/features/schemas/schema_diff.ipp>
#include <tfpp/impl/language/syntax/version_matching.ipp>
#include <tfpp/impl/load/schema/built_in.ipp>
#include <tfpp/impl/load/schema/item.ipp>
#include <tfpp/impl/load/schema/kind.ipp>
#include <tfpp/impl/load/schema/module_schemas.ipp>
#include <tfpp/impl/load/schema/provider_source.ipp>
#include <tfpp/impl/load/schema/schemas.ipp>
