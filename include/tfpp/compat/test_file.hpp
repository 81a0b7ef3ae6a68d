// SPDX-License-Identifier: BSL-1.0
#pragma once

// The names that <tfpp/test_file.hpp> had in release 0.1.

#include <tfpp/test_file.hpp>

namespace tfpp {

template <class Derived>
using OverrideTime = WithOverrideDuring<Derived>;
template <class Derived>
using ObjectOverrides = WithOverrides<Derived>;

// <tfpp/terraform.hpp> has a different `PlanOptions`. If it comes first, the name is its own. If it
// comes later, the name is ambiguous, but only for a program that uses it.
#ifndef TFPP_DETAIL_HAS_PLAN_OPTIONS
namespace test_file_0_1 {
using PlanOptions = RunPlanOptions;
}  // namespace test_file_0_1
using namespace test_file_0_1;
#endif

}  // namespace tfpp
