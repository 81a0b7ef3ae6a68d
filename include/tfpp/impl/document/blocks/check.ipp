// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/check.hpp>
#include <tfpp/impl/base/inline.hpp>

#include <source_location>

namespace tfpp {

TFPP_INLINE Check& Check::assert_(const ValueView& condition, const ValueView& error_message,
                                  const std::source_location& where) & TFPP_LIFETIMEBOUND {
  add_block("assert", {}, {{"condition", condition}, {"error_message", error_message}}, where);
  return *this;
}

}  // namespace tfpp
