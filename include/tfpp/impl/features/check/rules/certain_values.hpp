// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/instances/instance_scope.hpp>
#include <tfpp/impl/features/check/module/allowance.hpp>
#include <tfpp/impl/features/check/module/expression_shape.hpp>
#include <tfpp/impl/features/check/module/value_problem.hpp>

#include <cstddef>
#include <optional>
#include <string_view>
#include <unordered_map>
#include <utility>

namespace tfpp::detail {

/// The instances and values that every plan has. The variables of the top module are unknown, and
/// the attributes of resources have only the types and marks of their schemas.
class CertainValues : public InstanceTree {
 public:
  /// Notes whether all that an expression has read is what a plan would read.
  class Scope final : public InstanceScope {
   public:
    using InstanceScope::InstanceScope;

    ReferencedValue value_of(const SyntaxNode& reference) override {
      ReferencedValue found = InstanceScope::value_of(reference);
      is_exact_ = is_exact_ && found.value.is_wholly_known();
      return found;
    }
    ReferencedFile file_at(std::string_view path) override {
      is_exact_ = false;
      return InstanceScope::file_at(path);
    }
    bool may_have_provider(std::string_view local_name) override {
      is_exact_ = false;
      return InstanceScope::may_have_provider(local_name);
    }
    void lacks_library(std::string_view operation) override {
      is_exact_ = false;
      InstanceScope::lacks_library(operation);
    }
    bool is_provider_object(const EvaluatedType& type) override {
      return module().facts.scope.types().is_own_object(type);
    }

    [[nodiscard]] bool is_exact() const noexcept { return is_exact_; }

   private:
    bool is_exact_ = true;
  };

  /// @param is_root whether Terraform runs in the directory of `top`
  /// @param steps what the size of the called modules adds to the budget
  CertainValues(const CheckedModule& top, ModuleFolders& called, bool is_root,
                std::size_t steps = 0)
      : InstanceTree(top, called, is_root ? top.folder() : ""),
        budget_(2 * EvaluationBudget::default_steps + 16 * size_of(top) + steps) {}

  /// The result is unknown where a plan might give another.
  Traced evaluate(const Site& site, const ValueReader& value) override {
    Scope scope(*this, site);
    const EvaluatedArgument result = evaluate_in(scope, value);
    for (const ValueProblem& problem : result.problems) {
      if (problem.severity != Severity::error) continue;
      // The two syntaxes treat wrong keys differently.
      if (!problem.is_key && !problem.is_whole && (scope.is_exact() || is_certain(problem)))
        report(site, to_check_problem(problem));
      return {};
    }
    const bool is_vague = !result.value.is_known() && result.value.type().is_dynamic() &&
                          marks_of(result.value) == EvaluatedMarks::none;
    if (result.value.is_wholly_known() || is_vague) return {result.value};
    const ExpressionShape& shape = shape_of(value);
    return {shape.has_branch || shape.has_selection ? EvaluatedValue() : result.value};
  }

  std::optional<Traced> attribute(BlockInstances& block, std::size_t /*index*/,
                                  std::string_view name) override {
    if (block.called == nullptr) return Traced{object_of(block.module.facts, block.block)};
    const BlockView declared = block.called->find(grammar::output_block.name, {name});
    return Traced{EvaluatedValue::unknown(
        block.called->constraint(declared.argument("type")).type().without_optional())};
  }

  std::optional<Traced> stand_in(BlockInstances& block, const SyntaxNode& /*reference*/) override {
    const InstanceList& list = block.list;
    if (!block.is_call() && list.kind == InstanceList::Kind::single) return attribute(block, 0, {});
    // OpenTofu does not reject every reference to an instance that is missing.
    const bool is_lenient =
        block.module.facts.module.is_for_opentofu() && (!block.is_call() || list.all.empty());
    if (is_lenient || !list.is_known)
      return Traced{
          with_marks(EvaluatedValue(), marks_of(object_of(block.module.facts, block.block)))};
    if (block.is_call()) return std::nullopt;
    return InstanceScope::collection(*this, block, {});
  }

  bool spend(std::size_t steps, const Site& /*site*/) override { return budget_.spend(steps); }

 protected:
  static std::size_t size_of(const CheckedModule& module) {
    return tape_of(module.merged()).size();
  }

  /// Returns what is known of any instance of a block.
  static EvaluatedValue object_of(ModuleFacts& facts, const BlockView& block) {
    const SchemaItem schema = facts.module.schemas().of(block);
    const bool is_ephemeral = block.row() == grammar::ephemeral_block;
    return with_marks((schema ? facts.scope.types().instance(schema) : EvaluatedValue()),
                      is_ephemeral ? EvaluatedMarks::ephemeral : EvaluatedMarks::none);
  }

  /// Returns the budget of all work, which keeps it linear in the size of the files.
  [[nodiscard]] EvaluationBudget& budget() noexcept { return budget_; }

  /// Evaluates a value within its share of the budget. Past that, it is unknown.
  EvaluatedArgument evaluate_in(Scope& scope, const ValueReader& value) {
    // Each evaluation parses the text again, including the branches that it does not take.
    if (!value.exists() || !budget_.spend(node_of(value).byte_size() / 16)) return {};
    BudgetShare share(budget_, Access::left(budget_) / 2);
    EvaluatedArgument result = evaluate_value(value, scope, share.budget());
    if (!share.budget().is_exhausted()) return result;
    report(scope.site(), out_of_steps(part_of(value), "This value"));
    return {};
  }

  std::optional<Traced> root_value(const Site& site) override {
    return Traced{site.module->facts.scope.variable(site.block.label(0))};
  }

  bool admits(std::size_t count, const Site& /*site*/) override {
    return count <= InstanceList::most_checked && budget_.spend(count);
  }

  bool enters(BlockInstances& call, std::size_t /*index*/) override {
    return call.list.is_known && budget_.spend(64 + size_of(*call.called) / 4);
  }

  const CheckedModule* module_of(BlockInstances& call) override {
    const CheckedModule* const child = InstanceTree::module_of(call);
    return child != nullptr && child->is_whole() ? child : nullptr;
  }

  Traced accepted(const Site& site, Traced given) override {
    if (site.module->call == nullptr) return given;
    // An unknown value may turn out to be null, which the default may replace.
    if (const EvaluatedValue null = EvaluatedValue::null();
        !given.value.is_known() && !is_marked(given.value, EvaluatedMarks::ephemeral) &&
        binding_of(site.block, &null) == Binding::by_default)
      given = {};
    return trusted(site, InstanceTree::accepted(site, std::move(given)).value);
  }

  Traced exported(const Site& site) override {
    return trusted(site, InstanceTree::exported(site).value);
  }

 private:
  /// The parts that are unknown decide which type replaces an `any` inside a collection, and
  /// whether the default of an optional attribute replaces a part together with its marks.
  static Traced trusted(const Site& site, const EvaluatedValue& value) {
    if (value.is_wholly_known()) return {value};
    const EvaluatedType& type = site.module->facts.constraint(site.block).type();
    if (type.has_dynamic() && !type.is_dynamic())
      return {with_marks(EvaluatedValue(), marks_of(value))};
    const bool may_lose_marks =
        deep_marks_of(value) != marks_of(value) && type != type.without_optional();
    return {may_lose_marks ? with_marks(EvaluatedValue::unknown(value.type()), marks_of(value))
                           : value};
  }

  /// Returns whether a plan has the problem even if it knows more of the inputs.
  bool is_certain(const ValueProblem& problem) {
    const ExpressionShape& shape = shape_of(problem.at);
    return !(problem.violates(rules::invalid_index) ? shape.has_open_branch : shape.has_branch);
  }

  const ExpressionShape& shape_of(const ValueReader& value) {
    const auto [at, is_new] = shapes_.try_emplace(node_of(value));
    if (is_new) at->second = ExpressionShape::of(value);
    return at->second;
  }

  EvaluationBudget budget_;
  std::unordered_map<NodeRef, ExpressionShape, NodeHash> shapes_{};
};

}  // namespace tfpp::detail
