// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/language.hpp>
#include <tfpp/impl/base/inline.hpp>

#include <source_location>
#include <string_view>

namespace tfpp {

TFPP_INLINE Language& Language::compatible_with(
    std::string_view opentofu_versions, const std::source_location& where) & TFPP_LIFETIMEBOUND {
  add_block("compatible_with", {}, {{"opentofu", opentofu_versions}}, where);
  return *this;
}

}  // namespace tfpp
