// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/check/options.hpp>
#include <tfpp/impl/features/check/module/module.hpp>
#include <tfpp/impl/features/check/module/report.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Runs the caller's rules. It owns their `Rule` objects, so it must outlive their findings.
class CustomRules {
 public:
  explicit CustomRules(const std::vector<CheckRule>& checks) : checks_(checks) {
    for (const CheckRule& custom : checks) rules_.push_back({custom.id, "...", RuleLevel::custom});
  }

  void check(const Document& file, const Document& module, CheckProblems& problems) const {
    for (std::size_t i = 0; i < checks_.size(); ++i) {
      RuleReport report(module, rules_[i], problems);
      checks_[i].check(file, report);
    }
  }

 private:
  const std::vector<CheckRule>& checks_;
  std::vector<Rule> rules_{};
};

/// @throws Error if the options name an unknown rule.
inline void check_names(const CheckOptions& options) {
  const auto check = [&](const std::string& id, std::string_view action) {
    const auto is_own = [&](const CheckRule& rule) { return rule.id == id; };
    if (find_rule(id) != nullptr || std::ranges::any_of(options.rules, is_own)) return;
    const std::string nearby = CheckedModule::suggestion(id, [](const auto& consider) {
      for (const Rule& rule : all_rules) consider(rule.id);
    });
    fail({"cannot ", action, " unknown rule \"", id, "\".", nearby});
  };
  for (const std::string& id : options.disabled) check(id, "disable");
  for (const std::string& id : options.errors) check(id, "raise the severity of");
}

/// Applies `disabled` and `errors` to the diagnostics.
inline Diagnostics enabled(const Diagnostics& found, const CheckOptions& options) {
  Diagnostics out;
  for (Diagnostic& diagnostic : found.with_notes()) {
    if (std::ranges::contains(options.disabled, diagnostic.rule)) continue;
    // What is too deep to parse still loads, but it cannot pass a check.
    if (std::ranges::contains(options.errors, diagnostic.rule) ||
        diagnostic.violates(rules::too_deep))
      diagnostic.severity = Severity::error;
    out.add(std::move(diagnostic));
  }
  return out;
}

}  // namespace tfpp::detail
