// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/check/module_files.hpp>
#include <tfpp/diagnostic.hpp>

#include <vector>

namespace tfpp::detail {

/// Applies the lint rules about how the program built the files of one module. They need facts that
/// the written text does not have, so the findings have C++ lines only.
/// @param module all files of the module, loaded and merged
/// @param with_loaded whether to check loaded blocks too, because they are about to become C++
Diagnostics lint_built(const std::vector<ModuleFile>& files, const Document& module,
                       bool with_loaded = false);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/check/built_lint.ipp>
#endif
