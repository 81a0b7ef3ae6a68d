// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/document.hpp>
#include <tfpp/load.hpp>

#include <filesystem>
#include <functional>
#include <map>
#include <string>

namespace tfpp::detail {

/// Saved documents, keyed by file name.
using SavedDocuments = std::map<std::string, Document, std::less<>>;

/// Returns the diagnostics, adding block addresses and C++ locations to those in saved documents.
/// Loads each affected file once.
Diagnostics with_locations(const Diagnostics& diagnostics, const SavedDocuments& documents,
                           const std::filesystem::path& directory);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/tools/terraform/built_block_locator.ipp>
#endif
