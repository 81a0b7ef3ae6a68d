// SPDX-License-Identifier: BSL-1.0
// Checks documents, and writes source maps.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/check/built_lint.ipp>
#include <tfpp/impl/check/check.ipp>
#include <tfpp/impl/check/known_findings.ipp>
#include <tfpp/impl/check/minimum_version.ipp>
#include <tfpp/impl/check/module/computed_sources.ipp>
#include <tfpp/impl/check/module/folders.ipp>
#include <tfpp/impl/check/module/manifest.ipp>
#include <tfpp/impl/check/module/module.ipp>
#include <tfpp/impl/check/module/overrides.ipp>
#include <tfpp/impl/check/module/schema_types.ipp>
#include <tfpp/impl/check/module/scope.ipp>
#include <tfpp/impl/check/module/unread_parts.ipp>
#include <tfpp/impl/check/module/used_providers.ipp>
#include <tfpp/impl/check/module_files.ipp>
#include <tfpp/impl/check/module_interface.ipp>
#include <tfpp/impl/check/options.ipp>
#include <tfpp/impl/files/places/source_map.ipp>
