// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/api/language/grammar/version_text.hpp>
#include <tfpp/impl/features/check/module/child_modules.hpp>
#include <tfpp/impl/features/check/module/dependency_graph.hpp>
#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/impl/features/check/module/install_advice.hpp>
#include <tfpp/impl/features/check/module/module.hpp>
#include <tfpp/impl/features/check/rules/module_source.hpp>
#include <tfpp/impl/features/check/rules/passed_providers.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/features/functions/evaluator/certain_references.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>
#include <tfpp/impl/load/summaries.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Checks module calls against the variables, outputs and providers that they declare.
class ChildModuleCheck : public ContextCheck {
 public:
  using ContextCheck::ContextCheck;

  /// Reports the sources that lead nowhere. `ModuleSourceCheck` covers the form of those that are
  /// written out.
  void on_start() override {
    for (const ChildModules::Unresolved& source : children_.unresolved()) {
      const DocumentPart part = part_of(overrides_.get(source.call, "source"));
      const Severity severity = source.may_differ ? Severity::warning : Severity::error;
      if (!source.path.empty()) {
        problems_.add(
            {rules::unreadable_module,
             joined({"The directory ", source.path, " for the module \"", source.call.label(0),
                     "\" does not exist. A local source is relative to the directory of "
                     "the calling module."})},
            part, severity);
      } else if (const std::optional<Finding> problem = unrecognized_source(source.text)) {
        problems_.add(*problem, part, severity);
      }
    }
  }

  void on_finish() override {
    check_calls();
    if (!is_root_) check_as_child();
  }

  /// Checks the references to child module outputs in `expression`.
  void on_expression(const CheckedExpression& expression) override {
    const bool is_plain =
        expression.position.nested.empty() && expression.position.local_names.empty();
    if (!children_.has_calls() || !is_plain || !is_evaluated(expression)) return;
    for_each_evaluated_reference(expression.tree, {}, [&](const SyntaxNode& node) {
      const ReferenceSteps steps(node);
      if (!steps.starts_with(AddressKind::module) || !steps.is_name(1)) return;
      const std::size_t before = problems_.list().size();
      for (const Call& call : children_.calls_named(steps[1]))
        if (problems_.list().size() == before) check_output(expression, node, call);
    });
  }

 private:
  using Call = ChildModules::Call;

  /// Checks the arguments and providers of every call.
  void check_calls() {
    BlockView reported;
    for (const Call& call : children_.calls()) {
      if (problems_.is_full()) return;
      if (call.child == nullptr || is_same_block(call.block, reported)) continue;
      const std::size_t before = problems_.list().size();
      check_arguments(call);
      PassedProviderCheck(module_, providers_, *call.folder, overrides_, problems_)
          .check(call.block, [&] { return leads_to_provider(*call.child); });
      if (problems_.list().size() != before) reported = call.block;
    }
  }

  /// Returns whether a module below `top` has a provider configuration.
  bool leads_to_provider(const CheckedModule& top) {
    if (without_providers_.contains(&top)) return false;
    std::unordered_set<const CheckedModule*> seen{&top};
    for (std::vector pending{&top}; !pending.empty();) {
      const CheckedModule& module = *pending.back();
      pending.pop_back();
      for (const BlockView& call : module.merged().blocks(grammar::module_block.name)) {
        const CheckedModule* const child = folders_.child_of(module, call);
        if (child == nullptr || !seen.insert(child).second) continue;
        if (!ModuleProviders(*child).configured().empty()) return true;
        if (!without_providers_.contains(child)) pending.push_back(child);
      }
    }
    without_providers_.merge(seen);
    return false;
  }

  /// Reports blocks that belong only in a root module.
  void check_as_child() {
    for (const CheckedFile& file : module_.files(FileKind::configuration)) {
      for (const BlockView& block : file.document->blocks()) {
        if (block.row() == grammar::import_block) check_nested_import(block);
        for (const BlockView& backend : block.static_blocks(grammar::backend_block.name)) {
          if (backend.row() != grammar::backend_block) continue;
          problems_.add({rules::backend_in_child_module,
                         "Terraform ignores the backend of a child module and uses the root "
                         "module's backend for all state. Remove this block."},
                        part_of(backend), Severity::warning);
        }
      }
    }
  }

  void check_nested_import(const BlockView& block) {
    if (module_.has(grammar::nested_imports_since)) return;
    const std::string detail =
        joined({grammar::unavailable_text("an import block in a child module",
                                          grammar::nested_imports_since, *module_.target()),
                " Move the block to the root module, and use the resource's full address."});
    if (!module_.has(grammar::tolerated_nested_imports_since))
      return problems_.add({rules::import_in_child_module, detail}, part_of(block));
    problems_.add(
        {rules::newer_feature, "Import block is ignored", detail + " Terraform 1.15.9 rejects it."},
        part_of(block), Severity::warning);
  }

  // Arguments.

  void check_arguments(const Call& call) {
    std::unordered_set<std::string_view> given;
    check_given(call, call.block, false, given);
    for (const BlockView& escape : call.block.static_blocks(grammar::argument_escape_block.name))
      check_given(call, escape, true, given);
    // An override file cannot supply a required argument.
    for (const BlockView& variable : call.folder->required()) {
      if (given.contains(variable.label(0))) continue;
      const DocumentPart part = part_of(call.block, DocumentPart::closing);
      problems_.add(about_name(variable.label(0),
                               {rules::missing_module_argument,
                                joined({"The variable \"", variable.label(0), "\" of the module \"",
                                        call.block.label(0),
                                        "\" has no default. Set it in the module call."})}),
                    part);
    }
  }

  void check_given(const Call& call, const BlockView& body, bool is_escape,
                   std::unordered_set<std::string_view>& given) {
    for_each_item_in(body, [&](const ItemView& item) {
      if (!item.is_argument()) return;
      const std::string_view name = item.name();
      const grammar::Argument* listed = grammar::find_argument(grammar::module_block, name);
      if (listed != nullptr && module_.has(listed->since) && !is_escape) return;
      // Null under a reserved block name is an absent block, not a variable value.
      if (!is_escape && is_reserved_block(grammar::module_block, name)) return;
      if (!given.insert(name).second) {
        return problems_.add(
            {rules::duplicate_module_argument,
             joined({"The argument \"", name,
                     "\" is set both inside and outside the \"_\" block. Remove one of the two."})},
            item.part());
      }
      const bool is_unknown =
          call.child->is_whole() && !call.child->find(grammar::variable_block.name, {name});
      if (is_unknown && !overrides_.touch(call.block)) report_unknown(call, item);
    });
  }

  void report_unknown(const Call& call, const ItemView& item) {
    const std::string_view name = item.name();
    const std::string suggestion = call.child->suggest_label(grammar::variable_block, name);
    problems_.add({rules::unknown_module_argument,
                   joined({"The module \"", call.block.label(0), "\" has no variable \"", name,
                           "\".", suggestion})},
                  item.part());
  }

  // Outputs.

  /// Returns whether Terraform is certain to evaluate the expression.
  static bool is_evaluated(const CheckedExpression& expression) {
    if (expression.reading() != grammar::Reading::expression) return false;
    const grammar::BlockType& row = expression.block().row();
    return row == grammar::output_block || row == grammar::locals_block || is_resource_or_call(row);
  }

  void check_output(const CheckedExpression& expression, const SyntaxNode& reference,
                    const Call& call) {
    SyntaxNode::Iterator step = reference.begin();
    const SyntaxNode::Iterator end = reference.end();
    if (++step == end) return;
    const SyntaxKind first = (*step).kind();
    const auto [has_count, has_for_each] = module_.repetition_of(module_.merged_block(call.block));
    // Evaluating the expression reports the missing index.
    if (first == SyntaxKind::attribute && has_count) return;
    // Skip the step that selects one instance or all instances.
    const bool is_splat = first == SyntaxKind::splat;
    const bool has_instances = has_count || (has_for_each ? !is_splat : is_splat);
    if (has_instances && ++step == end) return;
    const bool is_object = has_instances || !has_for_each;
    if (!is_object || (*step).kind() != SyntaxKind::attribute || call.child == nullptr) return;
    const std::string_view name = (*step).text();
    const bool may_exist =
        !call.child->is_whole() || call.child->find(grammar::output_block.name, {name});
    if (may_exist) return;
    const std::string suggestion = call.child->suggest_label(grammar::output_block, name);
    problems_.add({rules::unknown_output, joined({"The module \"", call.block.label(0),
                                                  "\" has no output \"", name, "\".", suggestion})},
                  expression.part(*step));
  }

  ModuleProviders providers_{module_};
  /// The modules for which `leads_to_provider` is false.
  std::unordered_set<const CheckedModule*> without_providers_{};
};

/// Reports the calls whose source is unknown or not installed, unless it already has an error. It
/// must follow all rules about sources.
class UncheckedCallCheck : public ContextCheck {
 public:
  using ContextCheck::ContextCheck;

  void on_finish() override {
    if (children_.unknown().empty() && children_.uninstalled().empty()) return;
    std::unordered_set<NodeRef, NodeHash> wrong;
    for (const CheckProblem& problem : problems_.list()) {
      if (problem.severity != Severity::error) continue;
      wrong.insert(problem.part.node);
      wrong.insert(problem.related.node);
    }
    for (const BlockView& call : children_.unknown()) {
      const ValueReader source = overrides_.get(call, "source");
      if (wrong.contains(node_of(source))) continue;
      problems_.add({rules::unchecked_module_call,
                     joined({"tfpp cannot compute the source of the module \"", call.label(0),
                             "\", so it has checked neither that module nor its arguments and "
                             "outputs. Give the variables that the source depends on a default, "
                             "or a value in terraform.tfvars."})},
                    part_of(source), Severity::warning);
    }
    for (const ChildModules::Uninstalled& one : children_.uninstalled())
      if (!wrong.contains(node_of(overrides_.get(one.call, "source")))) note(one);
  }

 private:
  void note(const ChildModules::Uninstalled& one) {
    const std::string remedy =
        module_.folder().empty()
            ? "Check the directory that it is saved in, or set CheckOptions::directory."
            : advice_to_install(module_.is_for_opentofu(), folders_.saved_root());
    Finding finding(rules::uninstalled_module,
                    joined({"The call \"", one.call.label(0), "\" was not checked, because ",
                            one.reason, ". ", remedy}));
    finding.severity = Severity::note;
    // The line is not shown, because a URL may hold credentials.
    problems_.add_at_value(std::move(finding), part_of(one.call), true);
  }
};

/// Finds modules that call themselves, directly or indirectly.
class ModuleCycleCheck {
 public:
  /// Records that the module in the directory `from` calls the module in `to`.
  void add(const std::string& from, const std::string& to, const BlockView& call) {
    const std::string& caller = identity_of(from);
    const std::string& called = identity_of(to);
    if (caller == called) self_calls_.push_back(call);
    graph_.add(caller, called, part_of(call));
  }

  void finish(CheckProblems& problems) {
    for (const BlockView& call : self_calls_) report(call, problems);
    for (const std::vector<DependencyGraph::Edge>& cycle : graph_.cycles())
      report(block_at(cycle[0].part), problems);
  }

 private:
  /// Returns the canonical form of `path`, cached to avoid repeated file system access.
  const std::string& identity_of(const std::string& path) {
    const auto [at, is_new] = identities_.try_emplace(path);
    if (is_new) at->second = ModuleFolders::identity_of(path);
    return at->second;
  }

  static void report(const BlockView& call, CheckProblems& problems) {
    problems.add(
        {rules::module_cycle, joined({"The module call \"", call.label(0),
                                      "\" leads back to the calling module, so the modules would "
                                      "nest forever. Remove the call, or correct its source."})},
        part_of(call));
  }

  std::unordered_map<std::string, std::string> identities_{};
  /// Calls whose source is the calling module's own directory.
  std::vector<BlockView> self_calls_{};
  DependencyGraph graph_{};
};

}  // namespace tfpp::detail
