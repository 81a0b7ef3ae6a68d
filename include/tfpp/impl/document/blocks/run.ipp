// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/run.hpp>
#include <tfpp/impl/base/inline.hpp>

namespace tfpp {

TFPP_INLINE Variables::Variables(std::initializer_list<MemberView> values,
                                 const std::source_location& where)
    : FluentBody(grammar::variables_block, "variables", {}, where) {
  set_once(values);
}

}  // namespace tfpp
