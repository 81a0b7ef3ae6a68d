// SPDX-License-Identifier: BSL-1.0
#pragma once

/// Reads plans and states, computes offline plans, and tests them.
///
///     const Plan plan = load_plan("tfplan.json");
///     BOOST_TEST(creates(plan, "aws_instance.web", with("id", unknown())));
///     BOOST_TEST(none(plan, destroys()));
///
/// A `Plan` comes from the output of `terraform show -json`, or from `plan_offline`. Nothing in
/// this header runs Terraform; `WorkingDirectory::plan` does.
///
/// @see docs/plans.md
/// @see https://developer.hashicorp.com/terraform/internals/json-format

#include <tfpp/api/compare/change.hpp>
#include <tfpp/api/document/expr/compare.hpp>
#include <tfpp/api/tools/plans/aws_iam.hpp>
#include <tfpp/api/tools/plans/loading.hpp>
#include <tfpp/api/tools/plans/mocks.hpp>
#include <tfpp/api/tools/plans/offline.hpp>
#include <tfpp/api/tools/predicates/plans.hpp>
#include <tfpp/format.hpp>
