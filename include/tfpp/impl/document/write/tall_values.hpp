// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/cursor.hpp>

namespace tfpp::detail {

/// Returns whether a value gets one line for each element in native syntax.
inline bool is_tall(ValueRef value) noexcept {
  if (value.is_object()) return !value.empty();
  return value.is_list() && (value.depth() > 1 || value.byte_size() > 104);
}

}  // namespace tfpp::detail
