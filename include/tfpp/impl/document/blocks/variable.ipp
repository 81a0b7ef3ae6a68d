// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/variable.hpp>
#include <tfpp/impl/base/inline.hpp>

namespace tfpp {

TFPP_INLINE void Variable::set_default(const LiteralView& value) {
  if (value.is_absent()) return BodyStore::erase("default");
  BodyStore::set("default", Literal(value));
}

}  // namespace tfpp
