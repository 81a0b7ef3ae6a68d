// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/files/load/file_selection.hpp>
#include <tfpp/impl/language/diagnostic/cause.hpp>
#include <tfpp/impl/project/plan/plan_conditions.hpp>
#include <tfpp/impl/project/plan/plan_references.hpp>
#include <tfpp/impl/project/plan/plan_writer.hpp>
#include <tfpp/impl/project/plan/reader.hpp>

#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Computes what a plan of one root module from an empty state knows without any provider. It asks
/// for every value in turn, so that it finds the errors in those that nothing refers to.
class OfflinePlanner {
 public:
  /// @param root Loaded with its schemas, and without errors. All arguments must outlive this.
  /// @param called the modules that are already loaded
  OfflinePlanner(const LoadedDirectory& root, LoadedFolders called, PlanInputs& inputs,
                 const RemoteStates& states)
      : plan_(root, std::move(called), inputs, states, PlanReference::resolve),
        is_for_terraform_(is_terraform(inputs.target ? inputs.target : loaded_target(root))) {
    note_unread_files(root.diagnostics());
  }

  [[nodiscard]] Plan run() {
    PlanMocks(plan_).declare_all();
    // Counting comes first, so that too many instances are refused before any is planned.
    expand(plan_.modules.front());
    complete(plan_.modules.front());
    Plan plan;
    if (plan_.report.refusal()) {
      plan.diagnostics.add(*plan_.report.refusal());
      return plan;
    }
    Diagnostics diagnostics = unread_files_;
    diagnostics.add(plan_.report.finish(plan_.root_module));
    writer_.checks = conditions_.results();
    writer_.is_complete = left_out_.empty() && unread_files_.empty();
    writer_.has_errors = diagnostics.has_errors();
    plan = plan_from(JsonValue(writer_));
    plan.diagnostics = std::move(diagnostics);
    plan.left_out = std::move(left_out_);
    plan.mocked_modules = std::move(mocked_modules_);
    return plan;
  }

  /// Returns the outputs of the root module, after `run`.
  [[nodiscard]] const std::vector<std::pair<std::string_view, Traced>>& outputs() const noexcept {
    return writer_.outputs;
  }

 private:
  /// Returns the blocks with instances that a top-level block is or contains.
  static std::vector<BlockView> repeatable(const BlockView& block) {
    const grammar::BlockType* const row = &block.row();
    if (row == &grammar::check_block) return block.blocks(grammar::scoped_data_block.name);
    if (row == &grammar::resource_block || row == &grammar::data_block ||
        row == &grammar::module_block)
      return {block};
    return {};
  }

  // The first pass: variables and instances.

  void expand(PlannedModule& module) {
    for (const BlockView& block : module.facts.blocks) {
      if (!plan_.report.spend(1, module.site(block))) return;
      if (&block.row() != &grammar::variable_block) continue;
      static_cast<void>(PlanVariable(plan_, module, block).value());
      conditions_.check(module, block);
    }
    for (const BlockView& block : module.facts.blocks)
      for (const BlockView& one : repeatable(block)) expand(planned_block(module, one));
  }

  void expand(PlannedBlock& block) {
    if (plan_.report.refusal()) return;
    const bool is_known = PlanExpansion::ensure(plan_, block);
    if (block.is_data()) return;
    if (!is_known)
      return leave_out(block, "Its instances are unknown: " + block.causes.text() + ".");
    if (!block.is_call()) return;
    bool is_left_out = false;
    for (std::size_t i = 0; i < block.objects.size(); ++i) {
      const PlannedObject& object = block.objects[i];
      if (object.mock.is_known())
        mocked_modules_.push_back(block.module.site(block.block, block.list.all[i].key).address());
      is_left_out = is_left_out || (object.child == nullptr && !object.mock.is_known());
      if (object.child == nullptr) continue;
      if (visited_.insert(block.called).second) {
        if (const ModuleFolder* const folder = plan_.folders.find(block.called->folder()))
          note_unread_files(folder->directory().diagnostics());
      }
      expand(*object.child);
    }
    if (is_left_out) {
      leave_out(block,
                "Its source is not a local or installed module that loads without errors. Run "
                "terraform init, or use Mocks::module.",
                Cause::unread_module);
    }
  }

  // The second pass: everything else.

  void complete(PlannedModule& module) {
    for (const BlockView& block : module.facts.blocks) {
      if (plan_.report.refusal()) return;
      for (const BlockView& one : repeatable(block)) complete(planned_block(module, one));
      if (&block.row() == &grammar::check_block) conditions_.check(module, block);
      if (&block.row() == &grammar::output_block) complete_output(module, block);
      if (&block.row() != &grammar::locals_block) continue;
      block.for_each_argument(
          [&](std::string_view name, const ValueReader&) { local_value(plan_, module, name); });
    }
  }

  void complete(PlannedBlock& block) {
    const PlanSite site = block.module.site(block.block);
    const bool is_resource = &block.block.row() == &grammar::resource_block;
    if (is_resource && !block.objects.empty()) add_resource(block);
    for (std::size_t i = 0; i < block.objects.size() && !plan_.report.refusal(); ++i) {
      const PlannedObject& object = block.objects[i];
      if (block.is_call()) {
        object.child != nullptr ? complete(*object.child) : evaluate_inputs(block, i);
        continue;
      }
      conditions_.check(block, i);
      PlanObject(plan_, block, i).ensure();
      if (!is_resource) continue;
      plan_.report.spend((2 * site.prefix.size() + 2 * block.list.all[i].key.size()) / 16, site);
      for (const PlannedAttribute& attribute : object.attributes)
        spend_on(attribute.shown, attribute.causes, site);
    }
  }

  /// Charges for the room that a value takes in the plan.
  void spend_on(const EvaluatedValue& value, const Causes& causes, const PlanSite& site) {
    std::size_t steps = 2 * value.weight();
    for (const Causes::Note* note : causes.notes) steps += note->text.size() / 16;
    plan_.report.spend(steps, site);
  }

  void add_resource(const PlannedBlock& block) {
    writer_.resources.push_back(&block);
    const std::string_view type = block.block.label(0);
    if (block.schema || !plan_.report.is_new(type)) return;
    plan_.report.warn("Unknown resource type",
                      joined({"There is no schema for ", type,
                              ", so only the arguments that the configuration sets are known."}),
                      block.module.site(block.block), {});
  }

  /// Finds the errors in the arguments of a module that is not planned.
  void evaluate_inputs(PlannedBlock& call, std::size_t index) {
    PlanScope scope(plan_, call, index);
    call.block.for_each_argument([&](std::string_view name, const ValueReader& value) {
      if (grammar::find_argument(grammar::module_block, name) == nullptr) scope.evaluate(value);
    });
  }

  void complete_output(PlannedModule& module, const BlockView& block) {
    conditions_.check(module, block);
    Traced output = output_value(plan_, module, block);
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

  void leave_out(const PlannedBlock& block, std::string_view reason,
                 Cause cause = Cause::unknown_instances) {
    constexpr std::size_t steps = 32;
    const PlanSite site = block.module.site(block.block);
    if (!plan_.report.spend(steps, site)) return;
    left_out_.push_back(site.address());
    if (block.causes.has(Causes::error)) return;
    plan_.report.warn(
        rules::unplanned.summary,
        text::printable(joined({left_out_.back(), " is left out of the plan. ", reason})), site,
        part_of(block.block), cause);
  }

  PlanContext plan_;
  bool is_for_terraform_;
  PlanConditions conditions_{plan_};
  PlanWriter writer_{plan_};
  std::set<const CheckedModule*> visited_{};
  Diagnostics unread_files_{};
  std::vector<std::string> left_out_{};
  std::vector<std::string> mocked_modules_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
