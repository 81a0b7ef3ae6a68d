// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/features/check/module/module.hpp>
#include <tfpp/impl/language/diagnostic/versioned_summaries.hpp>

#include <optional>
#include <utility>

namespace tfpp::detail {

/// Gives diagnostics the summaries of the target.
inline Diagnostics presented(const Diagnostics& found, const std::optional<Target>& target) {
  if (found.empty() && found.notes().empty()) return found;
  Diagnostics out;
  for (Diagnostic& diagnostic : found.with_notes()) {
    for (const OtherSummary& other : other_summaries) {
      if (target && diagnostic.summary == other.original &&
          grammar::available(other.since, *target))
        diagnostic.summary = other.summary;
    }
    out.add(std::move(diagnostic));
  }
  return out;
}

}  // namespace tfpp::detail
