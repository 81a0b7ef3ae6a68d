// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/load_directory.hpp>

#include <string>

namespace tfpp::detail {

/// Returns `with_schemas(load_directory(path), options)`, without parsing native syntax twice. It
/// is defined with `load_directory`.
LoadedDirectory load_directory_with_schemas(const std::string& path, const LoadOptions& options);

}  // namespace tfpp::detail
