// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

namespace tfpp::detail {

/// Returns a default-constructed `T` that lives until the program ends.
template <class T>
TFPP_HIDDEN const T& lasting_empty() {
  static const T empty{};
  return empty;
}

}  // namespace tfpp::detail
