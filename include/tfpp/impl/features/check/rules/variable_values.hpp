// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/rules/deprecations.hpp>
#include <tfpp/impl/features/check/rules/given_values.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>

#include <optional>
#include <string_view>

namespace tfpp::detail {

/// Checks variable definitions files against the variables of the root module.
class VariableValueCheck : public RuleCheck {
 public:
  using RuleCheck::RuleCheck;

  void on_finish() override {
    for (const CheckedFile& file : module_.files(FileKind::variables)) {
      check_declarations(*file.document);
      if (module_.is_whole()) check(*file.document);
    }
  }

 private:
  /// Rejects a `variable` property whose value looks like a declaration.
  void check_declarations(const Document& document) {
    for_each_item_in(DocumentAccess::header(document).view(), [&](const ItemView& item) {
      if (!is_declaration(item)) return;
      problems_.add({rules::variable_declaration_in_values,
                     "A .tfvars.json file can only assign values, as in {\"env\": \"dev\"}. "
                     "Declare variables in a .tf.json file."},
                    item.part());
    });
  }
  static bool is_declaration(const ItemView& item) {
    return item.is_argument() && item.name() == grammar::variable_block.name &&
           has_declaration(item.value());
  }

  /// Returns whether Terraform reads the value as a block, which it does if a name maps to an
  /// object or a nonempty list.
  static bool has_declaration(const ValueReader& value) {
    for (const ValueReader element : if_literal(value))
      if (element.is_object() && has_declaration(element)) return true;
    for (const ObjectMember& member : if_literal(value).members())
      if (member.value.is_object() || (member.value.is_list() && !member.value.empty()))
        return true;
    return false;
  }

  void check(const Document& document) {
    for_each_item_in(DocumentAccess::header(document).view(), [&](const ItemView& item) {
      if (!item.is_argument() || is_declaration(item)) return;
      const std::string_view name = item.name();
      const ArgumentView value{name, item.value()};
      if (const BlockView variable = module_.find(grammar::variable_block.name, {name})) {
        if (!effective_.replace(document, value)) check_value(name, value.value);
        warn_if_deprecated(variable, value.value, problems_);
        return;
      }
      problems_.add(
          about_name(name, {rules::undeclared_variable_value,
                            joined({"The root module has no variable \"", name,
                                    "\", so the value has no effect.",
                                    module_.suggest_label(grammar::variable_block, name)})}),
          item.part(), Severity::warning);
    });
  }

  void check_value(std::string_view name, const ValueReader& value) {
    if (!variables_) variables_.emplace(module_);
    if (variables_->accepts_anything(name)) return;
    EvaluationHooks nothing;
    const EvaluatedArgument result = evaluate_value(value, nothing);
    if (!result.ok()) return;
    variables_->check(name, result.value, part_of(value), problems_);
  }

  RootValues effective_{module_.files()};
  std::optional<GivenValues> variables_{};
};

}  // namespace tfpp::detail
