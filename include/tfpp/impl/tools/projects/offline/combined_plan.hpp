// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/plans/values.hpp>

#include <map>
#include <set>
#include <string>
#include <utility>

namespace tfpp::detail {

/// Returns one plan with the changes of all roots.
inline Plan combined_plan(const std::map<std::string, Plan>& plans) {
  Plan all{.ok = !plans.empty()};
  if (plans.empty()) {
    all.diagnostics.add({.severity = Severity::error,
                         .rule = std::string(rules::unplanned.id),
                         .summary = "The project has no roots",
                         .detail = "Add a Root with Project::add."});
  }
  std::set<std::string> reported;
  for (const auto& [root, plan] : plans) {
    all.ok = all.ok && plan.ok;
    all.has_changes = all.has_changes || plan.has_changes;
    all.is_complete = all.is_complete && plan.is_complete;
    for (const ResourceChange& change : plan.changes) all.changes.emplace_back(change).root = root;
    for (const OutputChange& output : plan.outputs) all.outputs.emplace_back(output).root = root;
    for (const ResourceChange& read : plan.reads) all.reads.emplace_back(read).root = root;
    for (const ResourceChange& one : plan.providers) all.providers.emplace_back(one).root = root;
    all.origins.append_range(plan.origins);
    all.checks.append_range(plan.checks);
    all.invocations.append_range(plan.invocations);
    all.left_out.append_range(plan.left_out);
    all.mocked_modules.append_range(plan.mocked_modules);
    all.schemas.add(plan.schemas);
    // Roots share the options, and may call one module.
    for (Diagnostic& diagnostic : plan.diagnostics.with_notes())
      if (reported.insert(diagnostic.text()).second) all.diagnostics.add(std::move(diagnostic));
  }
  return all;
}

}  // namespace tfpp::detail
