// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/instances/move_findings.hpp>
#include <tfpp/impl/check/rules/certain_values.hpp>
#include <tfpp/impl/check/rules/rule_check.hpp>

#include <optional>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Checks `moved` and `removed` blocks against the configuration and against each other, as
/// Terraform does when it plans.
class MoveCheck : public RuleCheck {
 public:
  explicit MoveCheck(const RuleContext& context) : RuleCheck(context), context_(context) {}

  void on_start() override {
    bool has_moves = false;
    for (const CheckedFile& file : module_.files()) {
      if (file.document->kind() != FileKind::configuration) continue;
      has_moves = has_moves || !file.document->blocks(grammar::moved_block.name).empty();
      for (const BlockView& block : file.document->blocks(grammar::removed_block.name))
        file.is_override ? check_override(block) : check_removed(block);
    }
    if (!has_moves) return;
    MoveFindings findings(tree());
    findings.add(tree().root());
    for (CheckProblem& problem : findings.problems(0, !context_.is_root)) {
      // `CallFlowCheck` reports an error instead if it finds an instance.
      if (!context_.is_root && problem.severity == Severity::error &&
          !problem.violates(rules::move_cycle)) {
        problem.severity = Severity::warning;
        problem.detail += " A plan fails if this module has an instance.";
      }
      problems_.add(std::move(problem));
    }
  }

 private:
  InstanceTree& tree() {
    return tree_ ? *tree_ : tree_.emplace(module_, context_.folders, context_.is_root);
  }

  /// Terraform ignores `removed` in an override file.
  void check_override(const BlockView& block) {
    if (!module_.is_for_opentofu()) return;
    problems_.add({rules::override, "Cannot override 'Removed' blocks",
                   "A removed block cannot be in an override file. Move it to another file."},
                  part_of(block));
  }

  void check_removed(const BlockView& block) {
    const auto from = InstanceAddress::parse(text_in(block.get("from")));
    if (!from || *from != from->without_keys()) return;
    const CheckedModule* module = &module_;
    BlockView declared;
    for (const InstanceAddress::Step& step : from->steps) {
      if (declared) module = context_.folders.child_of(*module, declared);
      declared = module == nullptr ? BlockView() : block_named(*module, step);
      if (!declared) return;
    }
    const bool is_opentofu = module_.is_for_opentofu();
    problems_.add(
        {rules::removed_object_exists,
         joined({"Removed ", declared.type(), is_opentofu ? " block" : "", " still exists"}),
         joined({from->text(), is_opentofu ? " is still declared" : " is still declared here",
                 ", but a removed block refers to it. Delete either the declaration or the removed "
                 "block."})},
        is_opentofu ? part_of(block)
                    : tree().facts_of(*module).in_file(declared, part_of(declared)));
  }

  const RuleContext& context_;
  std::optional<CertainValues> tree_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
