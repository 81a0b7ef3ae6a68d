// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/instances/module_instance.hpp>
#include <tfpp/impl/features/check/module/declared_values.hpp>
#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/impl/features/functions/evaluator/forwarding_scope.hpp>

#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// @pre `causes.is_unknown_in_real_plan()`
inline Finding needed_early(const Rule& rule, const ValueReader& source, const Causes& causes) {
  return {rule, joined({"Terraform needs ", place_of(source).name, " to plan, but it depends on ",
                        causes.late_source(), causes.notes.empty() ? "" : ": ",
                        text::printable(causes.text()),
                        ". Derive it from values that are known earlier."})};
}

/// A root module and those that it calls, for a tree that no `check` has loaded them for.
struct RootFolders {
  RootFolders(const LoadedDirectory& directory, const std::optional<Target>& target,
              LoadedFolders called = {})
      : root_module(checked_module(directory, target)),
        root_folders(root_module, std::move(called)) {}

  CheckedModule root_module;
  ModuleFolders root_folders;
};

/// The instances of a configuration's modules and blocks, and the values of their variables, local
/// values and outputs. Each is worked out once, when it is first needed.
///
/// `check`, offline plans and the search for moves derive from it. They say what a root variable
/// and an attribute are, and what an error means. Their functions may be abandoned and called
/// again; see `OnDemand`.
class InstanceTree {
 public:
  static constexpr std::size_t deepest_call = 128;

  /// @param root_folder the directory in which Terraform runs, if it is known
  InstanceTree(const CheckedModule& top, ModuleFolders& called, std::string root_folder)
      : folders_(called), root_folder_(std::move(root_folder)) {
    modules_.push_back({facts_of(top)});
  }
  InstanceTree(const InstanceTree&) = delete;
  InstanceTree& operator=(const InstanceTree&) = delete;
  virtual ~InstanceTree() = default;

  [[nodiscard]] ModuleInstance& root() noexcept { return modules_.front(); }
  /// Returns the instances that have been found so far, each after its caller.
  [[nodiscard]] std::deque<ModuleInstance>& modules() noexcept { return modules_; }
  [[nodiscard]] ModuleFolders& folders() const noexcept { return folders_; }

  ModuleFacts& facts_of(const CheckedModule& module) {
    return facts_.try_emplace(&module, module, root_folder_).first->second;
  }

  /// Returns the instances of a merged block. In a cycle, they are unknown.
  BlockInstances& instances(ModuleInstance& module, const BlockView& block) {
    auto known = module.blocks.find(node_of(block));
    if (known == module.blocks.end()) {
      const SchemaItem schema = module.facts.module.schemas().of(block);
      known = module.blocks.emplace(node_of(block), BlockInstances{module, block, schema}).first;
    }
    BlockInstances& all = known->second;
    if (!ensure(all.state, all.site(), [this, &all] { expand(all); })) all.causes = {Causes::error};
    return all;
  }

  /// Follows an element of `call.list` into its module, which must have been read.
  void enter(BlockInstances& call, std::size_t index) {
    modules_.push_back({facts_of(*call.called), call.site(index).address() + '.', &call, index,
                        call.module.depth + 1});
    call.children[index] = &modules_.back();
  }

  Traced local(ModuleInstance& module, std::string_view name) {
    const ValueReader source = module.facts.scope.local_source(name);
    if (!source.exists()) return Traced::failed();
    const Site site{&module, {}, place_of(source).name};
    return once(module.values[node_of(source)], site,
                [this, site, source] { return evaluate(site, source); });
  }

  Traced variable(ModuleInstance& module, const BlockView& block) {
    const Site site = module.site(block);
    return once(module.values[node_of(block)], site,
                [this, site] { return accepted(site, bound(site)); });
  }

  Traced output(ModuleInstance& module, const BlockView& block) {
    const Site site = module.site(block);
    return once(module.values[node_of(block)], site, [this, site] { return exported(site); });
  }

  /// Reports a problem with the value of a variable at the place that gives it.
  /// @param error_message see `CheckProblem::error_message`
  void reject(const Site& site, Finding finding, const EvaluatedValue& value,
              NodeRef error_message = {}) {
    const bool is_secret =
        is_secret_variable(site.block) || deep_marks_of(value) != EvaluatedMarks::none;
    report(site, {std::move(finding), place_of_value(site), {}, {}, is_secret, error_message});
  }

  /// Notes that `module` declares an output sensitive. Some versions lose that mark when they plan.
  void note_secret_output(const CheckedModule& module) {
    may_drop_marks_ = module.has(grammar::dropped_output_marks_since) &&
                      !module.has(grammar::restored_output_marks_since);
  }

  /// Runs `compute` once. Returns false in a cycle.
  template <class Compute>
  bool ensure(OnDemand::State& state, const Site& site, const Compute& compute) {
    if (work_.ensure(state, compute)) return true;
    report_cycle(site);
    return false;
  }

  /// Returns the result of `compute`, which runs once.
  template <class Compute>
  Traced once(LazyValue& slot, const Site& site, const Compute& compute) {
    constexpr std::size_t steps_per_value = 8;
    if (slot.state == OnDemand::State::done) return slot.result;
    const auto store = [this, &slot, site, compute] {
      slot.result = spend(steps_per_value, site) ? compute() : Traced::failed();
    };
    return ensure(slot.state, site, store) ? slot.result
                                           : Traced{slot.result.value, {Causes::error}};
  }

  // What a client decides.

  /// Returns the value of an argument, which is unknown after an error.
  virtual Traced evaluate(const Site& site, const ValueReader& value) = 0;

  /// Returns an attribute of an instance, or all of it if `name` is empty. Returns nothing if there
  /// is certainly no such attribute. A call comes here only if it is not entered.
  virtual std::optional<Traced> attribute(BlockInstances& /*block*/, std::size_t /*index*/,
                                          std::string_view /*name*/) {
    return Traced();
  }

  /// May return what the name of a block stands for in `reference`, without regard to instances.
  virtual std::optional<Traced> stand_in(BlockInstances& block, const SyntaxNode& reference) = 0;

  /// Receives an error that fails the plan. Its part may be one of the merged module.
  virtual void report(const Site& /*site*/, const CheckProblem& /*problem*/) {}

  /// Returns false once there has been too much work.
  virtual bool spend(std::size_t /*steps*/, const Site& /*site*/) { return true; }

 protected:
  /// Returns what is given to a variable of the root module, if anything.
  virtual std::optional<Traced> root_value(const Site& site) = 0;
  /// Returns the value of a variable that has neither that nor a default.
  virtual Traced missing_value(const Site& /*site*/) { return {}; }
  /// Returns whether instances that depend on new resources are unknown, instead of an error.
  [[nodiscard]] virtual bool defers() const { return false; }
  virtual void report_cycle(const Site& /*site*/) {}
  /// Returns whether the client can afford this many instances of one block.
  virtual bool admits(std::size_t count, const Site& site) = 0;
  /// Returns whether to follow an element of `call.list` into its module.
  virtual bool enters(BlockInstances& call, std::size_t index) = 0;

  virtual const CheckedModule* module_of(BlockInstances& call) {
    return folders_.child_of(call.module.facts.module, call.block);
  }

  virtual DocumentPart place_of_value(const Site& site) {
    const BlockInstances* const call = site.module->call;
    if (call == nullptr) return part_of(site.block);
    const ValueReader argument = call->arguments.get(site.block.label(0));
    return call->site().in_file(argument.exists() ? part_of(argument) : part_of(call->block));
  }

  /// Returns whether Terraform, too, sees a mark that a part of `value` has.
  [[nodiscard]] virtual bool is_marked(const EvaluatedValue& value, EvaluatedMarks mark) const {
    return has_mark(deep_marks_of(value), mark);
  }

  /// Gives the value of a variable its declared type and marks.
  virtual Traced accepted(const Site& site, Traced given) {
    const EvaluatedValue value = with_marks(given.value, declared_marks(site.block));
    const Converted result = typed(site, value);
    const BlockInstances* const call = site.module->call;
    if (!result.ok()) {
      reject(site,
             wrong_variable_type(site.block, site.module->facts.constraint(site.block), value),
             value);
    } else if (call != nullptr && is_marked(given.value, EvaluatedMarks::ephemeral) &&
               is_marked(result.value, EvaluatedMarks::ephemeral) &&
               !is_flag_set(site.block, "ephemeral")) {
      reject(site, ephemeral_argument(site.module->facts.module, call->block, site.block.label(0)),
             value);
    } else {
      return {result.value, std::move(given.causes)};
    }
    return Traced::failed();
  }

  /// Returns the value of an output with its declared type and marks.
  virtual Traced exported(const Site& site) {
    const ValueReader source = site.block.argument("value");
    Traced given = evaluate(site, source);
    const EvaluatedValue value = with_marks(given.value, declared_marks(site.block));
    const Converted result = typed(site, value);
    const bool is_root = site.module->call == nullptr;
    std::optional<CheckProblem> problem;
    if (!result.ok()) {
      problem = {wrong_output_type(site.block, result), part_of(source)};
      problem->hides_source = deep_marks_of(value) != EvaluatedMarks::none;
    } else if (is_marked(result.value, EvaluatedMarks::ephemeral) ||
               (is_root && (given.causes.has(Causes::secret) ||
                            is_marked(result.value, EvaluatedMarks::sensitive)))) {
      problem =
          output_mark_problem(site.module->facts.module, is_root, site.block, source, result.value);
    }
    if (!is_root && has_mark(marks_of(value), EvaluatedMarks::sensitive) &&
        !has_mark(marks_of(given.value), EvaluatedMarks::sensitive)) {
      given.causes.flags |= Causes::secret;
      note_secret_output(site.module->facts.module);
    }
    if (problem && may_drop_marks_ && problem->violates(rules::sensitive_output)) {
      problem->severity = Severity::warning;
      problem->detail += " This version of Terraform may show them instead of failing.";
    }
    if (problem) report(site, *problem);
    if (problem && !problem->violates(rules::sensitive_output)) return Traced::failed();
    return {result.value, std::move(given.causes)};
  }

 private:
  Converted typed(const Site& site, const EvaluatedValue& value) {
    const TypeConstraint& constraint = site.module->facts.constraint(site.block);
    if (constraint.type().is_dynamic() || value.type() == constraint.type()) return {value, {}};
    Converted result = spend(value.weight(), site) ? constraint.convert(value) : Converted();
    result.value = with_marks(result.value, marks_of(value));
    return result;
  }

  Traced bound(const Site& site) {
    BlockInstances* const call = site.module->call;
    std::optional<Traced> given;
    if (call == nullptr) {
      given = root_value(site);
    } else if (const ValueReader argument = call->arguments.get(site.block.label(0));
               argument.exists()) {
      given = evaluate(call->site(site.module->index), argument);
    }
    const Binding binding = binding_of(site.block, given ? &given->value : nullptr);
    if (binding == Binding::by_default) return evaluate(site, site.block.argument("default"));
    if (binding != Binding::refused_null) return given ? *std::move(given) : missing_value(site);
    reject(site, null_variable(site.block.label(0)), {});
    return Traced::failed();
  }

  void expand(BlockInstances& block) {
    if (block.is_call() && block.module.depth < deepest_call) block.called = module_of(block);
    // A module that calls itself has no end.
    for (const BlockInstances* call = &block; call != nullptr; call = call->module.call)
      if (&call->module.facts.module == block.called) block.called = nullptr;
    list_instances(block);
    if (!block.is_call()) return;
    block.children.resize(block.list.all.size());
    for (std::size_t i = 0; i < block.children.size() && block.called != nullptr; ++i)
      if (enters(block, i)) enter(block, i);
    block.arguments = CallValues(block.module.facts.module, block.block);
  }

  void list_instances(BlockInstances& block) {
    const Site site = block.site();
    const ValueReader source = InstanceList::source_in(block.block);
    Traced all = source.exists() ? evaluate(site, source) : Traced();
    const bool is_secret = deep_marks_of(all.value) != EvaluatedMarks::none;
    if (!is_marked(all.value, EvaluatedMarks::sensitive) &&
        !is_marked(all.value, EvaluatedMarks::ephemeral))
      all.value = unmarked(all.value);
    std::optional<Finding> problem;
    if (source.exists())
      problem =
          InstanceList::problem_of(block.module.facts.module, place_of(source).role(), all.value);
    if (problem && may_drop_marks_ && has_mark(marks_of(all.value), EvaluatedMarks::sensitive) &&
        !has_mark(marks_of(all.value), EvaluatedMarks::ephemeral) &&
        !InstanceList::problem_of(block.module.facts.module, place_of(source).role(),
                                  unmarked(all.value))) {
      problem->severity = Severity::warning;
      problem->detail += " This version of Terraform may show it instead of failing.";
      // Instances would show the secret in their addresses.
      all = {{}, {Causes::error}};
    }
    if (problem && problem->severity == Severity::warning)
      report(site, {*std::exchange(problem, std::nullopt), part_of(source), {}, {}, is_secret});
    block.list = InstanceList::of(source, problem ? EvaluatedValue() : all.value,
                                  [&](std::size_t count) { return admits(count, site); });
    if (!problem && !block.list.is_known && all.causes.is_unknown_in_real_plan() && !defers())
      problem = needed_early(rule_for(block.list.kind), source, all.causes);
    block.causes = problem ? Causes{Causes::error} : std::move(all.causes);
    if (problem) report(site, {*std::move(problem), part_of(source), {}, {}, is_secret});
  }

  static const Rule& rule_for(InstanceList::Kind kind) noexcept {
    if (kind == InstanceList::Kind::single) return rules::invalid_enabled_argument;
    return kind == InstanceList::Kind::by_count ? rules::invalid_count_argument
                                                : rules::invalid_for_each_argument;
  }

  ModuleFolders& folders_;
  std::string root_folder_;
  bool may_drop_marks_ = false;
  OnDemand work_{};
  std::map<const CheckedModule*, ModuleFacts> facts_{};
  std::deque<ModuleInstance> modules_{};
};

}  // namespace tfpp::detail
