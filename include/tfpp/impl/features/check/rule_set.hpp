// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/rules/rule_check.hpp>

#include <memory>
#include <type_traits>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The rule objects for one module. The frequent hooks have lists of the objects that override
/// them.
struct RuleSet {
  const RuleContext& context;
  std::vector<std::unique_ptr<RuleCheck>> all{};
  std::vector<RuleCheck*> for_blocks{};
  std::vector<RuleCheck*> for_values{};
  std::vector<RuleCheck*> for_expressions{};

  template <class Check>
  void add() {
    // `std::make_unique` would instantiate a pointer class for each rule.
    std::unique_ptr<RuleCheck> check(new Check(context));
    if (is_override(&Check::on_block)) for_blocks.push_back(check.get());
    if (is_override(&Check::on_value)) for_values.push_back(check.get());
    if (is_override(&Check::on_expression)) for_expressions.push_back(check.get());
    all.push_back(std::move(check));
  }

 private:
  /// A pointer to an inherited member has the type of the class that declares it.
  template <class Hook, class Owner>
  static constexpr bool is_override(Hook Owner::* /*hook*/) noexcept {
    return !std::is_same_v<Owner, RuleCheck>;
  }
};

}  // namespace tfpp::detail
