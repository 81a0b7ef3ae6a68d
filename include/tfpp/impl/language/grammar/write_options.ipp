// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/write_options.hpp>

namespace tfpp {

TFPP_INLINE void SourceMapOption::save(const Document& document, const std::string& path) const {
  if (save_ != nullptr) save_(document, path);
}

}  // namespace tfpp
