// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check.hpp>
#include <tfpp/impl/features/check/module/folders.hpp>

namespace tfpp::detail {

/// Like `check`, for a caller that goes on to use the modules. It is defined with `check`.
/// @param directory the result of `with_schemas` for the target and the schemas of `options`
/// @param called receives the modules that the check loads, and may bring a `saved_root`
/// @param wants_only_failure if there is no error, whether to drop the warnings that a plan lacks
Diagnostics check_loaded(const LoadedDirectory& directory, const CheckOptions& options,
                         LoadedFolders& called, bool wants_only_failure = false);

}  // namespace tfpp::detail
