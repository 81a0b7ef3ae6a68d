// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/schemas/comparison.hpp>
#include <tfpp/impl/features/schemas/usage.hpp>
#include <tfpp/schema_diff.hpp>

#include <optional>

namespace tfpp {

TFPP_INLINE std::string SchemaDifference::text() const {
  std::string out;
  for (const SchemaChange& change : changes_) (out += change.text()) += '\n';
  return empty() ? "no changes" : out;
}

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

}  // namespace tfpp
