// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/rules.hpp>

namespace tfpp {

TFPP_INLINE std::string Rule::page() const {
  std::string_view name = level == RuleLevel::lint ? "lint" : "checking";
  if (stage != RuleStage::check) name = stage == RuleStage::load ? "loading" : "evaluation";
  return detail::joined({"docs/rules/", name, ".md#", id});
}

}  // namespace tfpp
