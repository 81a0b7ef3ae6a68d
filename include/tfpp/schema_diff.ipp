// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/inline.hpp>
#include <tfpp/schema/comparison.hpp>
#include <tfpp/schema/usage.hpp>
#include <tfpp/schema_diff.hpp>

#include <optional>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {

TFPP_INLINE SchemaDifference diff(const Schemas& before, const Schemas& after,
                                  const SchemaDiffOptions& options) {
  std::optional<detail::SchemaUsage> usage;
  if (options.used_by != nullptr) usage.emplace(*options.used_by, before);
  std::vector<SchemaChange> changes;
  detail::SchemaComparison([&](SchemaChange change, SchemaItem item) {
    if (usage) change.used_by = usage->affected_by(change, item);
    if (!usage || !change.used_by.empty()) changes.push_back(std::move(change));
  }).compare(before, after);
  return SchemaDifference(std::move(changes));
}

}  // namespace v1
}  // namespace tfpp
