// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/instances/move_findings.hpp>
#include <tfpp/impl/features/check/rules/certain_values.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Checks `moved` and `removed` blocks against the configuration and against each other, as
/// Terraform does when it plans.
class MoveCheck : public ContextCheck {
 public:
  using ContextCheck::ContextCheck;

  void on_start() override {
    bool has_moves = false;
    for (const CheckedFile& file : module_.files(FileKind::configuration)) {
      for (const BlockView& block : file.document->blocks(grammar::moved_block.name)) {
        has_moves = true;
        check_target(block);
      }
      for (const BlockView& block : file.document->blocks(grammar::removed_block.name))
        file.is_override ? check_override(block) : check_removed(block);
    }
    if (!has_moves) return;
    MoveFindings findings(tree());
    findings.add(tree().root());
    for (CheckProblem& problem : findings.problems(0, !is_root_)) {
      // `CallFlowCheck` reports an error instead if it finds an instance.
      if (!is_root_ && problem.severity == Severity::error &&
          !problem.violates(rules::move_cycle)) {
        problem.severity = Severity::warning;
        problem.detail += " A plan fails if this module has an instance.";
      }
      problems_.add(std::move(problem));
    }
  }

 private:
  InstanceTree& tree() { return tree_ ? *tree_ : tree_.emplace(module_, folders_, is_root_); }

  /// Terraform destroys an object that is moved to an undeclared address. A save notices that in
  /// local modules, but it does not read the installed ones.
  void check_target(const BlockView& block) {
    const auto from = InstanceAddress::parse(text_in(block.argument("from")));
    const auto to = InstanceAddress::parse(text_in(block.argument("to")));
    if (!from || !to || to->steps.size() == 1 || module_.folder().empty()) return;
    const CheckedModule* module = &module_;
    bool is_installed = false;
    std::string problem;
    for (std::size_t i = 0; i < to->steps.size(); ++i) {
      if (moves_on(*module, *to, i)) return;
      const BlockView declared = block_named(*module, to->steps[i]);
      const bool is_last = i + 1 == to->steps.size();
      if (problem.empty())
        problem = problem_at(declared, prefix_of(*to, i + 1), is_last ? &*from : nullptr);
      if (!declared || !to->steps[i].is_module()) break;
      const ModuleFolder* const child =
          folders_.locate(*module, declared, text_in(declared.argument("source"))).folder;
      if (child == nullptr || child->module() == nullptr) return;
      is_installed = is_installed || (child->is_installed() && !is_last);
      module = child->module();
    }
    if (is_installed && !problem.empty())
      problems_.add({rules::undeclared_move_target, problem}, part_of(block.argument("to")),
                    Severity::warning);
  }

  /// Returns whether a `moved` or `removed` block of `module` starts at the steps of `address`
  /// from `first` on, or at one of the modules on their way.
  bool moves_on(const CheckedModule& module, const InstanceAddress& address, std::size_t first) {
    const auto [starts, is_new] = starts_.try_emplace(&module);
    for (const BlockView& block : is_new ? module.merged().blocks() : std::vector<BlockView>()) {
      if (block.row() != grammar::moved_block && block.row() != grammar::removed_block) continue;
      if (const auto from = InstanceAddress::parse(text_in(block.argument("from"))))
        starts->second.add(from->steps.back().key.empty() ? with_last_key(*from, any_key) : *from);
    }
    return starts->second.has_around(suffix_of(address, first));
  }

  /// Says why the last step of `place` is no instance of the block `declared`, or returns nothing.
  /// @param from The start of the move, if `place` is its whole target.
  static std::string problem_at(const BlockView& declared, const InstanceAddress& place,
                                const InstanceAddress* from) {
    const std::string name = with_last_key(place, "").text();
    const std::string& key = place.steps.back().key;
    if (!declared)
      return joined(
          {name, " is not declared, so Terraform would destroy the object. Correct the address."});
    const bool has_count = declared.argument("count").exists();
    const bool has_keys = has_count || declared.argument("for_each").exists();
    if (has_keys ? !key.empty() && has_count != key.starts_with("[\"") : key.empty()) return {};
    if (!has_keys)
      return joined({name,
                     " has neither count nor for_each, so Terraform would destroy the object. "
                     "Remove the key."});
    const bool moves_all = from != nullptr && key.empty() && from->steps.back().key.empty();
    return joined({name, has_count ? " has count" : " has for_each",
                   ", so Terraform destroys an object that arrives without such a key. Write ",
                   name, has_count ? "[0]" : "[\"KEY\"]", ".",
                   moves_all
                       ? " If the earlier block had the same keys, the move is right; give it "
                         "the comment tfpp:ignore undeclared-move-target."
                       : ""});
  }

  /// Terraform ignores `removed` in an override file.
  void check_override(const BlockView& block) {
    if (!module_.is_for_opentofu()) return;
    problems_.add({rules::override, "Cannot override 'Removed' blocks",
                   "A removed block cannot be in an override file. Move it to another file."},
                  part_of(block));
  }

  void check_removed(const BlockView& block) {
    const auto from = InstanceAddress::parse(text_in(block.argument("from")));
    if (!from || *from != from->without_keys()) return;
    const CheckedModule* module = &module_;
    BlockView declared;
    for (const InstanceAddress::Step& step : from->steps) {
      if (declared) module = folders_.child_of(*module, declared);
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

  std::optional<CertainValues> tree_{};
  /// Where the `moved` and `removed` blocks of each module start.
  std::map<const CheckedModule*, AddressTree> starts_{};
};

}  // namespace tfpp::detail
