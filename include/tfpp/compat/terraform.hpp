// SPDX-License-Identifier: BSL-1.0
#pragma once

// The names that Terraform's results had in release 0.1.

#include <tfpp/compat/macros.hpp>
#include <tfpp/terraform/results.hpp>

#define TFPP_DETAIL_HAS_PLAN_OPTIONS

namespace tfpp {
inline namespace v1 {

using PlanResult TFPP_DEPRECATED("Plan") = Plan;
using TestRun TFPP_DEPRECATED("TestRunResult") = TestRunResult;

}  // namespace v1
}  // namespace tfpp
