// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/rules/given_values.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>

#include <string_view>
#include <unordered_map>
#include <unordered_set>

namespace tfpp::detail {

/// Evaluates the arguments of module calls and checks them against the child's variables.
class ModuleArgumentCheck : public ContextCheck {
 public:
  using ContextCheck::ContextCheck;

  void on_finish() override {
    children_.for_each_readable_call([&](const BlockView& call, const CheckedModule& child) {
      if (!problems_.is_full()) check_call(call, child);
    });
  }

 private:
  void check_call(const BlockView& call, const CheckedModule& child) {
    GivenValues& variables = variables_.try_emplace(&child, child).first->second;
    std::unordered_set<std::string_view> given;
    const auto check = [&](std::string_view name, const ValueReader& value) {
      given.insert(name);
      if (variables.accepts_anything(name)) return;
      const EvaluatedArgument result = scope_.evaluate(value);
      // `EvaluationCheck` reports errors in the value itself.
      if (result.ok()) variables.check(name, result.value, part_of(value), problems_);
    };
    for (const ArgumentView& argument : call.arguments()) {
      if (grammar::find_argument(call.row(), argument.name) == nullptr)
        check(argument.name, overrides_.get(call, argument));
    }
    for (const BlockView& escape : call.static_blocks(grammar::argument_escape_block.name)) {
      for (const ArgumentView& argument : escape.arguments()) check(argument.name, argument.value);
    }
    if (overrides_.touch(call)) return;
    variables.check_defaults([&](std::string_view name) { return given.contains(name); },
                             part_of(call), problems_);
  }

  std::unordered_map<const CheckedModule*, GivenValues> variables_{};
};

}  // namespace tfpp::detail
