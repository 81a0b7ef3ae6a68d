// SPDX-License-Identifier: BSL-1.0
#pragma once

// The tables of rules in release 0.1, one for each stage.

#include <tfpp/rules.hpp>

#include <array>
#include <cstddef>
#include <span>

namespace tfpp {
inline namespace v1 {

namespace detail {

template <RuleStage Stage>
constexpr auto rules_of_stage() {
  constexpr std::size_t size = [] {
    std::size_t count = 0;
    for (const Rule& rule : all_rules) count += rule.stage == Stage ? 1U : 0U;
    return count;
  }();
  std::array<Rule, size> table{};
  std::size_t next = 0;
  for (const Rule& rule : all_rules)
    if (rule.stage == Stage) table[next++] = rule;
  return table;
}

}  // namespace detail

inline constexpr auto load_rules = detail::rules_of_stage<RuleStage::load>();
inline constexpr auto check_rules = detail::rules_of_stage<RuleStage::check>();
inline constexpr auto evaluation_rules = detail::rules_of_stage<RuleStage::evaluation>();
inline constexpr std::span<const Rule> rule_tables[] = {load_rules, check_rules, evaluation_rules};

}  // namespace v1
}  // namespace tfpp
