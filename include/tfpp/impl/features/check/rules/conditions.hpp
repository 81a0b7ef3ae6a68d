// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/api/language/grammar/version_text.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>

#include <string_view>

namespace tfpp::detail {

/// Checks that every condition contains a reference, and that a validation refers to its variable.
class ConditionCheck : public RuleCheck {
 public:
  using RuleCheck::RuleCheck;

  void on_file(const Document& file) override {
    if (file.kind() != FileKind::test) return;
    for (const BlockView& block : file.blocks()) on_block(block);
  }

  /// Checks the conditions within a top-level block, in linear time.
  void on_block(const BlockView& block) override { check_within(block, block); }

 private:
  void check_within(const BlockView& top, const BlockView& block) {
    for_each_block_in(block, [&](const BlockView& nested) {
      const grammar::BlockType& row = nested.row();
      if (row == grammar::validation_block) {
        check_has_reference(nested);
        check_validation(top.label(0), nested);
      } else if (row == grammar::precondition_block || row == grammar::postcondition_block ||
                 row == grammar::assert_block) {
        check_has_reference(nested);
      } else {
        check_within(top, nested);
      }
    });
  }

  void check_has_reference(const BlockView& block) {
    const ValueReader condition = block.argument("condition");
    if (!condition.exists() || refers_to_anything(condition)) return;
    problems_.add({rules::constant_condition, joined({"Invalid ", block.type(), " expression"}),
                   "The condition contains no references, so its result never changes. Refer to "
                   "the object to check, inside ${ }."},
                  part_of(condition));
  }

  void check_validation(std::string_view variable, const BlockView& block) {
    const ValueReader condition = block.argument("condition");
    if (!condition.exists()) return;
    bool refers = false;
    for (const std::string_view argument : {"condition", "error_message"}) {
      const ValueReader value = block.argument(argument);
      if (!value.exists()) continue;
      for_each_reference_in(value, [&](const SyntaxNode& reference, const ValueReader& text) {
        const ReferenceSteps steps(reference);
        const bool is_itself =
            steps.starts_with(AddressKind::variable) && steps.is_name(1) && steps[1] == variable;
        refers = refers || (is_itself && place_of(value).role() == grammar::Role::condition);
        if (!is_itself && !module_.has(grammar::cross_object_validation_since))
          report_other(variable, argument, steps, text);
      });
    }
    if (refers) return;
    problems_.add({rules::validation_without_variable,
                   joined({"The condition must refer to the variable that it validates, var.",
                           variable, "."})},
                  part_of(condition));
  }

  void report_other(std::string_view variable, std::string_view argument,
                    const ReferenceSteps& steps, const ValueReader& text) {
    problems_.add({rules::validation_reference,
                   joined({"The ", argument, " may refer only to var.", variable, ". ",
                           grammar::unavailable_text("referring to other objects in a validation",
                                                     grammar::cross_object_validation_since,
                                                     *module_.target())})},
                  part_of(text, steps));
  }
};

}  // namespace tfpp::detail
