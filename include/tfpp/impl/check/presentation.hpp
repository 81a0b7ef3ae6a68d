// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/file_kind.hpp>
#include <tfpp/impl/check/module/module.hpp>
#include <tfpp/impl/language/hcl/secret_defaults.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <unordered_set>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// A summary of Terraform 1.11 that other versions word differently.
struct OtherSummary {
  std::string_view original{};
  grammar::Since since{};
  std::string_view summary{};
};

inline constexpr grammar::Since only_opentofu{grammar::never, {}};

inline constexpr OtherSummary other_summaries[] = {
    {"Both a backend and cloud configuration are present",
     {{1, 15}, grammar::never},
     "Conflicting 'cloud' and 'backend' configuration blocks are present"},
    {"Both a backend and cloud configuration are present", only_opentofu,
     "Both a backend and a cloud configuration are present"},
    {"Duplicate backend configuration",
     {{1, 15}, grammar::never},
     "Duplicate 'backend' configuration block"},
    {"Duplicate HCP Terraform configurations", only_opentofu, "Duplicate cloud configurations"},
    {rules::ephemeral_root_output.summary, only_opentofu, "Invalid output configuration"},
    {"Invalid ephemeral resource lifecycle argument", only_opentofu,
     "Invalid lifecycle configuration for ephemeral resource"},
    {rules::invalid_for_each_set.summary, only_opentofu, rules::invalid_for_each_argument.summary},
    {rules::invalid_reference_expression.summary, only_opentofu, "Expected string expression"},
    {rules::stored_ephemeral_value.summary, only_opentofu,
     "Ephemeral value used in non-ephemeral context"},
};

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
