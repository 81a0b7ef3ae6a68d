// SPDX-License-Identifier: BSL-1.0
#pragma once

// The built-in rules: one constant per rule, and lookup by id for ids that come from users.

#include <tfpp/error.hpp>

#include <cstdint>
#include <string>
#include <string_view>

/// The rules that loading and checking apply. Each has an id and an entry in `docs/rules`.
namespace tfpp {

/// Who requires a rule.
enum class RuleLevel : std::uint8_t {
  language,  ///< Terraform reports violations too.
  tool,      ///< Terraform has no such rule, but tfpp could not finish its work.
  lint,      ///< Terraform accepts violations; tfpp reports them on request.
  custom,    ///< A `CheckRule` that the caller supplied.
};

/// The step that applies a rule.
enum class RuleStage : std::uint8_t {
  load,        ///< `load` and `load_directory`.
  check,       ///< `check`.
  evaluation,  ///< `evaluate`, and `check` when it evaluates an expression.
};

/// A rule that configurations are checked against.
///
///     rules::invalid_index.id       // "invalid-index"
///     rules::invalid_index.page()   // "docs/rules/evaluation.md#invalid-index"
struct Rule {  // Write ::Rule for a type of your own.
  /// The rule's name in diagnostics and options. It is stable across releases.
  std::string_view id;
  /// Terraform's summary of a violation, or tfpp's if Terraform has no such rule. `...` marks a
  /// part that depends on the configuration.
  std::string_view summary;
  RuleLevel level = RuleLevel::language;
  RuleStage stage = RuleStage::check;

  /// Returns the page and the anchor that explain the rule, relative to tfpp's repository.
  [[nodiscard]] std::string page() const;

  friend constexpr bool operator==(const Rule& a, const Rule& b) noexcept { return a.id == b.id; }
};

/// One constant per built-in rule, named after its id: `rules::undeclared_variable`.
namespace rules {
// Without the lengths, g++ counts the characters one by one, which is slow.
#define TFPP_RULE(name, id, stage, level, summary) \
  inline constexpr Rule name{                      \
      {id, sizeof(id) - 1}, {summary, sizeof(summary) - 1}, RuleLevel::level, RuleStage::stage};
#include <tfpp/impl/language/diagnostic/rules.def>
#undef TFPP_RULE
}  // namespace rules

/// All built-in rules, sorted by stage and then by id.
inline constexpr Rule all_rules[] = {
#define TFPP_RULE(name, id, stage, level, summary) rules::name,
#include <tfpp/impl/language/diagnostic/rules.def>
#undef TFPP_RULE
};

/// Returns the built-in rule with this id, or null. Linear in the number of rules.
///
///     find_rule("invalid-index")->summary   // "Invalid index"
[[nodiscard]] constexpr const Rule* find_rule(std::string_view id) noexcept {
  for (const Rule& rule : all_rules) {
    if (rule.id == id) return &rule;
  }
  return nullptr;
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/language/diagnostic/rules.ipp>
#endif
