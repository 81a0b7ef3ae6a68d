// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/check/options.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/check/module/module.hpp>
#include <tfpp/impl/features/check/module/report.hpp>

#include <string>
#include <string_view>

namespace tfpp {

TFPP_INLINE void RuleReport::add(Severity severity, detail::NodeRef node, std::string_view summary,
                                 std::string_view detail) {
  problems_.add({rule_, summary, std::string(detail)}, {node}, severity);
}

}  // namespace tfpp
