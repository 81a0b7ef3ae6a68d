// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/run.hpp>
#include <tfpp/impl/base/inline.hpp>

#include <initializer_list>
#include <source_location>
#include <string_view>

namespace tfpp {

TFPP_INLINE Variables::Variables(std::initializer_list<MemberView> values,
                                 const std::source_location& where)
    : FluentBody(grammar::variables_block, "variables", {}, where) {
  set_once(values);
}

TFPP_INLINE Run& Run::module(std::string_view source, std::string_view constraint,
                             const std::source_location& where) & TFPP_LIFETIMEBOUND {
  Body body;
  body.set("source", source);
  if (!constraint.empty()) body.set("version", constraint);
  return block("module", body, where);
}

}  // namespace tfpp
