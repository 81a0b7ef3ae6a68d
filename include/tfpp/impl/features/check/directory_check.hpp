// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/loaded_check.hpp>
#include <tfpp/impl/features/check/rule_selection.hpp>
#include <tfpp/load_directory.hpp>

namespace tfpp::detail {

/// Checks a loaded module. The result includes its load diagnostics.
/// @param called See `check_loaded`.
inline Diagnostics check_directory(const LoadedDirectory& loaded, const CheckOptions& options,
                                   LoadedFolders& called) {
  check_names(options);
  const Schemas* schemas =
      options.schemas != nullptr ? options.schemas : supplied_schemas(loaded.partial());
  return check_loaded(with_schemas(loaded, {.target = options.target, .schemas = schemas}), options,
                      called);
}

}  // namespace tfpp::detail
