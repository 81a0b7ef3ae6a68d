// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/file_kind.hpp>
#include <tfpp/impl/check/module/module.hpp>
#include <tfpp/impl/language/diagnostic/versioned_summaries.hpp>
#include <tfpp/impl/language/hcl/secret_defaults.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <unordered_set>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Gives diagnostics the summaries of the target. If `module` has a secret variable, also removes
/// the source lines that may hold its value: those of test files, and of its declaration.
inline Diagnostics presented(const Diagnostics& found, const Document& module,
                             const std::optional<Target>& target) {
  if (found.empty() && found.notes().empty()) return found;
  std::unordered_set<std::string> secrets;
  std::unordered_set<std::string> secret_defaults;
  for (const BlockView& variable : module.blocks(grammar::variable_block.name)) {
    if (!is_secret_variable(variable)) continue;
    secrets.emplace(variable.label(0));
    if (variable.get("default")) secret_defaults.insert(variable.address());
  }
  const auto is_secret = [&](std::string_view name) { return secrets.contains(std::string(name)); };
  const NameTest variables(is_secret);
  Diagnostics out;
  for (Diagnostic& diagnostic : found.with_notes()) {
    for (const OtherSummary& other : other_summaries) {
      if (target && diagnostic.summary == other.original &&
          grammar::available(other.since, *target))
        diagnostic.summary = other.summary;
    }
    screen_excerpt(diagnostic, {.variables = &variables,
                                .is_about_secret = secret_defaults.contains(diagnostic.address)});
    out.add(std::move(diagnostic));
  }
  return out;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
