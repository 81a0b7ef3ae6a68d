// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/instances/move_findings.hpp>
#include <tfpp/impl/features/check/instances/triggers.hpp>
#include <tfpp/impl/features/check/module/install_advice.hpp>
#include <tfpp/impl/features/check/rules/given_values.hpp>
#include <tfpp/impl/features/directories/file_selection.hpp>
#include <tfpp/impl/language/diagnostic/cause.hpp>
#include <tfpp/impl/tools/plans/gap_planner.hpp>
#include <tfpp/impl/tools/plans/plan_backends.hpp>
#include <tfpp/impl/tools/plans/plan_conditions.hpp>
#include <tfpp/impl/tools/plans/plan_plugins.hpp>
#include <tfpp/impl/tools/plans/plan_providers.hpp>
#include <tfpp/impl/tools/plans/plan_tree.hpp>
#include <tfpp/impl/tools/plans/plan_writer.hpp>

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Computes what a plan of one root module from an empty state knows without any provider. It asks
/// for every value in turn, so that it finds the errors in those that nothing refers to.
class OfflinePlanner {
 public:
  /// @param root Loaded with its schemas, and without errors. All arguments must outlive this.
  /// @param called the modules that are already loaded
  OfflinePlanner(const LoadedDirectory& root, LoadedFolders called, PlanInputs& inputs,
                 const RemoteStates& states)
      : plan_(root, std::move(called), inputs, states),
        is_for_terraform_(is_terraform(inputs.target ? inputs.target : loaded_target(root))) {
    note_unread_files(root.diagnostics());
  }

  [[nodiscard]] Plan run() {
    PlanMocks(plan_).declare_all();
    // Counting comes first, so that too many instances are refused before any is planned.
    expand(plan_.root());
    complete(plan_.root());
    MoveFindings::report_all(plan_);
    PlanPlugins::report_all(plan_);
    PlanBackends(plan_).check_root();
    if (unread_files_.empty()) PlanImports::report_unmatched(plan_, unplanned_, mocked_);
    Plan plan;
    if (plan_.findings.refusal()) {
      plan.diagnostics.add(*plan_.findings.refusal());
      for (const Diagnostic& found : plan_.findings.finish(plan_.root_module, plan_.folders()))
        if (found.severity == Severity::error) plan.diagnostics.add(found);
      return plan;
    }
    Diagnostics diagnostics = unread_files_;
    diagnostics.add(plan_.findings.finish(plan_.root_module, plan_.folders()));
    writer_.checks = conditions_.results();
    writer_.is_complete = left_out_.empty() && unread_files_.empty();
    writer_.has_errors = diagnostics.has_errors();
    plan = writer_.written();
    plan.reads = data_writer_.written().changes;
    plan.reads.insert(plan.reads.end(), uncounted_reads_.begin(), uncounted_reads_.end());
    plan.providers = PlanProviders(plan_).written(plan);
    plan.diagnostics = std::move(diagnostics);
    plan.left_out = std::move(left_out_);
    plan.mocked_modules = std::move(mocked_modules_);
    return plan;
  }

  /// Returns the outputs of the root module, after `run`.
  [[nodiscard]] const std::vector<std::pair<std::string_view, Traced>>& outputs() const noexcept {
    return writer_.outputs;
  }

  /// Returns the files of all modules, and what the plan leaves out, after `run`.
  [[nodiscard]] PlanOrigin origin() {
    PlanOrigin out;
    for (BlockInstances* block : gaps_)
      out.gaps[block->site().address()] = GapPlanner::gap_of(plan_, *block);
    for (const CheckedFile& file : plan_.root_module.files()) out.files.push_back(*file.document);
    out.modules[""] = {0, out.files.size()};
    std::map<const ModuleFolder*, std::pair<std::size_t, std::size_t>> ranges;
    for (std::size_t i = 0; i < plan_.folders().size(); ++i) {
      const std::vector<LoadedFile>& files = plan_.folders()[i].directory().files();
      ranges[&plan_.folders()[i]] = {out.files.size(), out.files.size() + files.size()};
      for (const LoadedFile& file : files) out.files.push_back(file.document);
    }
    for (const ModuleInstance& module : plan_.modules())
      if (module.call != nullptr)
        out.modules[module.address()] = ranges[plan_.folders().find(module.facts.module.folder())];
    return out;
  }

 private:
  // The first pass: variables and instances.

  void expand(ModuleInstance& module) {
    for (const BlockView& block : module.facts.blocks) {
      if (!plan_.spend(1, module.site(block))) return;
      if (block.row() != grammar::variable_block) continue;
      plan_.variable(module, block);
      conditions_.check(module, block);
    }
    for (const BlockView& block : module.facts.blocks)
      for (const BlockView& one : repeatable_in(block)) expand(plan_.instances(module, one));
  }

  void expand(BlockInstances& block) {
    if (!plan_.findings.has_stack(block.module.depth, block.site())) return;
    if (block.module.call == nullptr) warn_of_missing_providers(block);
    const bool is_known = block.list.is_known;
    if (!block.list.has_any()) {
      plan_.inputs.mocks.excuse(block.site().address());
    } else if (!plan_.inputs.mocks.empty() &&
               (block.block.argument("count").exists() ||
                block.block.argument("for_each").exists()) &&
               !block.is_call()) {
      plan_.inputs.mocks.note_instances(block.site().address());
    }
    if (block.is_data()) {
      if (!is_known) note_uncounted_read(block);
      if (!is_known && !block.causes.has(Causes::error | Causes::offline))
        warn(block, "Terraform may not know its instances: " + block.causes.text() + ".",
             Cause::late_reads);
      return;
    }
    if (!is_known) {
      const bool is_late = !block.causes.has(Causes::offline);
      const char* const remark =
          block.causes.is_unknown_in_real_plan()
              ? " Terraform refuses that while the state is empty."
              : " Terraform refuses that, unless the provider plans the value.";
      return leave_out(
          block,
          joined({"Its instances are unknown: ", block.causes.text(), ".", is_late ? remark : ""}),
          is_late ? Cause::late_instances : Cause::unknown_instances);
    }
    if (!block.is_call()) return;
    bool is_left_out = false;
    for (std::size_t i = 0; i < plan_.planned(block).objects.size(); ++i) {
      const PlannedObject& object = plan_.planned(block).objects[i];
      if (object.mock.is_known()) {
        mocked_modules_.push_back(block.site(i).address());
        plan_.inputs.mocks.note_replaced(mocked_modules_.back());
        if (const auto address = InstanceAddress::parse(mocked_modules_.back()))
          mocked_.add(*address);
      }
      is_left_out = is_left_out || (block.children[i] == nullptr && !object.mock.is_known());
      if (block.children[i] == nullptr) {
        note_unplanned(block);
        continue;
      }
      if (visited_.insert(block.called).second) {
        if (const ModuleFolder* const folder = plan_.folders().find(block.called->folder()))
          note_unread_files(folder->directory().diagnostics());
      }
      expand(*block.children[i]);
    }
    if (is_left_out && block.module.depth == InstanceTree::deepest_call) {
      plan_.findings.refuse("Modules are nested more than 128 deep", block.site());
    } else if (is_left_out) {
      leave_out_module(block);
    }
  }

  void leave_out_module(BlockInstances& block) {
    const CheckedModule& caller = block.module.facts.module;
    if (caller.folder().empty()) {
      return leave_out(block,
                       "A document has no directory in which to find its modules. Plan the loaded "
                       "directory, set OfflineOptions::directory, or use Mocks::module.",
                       Cause::unread_module);
    }
    const std::string& reason =
        plan_.folders().locate(caller, block.block, text_in(block.block.argument("source"))).reason;
    if (reason.empty()) {
      return leave_out(block,
                       "Its source is not a module that loads without errors. Correct it, or use "
                       "Mocks::module.",
                       Cause::unread_module);
    }
    leave_out(block,
              joined({"Unless you use Mocks::module, it cannot be read, because ", reason, ". ",
                      advice_to_install(caller.is_for_opentofu(), plan_.folders().saved_root())}),
              Cause::uninstalled_module);
  }

  /// Only a caller or a test can supply the `configuration_aliases` of a root module.
  void warn_of_missing_providers(const BlockInstances& block) {
    const auto require = [&](const ValueReader& reference) {
      const ProviderName wanted = provider_name(text_in(reference));
      const std::string name = ModuleProviders::joined_name(wanted.name, wanted.alias);
      if (wanted.alias.empty() || plan_.root_module.find_provider(wanted) ||
          plan_.inputs.mocks.replaces(name) || !plan_.findings.is_new("provider " + name))
        return;
      plan_.findings.warn(
          "Provider configuration not present",
          joined({"Terraform refuses to plan this module as a root, because ", name,
                  " has no provider block. Call it from a root, or mock that provider."}),
          block.site(), part_of(reference));
    };
    if (!block.is_call()) require(block.block.argument("provider"));
    for (const ObjectMember& passed : if_literal(block.block.argument("providers")).members())
      if (block.is_call()) require(passed.value);
  }

  // The second pass: everything else.

  void complete(ModuleInstance& module) {
    for (const BlockView& block : module.facts.blocks) {
      if (!plan_.findings.has_stack(module.depth, module.site(block))) return;
      for (const BlockView& one : repeatable_in(block)) complete(plan_.instances(module, one));
      if (block.row() == grammar::ephemeral_block || is_used_provider(module, block))
        evaluate_settings(plan_.instances(module, block));
      TriggerFindings::report(plan_, module, block);
      if (block.row() == grammar::check_block) conditions_.check(module, block);
      if (block.row() == grammar::output_block) complete_output(module, block);
      if (block.row() != grammar::locals_block) continue;
      Access::for_each_argument(
          block, [&](std::string_view name, const ValueReader&) { plan_.local(module, name); });
    }
  }

  void complete(BlockInstances& block) {
    const Site site = block.site();
    const bool is_resource = block.block.row() == grammar::resource_block;
    if (!block.is_call() && !plan_.planned(block).objects.empty()) {
      (is_resource ? writer_ : data_writer_).resources.push_back(&block);
      warn_of_missing_schema(block);
    }
    if (block.schema && (!block.list.has_any() || block.is_data())) {
      PlanScope scope(plan_, site);
      PlannedBody(scope, ObjectShape(block)).validate(block.block, block.schema);
    }
    for (std::size_t i = 0; i < plan_.planned(block).objects.size() && !plan_.findings.refusal();
         ++i) {
      const PlannedObject& object = plan_.planned(block).objects[i];
      if (block.is_call()) {
        block.children[i] != nullptr ? complete(*block.children[i]) : evaluate_inputs(block, i);
        continue;
      }
      conditions_.check(block, i);
      PlanObject(plan_, block, i).ensure();
      if (block.is_data()) PlanBackends(plan_).check_reader(block.site(i), object);

      if (object.origin == PlannedOrigin::imported) PlanMocks(plan_).check_import(block.site(i));
      plan_.spend((2 * block.module.prefix.size() + 2 * block.list.all[i].key.size()) / 16, site);
      for (const PlannedAttribute& attribute : object.attributes)
        spend_on(attribute.shown, attribute.causes, site);
    }
  }

  /// Charges for the room that a value takes in the plan.
  void spend_on(const EvaluatedValue& value, const Causes& causes, const Site& site) {
    std::size_t steps = 2 * value.weight();
    for (const Causes::Note* note : causes.notes) steps += note->text.size() / 16;
    plan_.spend(steps, site);
  }

  void warn_of_missing_schema(const BlockInstances& block) {
    const std::string_view type = block.block.label(0);
    if (block.schema || !plan_.findings.is_new(type)) return;
    plan_.findings.warn("Unknown resource type",
                        joined({"There is no schema for ", type,
                                block.block.argument("provider").exists() ? " in " : "",
                                text_in(block.block.argument("provider")),
                                ", so only the arguments that the configuration sets are known."}),
                        block.site(), {});
  }

  bool is_used_provider(const ModuleInstance& module, const BlockView& block) {
    if (block.row() != grammar::provider_block ||
        (module.call == nullptr && plan_.inputs.mocks.replaces(ModuleProviders::joined_name(
                                       block.label(0), alias_of(block)))))
      return false;
    const CheckedModule& own = module.facts.module;
    const ChildLookup child_of = [this, &own](const BlockView& call) {
      return plan_.folders().child_of(own, call);
    };
    return providers_.try_emplace(&own, own, child_of).first->second.is_used(block);
  }

  /// Finds the errors in a provider configuration or an ephemeral resource.
  void evaluate_settings(BlockInstances& block) {
    for (std::size_t i = 0; block.list.is_known && i < block.list.all.size(); ++i) {
      PlanScope scope(plan_, block.site(i));
      PlannedBody(scope, ObjectShape(block)).attributes(block.block, block.schema, {});
    }
  }

  /// Finds the errors in the arguments of a module that is not planned.
  void evaluate_inputs(BlockInstances& call, std::size_t index) {
    if (PlanMocks(plan_).overrides(call.site(index))) return;
    const Site site = call.site(index);
    PlanScope scope(plan_, site);
    GivenValues* const variables =
        call.called == nullptr ? nullptr
                               : &variables_.try_emplace(call.called, *call.called).first->second;
    CheckProblems problems;
    Access::for_each_argument(call.block, [&](std::string_view name, const ValueReader& value) {
      if (grammar::find_argument(grammar::module_block, name) != nullptr) return;
      const Traced given = scope.evaluate(value);
      if (variables != nullptr && !given.causes.has(Causes::error))
        variables->check(name, given.value, part_of(value), problems);
    });
    for (const CheckProblem& problem : problems.list())
      if (problem.severity == Severity::error) plan_.report(site, problem);
  }

  void complete_output(ModuleInstance& module, const BlockView& block) {
    conditions_.check(module, block);
    Traced output = plan_.output(module, block);
    if (module.call != nullptr) return;
    spend_on(output.value, output.causes, module.site(block));
    writer_.outputs.emplace_back(block.label(0), std::move(output));
  }

  // What the plan lacks.

  void note_unread_files(const Diagnostics& loaded) {
    for (const Diagnostic& diagnostic : loaded)
      if (!is_for_terraform_ && diagnostic.violates(rules::ignored_file))
        unread_files_.add(diagnostic);
  }

  void note_uncounted_read(BlockInstances& block) {
    gaps_.push_back(&block);
    uncounted_reads_.push_back({.address = block.site().address(),
                                .is_data = true,
                                .type = std::string(block.block.label(0)),
                                .name = std::string(block.block.label(1)),
                                .action = ChangeAction::other,
                                .reason = block.causes.text()});
  }

  void leave_out(BlockInstances& block, std::string_view reason, Cause cause) {
    constexpr std::size_t steps = 32;
    const Site site = block.site();
    if (!plan_.spend(steps, site)) return;
    left_out_.push_back(site.address());
    gaps_.push_back(&block);
    note_unplanned(block);
    if (!block.causes.has(Causes::error)) warn(block, reason, cause);
  }

  void warn(const BlockInstances& block, std::string_view reason, Cause cause) {
    plan_.findings.warn(
        rules::unplanned.summary,
        text::printable(joined({block.site().address(), " is left out of the plan. ", reason})),
        block.site(), part_of(block.block), cause);
  }

  void note_unplanned(const BlockInstances& block) {
    if (const auto address = InstanceAddress::parse(block.site().address()))
      unplanned_.add(with_last_key(*address, any_key));
  }

  PlanTree plan_;
  bool is_for_terraform_;
  PlanConditions conditions_{plan_};
  PlanWriter writer_{plan_};
  PlanWriter data_writer_{plan_};
  /// The data sources whose instances are unknown.
  std::vector<ResourceChange> uncounted_reads_{};
  std::set<const CheckedModule*> visited_{};
  AddressTree unplanned_{};
  AddressTree mocked_{};
  std::map<const CheckedModule*, ProviderUsage> providers_{};
  /// Those of the modules that are mocked.
  std::map<const CheckedModule*, GivenValues> variables_{};
  Diagnostics unread_files_{};
  std::vector<std::string> left_out_{};
  std::vector<BlockInstances*> gaps_{};
  std::vector<std::string> mocked_modules_{};
};

}  // namespace tfpp::detail
