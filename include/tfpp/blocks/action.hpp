// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/resource.hpp>

#include <initializer_list>
#include <source_location>
#include <string_view>

namespace tfpp {
inline namespace v1 {

/// An `action` block: something that a provider does when resources ask for it, or the command line
/// (Terraform 1.14). See `ActionTrigger`.
///
///     Action("aws_lambda_invoke", "notify").config({{"function_name", "notify"}})
///
///     "action": { "aws_lambda_invoke": { "notify": { "config": { "function_name": "notify" } } } }
class Action : public FluentBody<Action>, public Repetition<Action>, public ProviderChoice<Action> {
 public:
  /// @throws Error unless both are identifiers.
  Action(std::string_view type, std::string_view name,
         const std::source_location& where = std::source_location::current())
      : FluentBody(grammar::action_block, "action", detail::TypeAndName(type, name), where) {}

  /// What the provider's schema lists. From Terraform 1.16 on, expressions in it can refer to the
  /// resource that triggers the action as `caller`.
  Action& config(std::initializer_list<MemberView> arguments,
                 const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return block("config", arguments, where);
  }
  Action& config(const Body& body, const std::source_location& where =
                                       std::source_location::current()) TFPP_LIFETIMEBOUND {
    return block("config", body, where);
  }

  /// `action.TYPE.NAME`
  [[nodiscard]] Expr ref() const {
    return detail::reference("action", {referred_label(0), referred_label(1)});
  }
  /// One instance of an action with `count` or `for_each`.
  [[nodiscard]] Expr operator[](const ValueView& key) const { return ref()[key]; }
};

}  // namespace v1
}  // namespace tfpp
