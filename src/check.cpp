// SPDX-License-Identifier: BSL-1.0
// Checks documents, and writes source maps.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/features/check/built_lint.ipp>
#include <tfpp/impl/features/check/check.ipp>
#include <tfpp/impl/features/check/known_findings.ipp>
#include <tfpp/impl/features/check/minimum_version.ipp>
#include <tfpp/impl/features/check/module/computed_sources.ipp>
#include <tfpp/impl/features/check/module/folders.ipp>
#include <tfpp/impl/features/check/module/manifest.ipp>
#include <tfpp/impl/features/check/module/module.ipp>
#include <tfpp/impl/features/check/module/overrides.ipp>
#include <tfpp/impl/features/check/module/schema_types.ipp>
#include <tfpp/impl/features/check/module/scope.ipp>
#include <tfpp/impl/features/check/module/unread_parts.ipp>
#include <tfpp/impl/features/check/module/used_providers.ipp>
#include <tfpp/impl/features/check/module_files.ipp>
#include <tfpp/impl/features/check/module_interface.ipp>
#include <tfpp/impl/features/check/options.ipp>
#include <tfpp/impl/load/places/source_map.ipp>
