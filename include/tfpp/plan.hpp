// SPDX-License-Identifier: BSL-1.0
#pragma once

/// Reads plans and states, computes offline plans, and tests them.
///
///     const Plan plan = load_plan("plan.json");
///     BOOST_TEST(creates(plan, "aws_instance.web", with("id", unknown())));
///     BOOST_TEST(none(plan, destroys()));
///
/// A `Plan` comes from the output of `terraform show -json`, or from `plan_offline`. Nothing in
/// this header runs Terraform; `WorkingDirectory::plan` does.
///
/// @see docs/plans.md
/// @see https://developer.hashicorp.com/terraform/internals/json-format

#include <tfpp/compare/change.hpp>
#include <tfpp/expr/compare.hpp>
#include <tfpp/plan/aws_iam.hpp>
#include <tfpp/plan/loading.hpp>
#include <tfpp/plan/mocks.hpp>
#include <tfpp/plan/offline.hpp>
#include <tfpp/predicates/plans.hpp>
