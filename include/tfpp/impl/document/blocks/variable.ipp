// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/variable.hpp>
#include <tfpp/impl/base/inline.hpp>

#include <source_location>

namespace tfpp {

TFPP_INLINE Variable& Variable::default_(const LiteralView& value) & TFPP_LIFETIMEBOUND {
  if (!value.is_absent()) return set("default", Literal(value), detail::no_location);
  BodyStore::erase("default");
  return *this;
}

TFPP_INLINE Variable& Variable::validation(const ValueView& condition,
                                           const ValueView& error_message,
                                           const std::source_location& where) & TFPP_LIFETIMEBOUND {
  add_block("validation", {}, {{"condition", condition}, {"error_message", error_message}}, where);
  return *this;
}

}  // namespace tfpp
