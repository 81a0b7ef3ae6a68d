// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/rules.hpp>

#include <string>

namespace tfpp {

TFPP_INLINE std::string Rule::page() const { return detail::joined({"docs/rules/", id, ".md"}); }

}  // namespace tfpp
