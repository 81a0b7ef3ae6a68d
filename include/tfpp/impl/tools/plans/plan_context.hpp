// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/rules/typed_values.hpp>
#include <tfpp/impl/tools/plans/plan_expression.hpp>
#include <tfpp/impl/tools/plans/plan_state.hpp>

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns the blocks with instances that a top-level block is or contains.
inline std::vector<BlockView> repeatable_in(const BlockView& block) {
  const grammar::BlockType* const row = &block.row();
  if (row == grammar::check_block) return block.static_blocks(grammar::scoped_data_block.name);
  if (row == grammar::resource_block || row == grammar::data_block || row == grammar::module_block)
    return {block};
  return {};
}

/// The state of the offline plan of one root module, which all parts of the planner share.
class PlanContext : public RootFolders, public InstanceTree {
 public:
  /// @param directory Loaded with its schemas, and without errors. All arguments must outlive this.
  PlanContext(const LoadedDirectory& directory, LoadedFolders called, PlanInputs& shared,
              const RemoteStates& states)
      : RootFolders(directory, shared.target, std::move(called)),
        InstanceTree(root_module, root_folders, root_module.folder()),
        inputs(shared),
        remote_states(states),
        files(root_module.files()) {
    if (inputs.ignores_imports) return;
    for (const BlockView& block : root().facts.written(grammar::import_block)) {
      if (const auto to = InstanceAddress::parse(text_in(block.argument("to"))))
        imports[to->without_keys().text()].blocks.push_back(block);
    }
  }

  const PlanExpression& expression(const ValueReader& value, TextRole role) {
    return expressions_.try_emplace(node_of(value), node_of(value).text(), role).first->second;
  }

  /// Returns the type that an output of a module has whatever its inputs are, as far as it is
  /// known.
  const EvaluatedType& output_type(const CheckedModule& module, const BlockView& block) {
    const auto [known, is_new] = output_types_.try_emplace(node_of(block));
    if (!is_new) return known->second;
    TypedValues& tree =
        typed_.try_emplace(&module, module, root_folders, /*is_root=*/false, ignored_)
            .first->second;
    EvaluatedType& type = known->second = tree.output(tree.root(), block).value.type();
    // A loop has its shape whatever it runs over.
    with_syntax_of(block.argument("value"), false, [&](const SyntaxTree& syntax) {
      if (!type.is_dynamic()) return;
      if (syntax.root().kind() == SyntaxKind::for_tuple) type = EvaluatedType::list({});
      if (syntax.root().kind() == SyntaxKind::for_object) type = EvaluatedType::map({});
      if (syntax.root().kind() == SyntaxKind::reference)
        type = forwarded_type(module, syntax.root());
    });
    return type;
  }

  /// Returns the type of `module.NAME.OUTPUT`, and no type for any other reference.
  EvaluatedType forwarded_type(const CheckedModule& module, const SyntaxNode& reference) {
    const ReferenceSteps steps(reference);
    if (!steps.starts_with(AddressKind::module) || !steps.is_whole() || steps.size() != 3 ||
        forwards_ == InstanceTree::deepest_call)
      return {};
    const BlockView call = module.find(grammar::module_block.name, {steps[1]});
    if (!call || call.argument("count").exists() || call.argument("for_each").exists()) return {};
    const CheckedModule* const called = folders().child_of(module, call);
    const BlockView output =
        called == nullptr ? BlockView() : called->find(grammar::output_block.name, {steps[2]});
    if (!output) return {};
    ++forwards_;
    EvaluatedType type = output_type(*called, output);
    --forwards_;
    return type;
  }

  /// Returns the objects of a block, with their mocks.
  virtual PlannedBlock& planned(BlockInstances& block) = 0;

  bool spend(std::size_t steps, const Site& site) final { return findings.spend(steps, site); }

  void report(const Site& site, const CheckProblem& problem) final {
    findings.add(problem.finding(), site, problem.part, problem.hides_source);
  }

  PlanInputs& inputs;
  const RemoteStates& remote_states;
  /// The values in the `.tfvars` files.
  RootValues files;
  /// By the address of the resource, without keys.
  std::map<std::string, PlannedImports> imports{};
  /// The arguments that are unknown in a whole object only because the provider may have a default.
  std::set<std::string_view> unset_names{};
  /// The attributes of whole new objects that a provider may know when it plans.
  std::set<std::string_view> computed_names{};
  struct Splat {
    Traced result;
    /// Whether it looks into an unknown element.
    bool is_open = false;
  };
  /// The results of references with splats, by their module and their place in the source.
  std::map<std::pair<const ModuleInstance*, const char*>, Splat> splats{};
  /// The strings that data sources have got as arguments. One may name a file that it writes.
  std::set<std::string, std::less<>> data_arguments{};
  /// Whether a block with unknown instances has one object that stands for them.
  bool plans_gaps = false;
  PlanReport findings{};

 private:
  std::unordered_map<NodeRef, PlanExpression, NodeHash> expressions_{};
  CheckProblems ignored_{};
  std::map<const CheckedModule*, TypedValues> typed_{};
  std::unordered_map<NodeRef, EvaluatedType, NodeHash> output_types_{};
  /// How many outputs `forwarded_type` is following.
  std::size_t forwards_ = 0;
};

}  // namespace tfpp::detail
