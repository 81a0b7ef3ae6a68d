// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/rules/certain_values.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <utility>

namespace tfpp::detail {

/// One module on its own, for the rules that look at each block once, whatever its instances are.
/// It keeps the types of unknown values, and takes unknown instances for a list or a map.
class TypedValues final : public CertainValues {
 public:
  /// The scope in which those rules evaluate the module's expressions, such as `local.a + 1`.
  class RuleScope final : public ModuleScope {
   public:
    explicit RuleScope(CertainValues& tree)
        : ModuleScope(tree.root().facts.module, tree.root().facts.overrides),
          names_(tree, tree.root().site({})) {}

    void enter(const BlockView& block) override {
      block_ = block;
      each_value_.reset();
    }

    ReferencedValue value_of(const SyntaxNode& reference) override {
      if (const EvaluatedValue* const iterator = find_iterator(reference.text()))
        return {*iterator, 0};
      const AddressKind kind = root_kind(reference.text());
      if (kind == AddressKind::self_) return {object_of(names_.module().facts, block_), 0};
      if (kind == AddressKind::each && ReferenceSteps(reference)[1] == "value")
        return {each_value(), 1};
      ReferencedValue found = names_.value_of(reference);
      if (has_mark(deep_marks_of(found.value), EvaluatedMarks::ephemeral)) note_ephemeral();
      return found;
    }

    bool is_provider_object(const EvaluatedType& type) override {
      return names_.is_provider_object(type);
    }

   private:
    /// Returns an unknown value with the type and the marks that all elements of `for_each` share.
    EvaluatedValue each_value() {
      if (each_value_) return *each_value_;
      // This ends the recursion if for_each itself refers to each.value.
      each_value_.emplace();
      const EvaluatedValue all =
          evaluate(names_.module().facts.module.merged_block(block_).argument("for_each")).value;
      EvaluatedValue one = EvaluatedValue::unknown(all.type().shared_element());
      for (const EvaluatedMarks mark : {EvaluatedMarks::sensitive, EvaluatedMarks::ephemeral}) {
        bool is_shared = all.size() != 0;
        for (const EvaluatedValue& element : all.elements())
          is_shared = is_shared && has_mark(marks_of(element), mark);
        if (is_shared) one = with_marks(one, mark);
      }
      return each_value_.emplace(std::move(one));
    }

    Scope names_;
    BlockView block_{};
    std::optional<EvaluatedValue> each_value_{};
  };

  /// @param found receives the errors in local values and triggers
  TypedValues(const CheckedModule& top, ModuleFolders& called, bool is_root, CheckProblems& found)
      : CertainValues(top, called, is_root), found_(found) {}

  /// Unknown instances are really a tuple or an object that may be empty. Returns whether that
  /// difference might explain the finding.
  [[nodiscard]] bool may_have_caused(const Finding& finding) const noexcept {
    // A branch that refers to a missing instance has no type.
    if (has_assumed_instance_ && finding.violates(rules::inconsistent_conditional)) return true;
    return has_approximated_ &&
           finding.violates(rules::inconsistent_conditional, rules::invalid_function_argument,
                            rules::function_error);
  }

  /// Returns whether a value has the mark of an instance that a plan may lack or cannot select.
  [[nodiscard]] bool has_assumed_mark() const noexcept { return has_assumed_mark_; }
  /// Stops assuming marks, such as "sensitive". Call this before anything is evaluated.
  void assume_no_marks() noexcept { assumes_marks_ = false; }

  /// Returns whether an expression has read all of some instances, of which there may be none.
  [[nodiscard]] bool has_approximated() const noexcept { return has_approximated_; }
  /// Treats a block whose instances are unknown as having none. Call this before anything is
  /// evaluated.
  void assume_no_instances() noexcept { assumes_instances_ = false; }

  Traced evaluate(const Site& site, const ValueReader& value) override {
    Scope scope(*this, site);
    EvaluatedArgument result = evaluate_in(scope, value);
    for (const ValueProblem& problem : result.problems)
      if (!site.block) found_.add(to_check_problem(problem));
    return {std::move(result.value)};
  }

  void report(const Site& site, const CheckProblem& problem) override {
    if (problem.violates(rules::missing_trigger))
      found_.add(problem.finding(), site.in_file(problem.part));
  }

  std::optional<Traced> stand_in(BlockInstances& block, const SyntaxNode& reference) override {
    const ReferenceSteps steps(reference);
    const std::size_t named = ObjectSteps::read(steps).end;
    std::optional<Traced> all = instances_of(block, steps, named);
    const EvaluatedMarks marks = marks_along(reference, named, block.schema);
    if (!all || marks == EvaluatedMarks::none) return all;
    const bool has_computed_key = steps.rest() && steps.rest()->kind() == SyntaxKind::index;
    const bool is_assumed = !block.list.has_any() || has_computed_key;
    has_assumed_mark_ = has_assumed_mark_ || is_assumed;
    if (assumes_marks_ || !is_assumed) all->value = with_marks(all->value, marks);
    return all;
  }

 private:
  std::optional<Traced> instances_of(BlockInstances& block, const ReferenceSteps& steps,
                                     std::size_t named) {
    const SyntaxNode reference = steps.node();
    // Many large instances would use up the budget.
    constexpr std::size_t most_weight = 1U << 17U;
    const InstanceList& list = block.list;
    if (list.kind == InstanceList::Kind::single) return CertainValues::stand_in(block, reference);
    if (list.is_known && block.is_call()) return std::nullopt;
    const EvaluatedValue one = any_instance(block, reference);
    if (list.is_known && list.all.size() * one.weight() <= most_weight)
      return InstanceScope::collection(*this, block, {});
    if (!one.is_known()) return Traced{one};
    const std::optional<SyntaxNode>& rest = steps.rest();
    const bool is_indexed = steps.size() > named || (rest && rest->kind() == SyntaxKind::index);
    (is_indexed ? has_assumed_instance_ : has_approximated_) = true;
    if (!is_indexed && !list.is_known && !assumes_instances_)
      return Traced{list.kind == InstanceList::Kind::by_count ? EvaluatedValue::tuple({})
                                                              : EvaluatedValue::object({})};
    const EvaluatedKind kind =
        list.kind == InstanceList::Kind::by_count ? EvaluatedKind::list : EvaluatedKind::map;
    return Traced{EvaluatedValue::unknown(EvaluatedType::collection(kind, one.type()))};
  }

  bool enters(BlockInstances& /*call*/, std::size_t /*index*/) override { return false; }

  /// An instance of a call has a type only if the reference reads an output that declares one.
  EvaluatedValue any_instance(BlockInstances& block, const SyntaxNode& reference) {
    if (block.called == nullptr) return object_of(block.module.facts, block.block);
    const std::string name(first_attribute(reference));
    const EvaluatedValue typed = attribute(block, 0, name).value_or(Traced()).value;
    if (typed.type().is_dynamic() || ReferenceSteps(reference).is_name(2)) return {};
    return EvaluatedValue::object({{name, typed}});
  }

  /// An unknown collection cannot hold the marks of its parts, so this follows the reference
  /// through the schema instead.
  static EvaluatedMarks marks_along(const SyntaxNode& reference, std::size_t named,
                                    SchemaItem item) {
    std::size_t index = 0;
    for (const SyntaxNode step : reference) {
      if (++index < named || step.kind() == SyntaxKind::index) continue;
      if (step.kind() != SyntaxKind::attribute) break;
      item = item[step.text()];
      if (item.is_sensitive()) return EvaluatedMarks::sensitive;
    }
    return EvaluatedMarks::none;
  }

  CheckProblems& found_;
  bool has_approximated_ = false;
  bool has_assumed_instance_ = false;
  bool has_assumed_mark_ = false;
  bool assumes_marks_ = true;
  bool assumes_instances_ = true;
};

}  // namespace tfpp::detail
