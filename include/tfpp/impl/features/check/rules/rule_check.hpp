// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/child_modules.hpp>
#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/impl/features/check/module/module.hpp>
#include <tfpp/impl/features/check/module/overrides.hpp>
#include <tfpp/impl/features/check/module/report.hpp>
#include <tfpp/impl/features/check/module/scope.hpp>

#include <string>
#include <vector>

namespace tfpp::detail {

/// What the rules may know about the module being checked. It outlives them.
struct RuleContext {
  const CheckedModule& module;
  /// Whether Terraform runs in this module's directory.
  bool is_root;
  const CheckedModule& root;
  const Overrides& overrides;
  ModuleScope& scope;
  const ChildModules& children;
  /// The cache of all called modules.
  ModuleFolders& folders;
  /// The ids of the rules that are not reported.
  const std::vector<std::string>& disabled;
  CheckProblems& problems;
};

/// The base of the classes in rule_list.hpp. An object checks one module, and overrides the hooks
/// that it needs as public members. The hooks are listed in the order in which they run.
class RuleCheck {
 public:
  explicit RuleCheck(const RuleContext& context) : RuleCheck(context.module, context.problems) {}
  /// For a class that needs no more than this, and that another rule applies itself.
  RuleCheck(const CheckedModule& module, CheckProblems& problems)
      : module_(module), problems_(problems) {}
  RuleCheck(const RuleCheck&) = delete;
  RuleCheck& operator=(const RuleCheck&) = delete;
  virtual ~RuleCheck() = default;

  virtual void on_start() {}
  /// Receives each file, of any kind. The next four hooks cover only configuration files.
  virtual void on_file(const Document& /*file*/) {}
  /// Receives each top-level block.
  virtual void on_block(const BlockView& /*block*/) {}
  /// Receives each value and key, including plain data, which is otherwise skipped.
  virtual void on_value(const ValuePosition& /*position*/) {}
  /// Receives each expression or template that parses, unless an override file replaces it.
  virtual void on_expression(const CheckedExpression& /*expression*/) {}
  /// Receives the replaced ones, for the rules that Terraform applies before it merges files.
  virtual void on_replaced_expression(const CheckedExpression& /*expression*/) {}
  virtual void on_finish() {}

 protected:
  const CheckedModule& module_;  // NOLINT(misc-non-private-member-variables-in-classes)
  CheckProblems& problems_;      // NOLINT(misc-non-private-member-variables-in-classes)
};

/// The base of the rules that need more of the context than the module.
class ContextCheck : public RuleCheck {
 public:
  explicit ContextCheck(const RuleContext& context) : RuleCheck(context), context_(context) {}

 protected:
  // NOLINTBEGIN(misc-non-private-member-variables-in-classes)
  const RuleContext& context_;
  bool is_root_ = context_.is_root;
  const Overrides& overrides_ = context_.overrides;
  ModuleScope& scope_ = context_.scope;
  const ChildModules& children_ = context_.children;
  ModuleFolders& folders_ = context_.folders;
  // NOLINTEND(misc-non-private-member-variables-in-classes)
};

}  // namespace tfpp::detail
