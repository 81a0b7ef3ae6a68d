// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/check/module_files.hpp>
#include <tfpp/impl/base/inline.hpp>

namespace tfpp {

TFPP_INLINE ModuleFiles::ModuleFiles(std::initializer_list<const Document*> documents) {
  for (const Document* document : documents) files_.push_back({{}, document});
}

TFPP_INLINE ModuleFiles::ModuleFiles(std::initializer_list<ModuleFile> files) : files_(files) {}

}  // namespace tfpp
