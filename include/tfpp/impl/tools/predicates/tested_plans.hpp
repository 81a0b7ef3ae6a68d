// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/load/schema/built_in.hpp>
#include <tfpp/impl/tools/predicates/plan_gaps.hpp>

#include <string>
#include <string_view>
#include <vector>

/// What each search asks of the plans under test.
namespace tfpp::detail {

/// Returns why no predicate can judge the plans, or an empty string.
inline std::string failure_of_any(const TestedPlans& plans) {
  if (plans.all().empty()) return "the plan failed, because the project has no roots";
  for (const auto& [root, plan] : plans.all())
    if (std::string failure = failure_of(*plan); !failure.empty()) return failure;
  return {};
}

/// Returns the schemas against which a guard is checked, or null.
inline const Schemas* schemas_in(const TestedPlans& plans) {
  const Schemas* found = nullptr;
  for (const auto& [root, plan] : plans.all())
    if (!plan->schemas.providers().empty()) found = &plan->schemas;
  return found;
}

inline SchemaItem schema_in(const Plan& plan, SchemaKind kind, std::string_view type) {
  const SchemaItem schema = plan.schemas.find(kind, type);
  return schema ? schema : built_in_schema().find(kind, type);
}

inline std::string remark_on_mocks(const TestedPlans& plans) {
  std::vector<std::string> mocked;
  for (const auto& [root, plan] : plans.all())
    mocked.insert(mocked.end(), plan->mocked_modules.begin(), plan->mocked_modules.end());
  return mocked.empty() ? "" : "\n  not planned, because of mocks: " + first_few(mocked);
}

}  // namespace tfpp::detail
