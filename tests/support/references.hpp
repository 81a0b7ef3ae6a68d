// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>

#include <algorithm>
#include <cstddef>
#include <string_view>

namespace tfpp_test {

/// Returns how often `document` refers to `address`.
inline std::size_t references_to(const tfpp::Document& document, std::string_view address) {
  return static_cast<std::size_t>(
      std::ranges::count(document.references(), address, &tfpp::BlockReference::to));
}

}  // namespace tfpp_test
