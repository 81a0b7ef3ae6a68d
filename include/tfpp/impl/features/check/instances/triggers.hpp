// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/instances/instance_tree.hpp>
#include <tfpp/impl/features/check/module/referenced_block.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Checks that `replace_triggered_by` names instances that the plan has, as Terraform demands.
class TriggerFindings {
 public:
  /// @param resource a merged block
  static void report(InstanceTree& tree, ModuleInstance& module, const BlockView& resource) {
    if (resource.row() != grammar::resource_block) return;
    for (const ValueReader element :
         if_literal(resource.static_block(grammar::resource_lifecycle_block.name)
                        .argument("replace_triggered_by"))) {
      const BlockInstances& own = tree.instances(module, resource);
      const std::optional<ParsedSyntax> parsed = parse_bare(element);
      if (parsed && own.list.has_any() && tree.spend(own.list.all.size(), own.site()))
        TriggerFindings(tree, own, element).check(parsed->tree().root());
    }
  }

 private:
  using Kind = InstanceList::Kind;

  TriggerFindings(InstanceTree& tree, const BlockInstances& own, const ValueReader& element)
      : tree_(tree), own_(own), element_(element) {}

  void check(const SyntaxNode& reference) {
    if (reference.kind() != SyntaxKind::reference)
      return fail_form(
          "Each element must be a plain reference to a resource, such as aws_instance.web.");
    const ReferenceSteps steps(reference);
    const auto [resource, key] = ReferencedBlock::of(own_.module.facts.module, steps);
    if (!resource || resource.row() != grammar::resource_block || is_impossible_key(steps, key))
      return;
    const InstanceList& all = tree_.instances(own_.module, resource).list;
    const std::string address = resource.address();
    if (const std::optional<SyntaxNode>& rest = steps.rest(); rest && steps.size() == key)
      return check_computed_key(*rest, address, all);
    if (steps.is_key(key)) {
      const bool is_text = steps.kind(key) == ReferenceSteps::Kind::text_key;
      const EvaluatedValue text = EvaluatedValue::string(steps[key]);
      if (!all.lacks(is_text ? text : convert(text, EvaluatedType::number()).value)) return;
      return fail_missing(address + (is_text ? InstanceAddress::text_key(steps[key])
                                             : joined({"[", steps[key], "]"})));
    }
    const bool is_wrong = all.kind == Kind::single ? &all == &own_.list : steps.size() > key;
    if (is_wrong || all.all.empty()) fail_missing(address);
  }

  /// Checks a key that is not a literal. Only `count.index` and `each.key` are allowed.
  void check_computed_key(const SyntaxNode& step, const std::string& address,
                          const InstanceList& all) {
    const SyntaxNode key = step.kind() == SyntaxKind::index ? *step.begin() : step;
    const ReferenceSteps steps(key);
    if (key.kind() != SyntaxKind::reference || !is_instance_key(steps[0], steps[1]))
      return fail_form(joined(
          {"The index of ", address, " must be a number, a string, count.index or each.key."}));
    const bool is_index = steps.starts_with(AddressKind::count);
    if (own_.list.kind != (is_index ? Kind::by_count : Kind::by_for_each)) {
      return fail(is_index ? "Reference to \"count\" in non-counted context"
                           : "Reference to \"each\" in context without for_each",
                  joined({is_index ? "count.index" : "each.key",
                          " is available only in a resource that sets ",
                          is_index ? "count." : "for_each."}));
    }
    for (const Instance& one : own_.list.all)
      if (all.lacks(one.index)) return fail_missing(address + one.key);
  }

  /// OpenTofu allows more kinds of expressions.
  void fail_form(std::string_view detail) {
    if (!own_.module.facts.module.is_for_opentofu())
      fail("Invalid replace_triggered_by expression", detail);
  }

  void fail_missing(const std::string& address) {
    fail(joined({"no change found for ", address, " in ",
                 own_.module.call == nullptr ? "the root module" : own_.module.address()}),
         joined({"The plan has no instance ", address,
                 " that could trigger the replacement. Refer to another resource as a whole, or to "
                 "one of its existing instances."}));
  }

  void fail(std::string_view summary, std::string_view detail) {
    tree_.report(own_.site(), {{rules::missing_trigger, summary,
                                joined({detail, " Terraform reports this when it plans."})},
                               part_of(element_)});
  }

  InstanceTree& tree_;
  const BlockInstances& own_;
  const ValueReader& element_;
};

}  // namespace tfpp::detail
