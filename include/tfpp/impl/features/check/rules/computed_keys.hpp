// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/unknown_value.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>

#include <string>
#include <string_view>

namespace tfpp::detail {

/// Finds `for_each` keys that depend on the `id` of another resource, and so are unknown during the
/// first plan.
class ComputedKeyCheck : public RuleCheck {
 public:
  using RuleCheck::RuleCheck;

  void on_block(const BlockView& block) override {
    if (!is_resource_or_call(block.row())) return;
    const ValueReader keys = block.argument("for_each");
    for (const ObjectMember& member : if_literal(keys).members()) {
      with_syntax_of(member.key, true,
                     [&](const SyntaxTree& key) { check_key(member.key, key.root()); });
    }
    with_syntax_of(keys, false, [&](const SyntaxTree& tree) {
      const SyntaxNode root = tree.root();
      if (root.kind() == SyntaxKind::call && root.text() == "toset" && !root.empty())
        check_set(keys, *root.begin());
      if (root.kind() == SyntaxKind::object) check_object(keys, root);
      if (root.kind() == SyntaxKind::for_object) check_loop(keys, root);
    });
  }

 private:
  void check_object(const ValueReader& text, const SyntaxNode& object) {
    bool is_key = true;
    for (const SyntaxNode part : object) {
      if (is_key) check_key(text, part);
      is_key = !is_key;
    }
  }
  void check_set(const ValueReader& text, const SyntaxNode& elements) {
    if (elements.kind() != SyntaxKind::tuple) return check_key(text, elements);
    for (const SyntaxNode element : elements) check_key(text, element);
  }

  /// Checks a loop such as `{ for s in aws_subnet.a : s.id => s }`.
  void check_loop(const ValueReader& text, const SyntaxNode& loop) {
    std::string_view element;
    SyntaxNode::Iterator part = loop.begin();
    for (; (*part).kind() == SyntaxKind::name; ++part) element = (*part).text();
    const SyntaxNode collection = *part;
    const SyntaxNode key = *++part;
    if (collection.kind() != SyntaxKind::reference || key.kind() != SyntaxKind::reference) return;
    const ReferenceSteps resource(collection);
    const ReferenceSteps id(key);
    const bool is_id = id.is_whole() && id.size() == 2 && id[0] == element && id[1] == "id";
    if (is_id && resource.is_whole() && resource.size() == 2 && has_computed_id(resource))
      report(text, key, resource);
  }

  void check_key(const ValueReader& text, const SyntaxNode& key) {
    is_surely_unknown(key, [&](const SyntaxNode& reference) {
      if (!is_id(reference)) return false;
      report(text, reference, ReferenceSteps(reference));
      return true;
    });
  }

  /// Returns whether `reference` is a computed `TYPE.NAME.id`, with an optional index or splat.
  [[nodiscard]] bool is_id(const SyntaxNode& reference) const {
    SyntaxNode::Iterator step = reference.begin();
    const SyntaxNode::Iterator end = reference.end();
    if (step == end || ++step == end) return false;
    if ((*step).kind() != SyntaxKind::attribute && ++step == end) return false;
    const SyntaxNode last = *step;
    return last.kind() == SyntaxKind::attribute && last.text() == "id" && ++step == end &&
           has_computed_id(ReferenceSteps(reference));
  }

  /// Returns whether the provider assigns the resource's `id` on creation: the resource does not
  /// set it, and the module has no imports.
  [[nodiscard]] bool has_computed_id(const ReferenceSteps& steps) const {
    if (find_address_root(steps[0]) != nullptr || !steps.is_name(1)) return false;
    const BlockView resource = module_.find(grammar::resource_block.name, {steps[0], steps[1]});
    if (!resource || resource.argument("id").exists()) return false;
    return module_.merged().blocks(grammar::import_block.name).empty();
  }

  void report(const ValueReader& text, const SyntaxNode& node, const ReferenceSteps& resource) {
    const std::string address = joined({resource[0], ".", resource[1]});
    problems_.add(
        {rules::computed_for_each_key,
         joined({"The id of ", address,
                 " is unknown until the resource is created, but Terraform needs the keys of "
                 "for_each to plan. Use static keys, and pass the id as a value: { main = ",
                 address, ".id }."})},
        part_of(text, node), Severity::warning);
  }
};

}  // namespace tfpp::detail
