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
class RuleSet {
 public:
  explicit RuleSet(const RuleContext& context) : context_(context) {}

  template <class Check>
  void add() {
    // `std::make_unique` would instantiate a pointer class for each rule.
    std::unique_ptr<RuleCheck> check(new Check(context_));
    if (is_override(&Check::on_block)) for_blocks_.push_back(check.get());
    if (is_override(&Check::on_value)) for_values_.push_back(check.get());
    if (is_override(&Check::on_expression)) for_expressions_.push_back(check.get());
    all_.push_back(std::move(check));
  }

  [[nodiscard]] const std::vector<std::unique_ptr<RuleCheck>>& all() const noexcept { return all_; }
  [[nodiscard]] const std::vector<RuleCheck*>& for_blocks() const noexcept { return for_blocks_; }
  [[nodiscard]] const std::vector<RuleCheck*>& for_values() const noexcept { return for_values_; }
  [[nodiscard]] const std::vector<RuleCheck*>& for_expressions() const noexcept {
    return for_expressions_;
  }

 private:
  /// A pointer to an inherited member has the type of the class that declares it.
  template <class Hook, class Owner>
  static constexpr bool is_override(Hook Owner::* /*hook*/) noexcept {
    return !std::is_same_v<Owner, RuleCheck>;
  }

  const RuleContext& context_;
  std::vector<std::unique_ptr<RuleCheck>> all_{};
  std::vector<RuleCheck*> for_blocks_{};
  std::vector<RuleCheck*> for_values_{};
  std::vector<RuleCheck*> for_expressions_{};
};

}  // namespace tfpp::detail
