// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/expr/reference_walk.hpp>
#include <tfpp/impl/features/check/module/referenced_block.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>
#include <tfpp/impl/language/syntax/address/object_steps.hpp>

#include <cstddef>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Checks the meta-arguments `enabled`, `depends_on` and `replace_triggered_by`.
class MetaArgumentCheck : public RuleCheck {
 public:
  using RuleCheck::RuleCheck;

  void on_block(const BlockView& block) override {
    // OpenTofu allows only one of `count`, `for_each` and `enabled`. The loader has already
    // reported a conflict between the first two.
    const std::string_view lifecycle = grammar::resource_lifecycle_block.name;
    const ValueReader enabled = block.static_block(lifecycle).argument("enabled");
    if (!enabled.exists()) return;
    const bool has_count = block.argument("count").exists();
    if (has_count == block.argument("for_each").exists()) return;
    if (grammar::find_argument(block.row(), "count") == nullptr) return;
    const std::string_view other = has_count ? "count" : "for_each";
    const DocumentPart first = name_part_of(block, other);
    const DocumentPart second = name_part_of(block.static_block(lifecycle), "enabled");
    problems_.add({rules::excluded_argument,
                   has_count ? "Invalid combination of \"count\" and \"enabled\""
                             : "Invalid combination of \"enabled\" and \"for_each\"",
                   joined({"Both arguments set the number of instances of ", block.address(),
                           ". Remove ", other, " or enabled."})},
                  first.node < second.node ? first : second);
  }

  void on_expression(const CheckedExpression& expression) override {
    const grammar::Role role = expression.argument_role();
    if (role == grammar::Role::dependencies) {
      check_depends_on(expression);
    } else if (role == grammar::Role::replace_triggers) {
      check_replace_triggered_by(expression);
    }
  }

  void on_replaced_expression(const CheckedExpression& expression) override {
    on_expression(expression);
  }

 private:
  void report(const CheckedExpression& expression, const SyntaxNode& node, Finding finding) {
    problems_.add(std::move(finding), expression.part(node));
  }

  // depends_on

  void check_depends_on(const CheckedExpression& expression) {
    const SyntaxNode reference = expression.tree.root();
    if (reference.kind() != SyntaxKind::reference) return;
    const ReferenceSteps steps(reference);
    if (steps.starts_with(AddressKind::action) && module_.has(grammar::action_block.since)) {
      return report(expression, reference,
                    {rules::depends_on_action,
                     "depends_on cannot refer to an action. Refer to the resource that triggers "
                     "the action instead."});
    }
    const std::size_t size = size_of_object(steps);
    if (size == 0 || steps.size() <= size) return;
    const std::string_view text = text_in(expression.position.value);
    const std::size_t begin = reference.begin_offset();
    report(expression, reference,
           {rules::depends_on_attribute,
            joined({"depends_on must refer to a whole object, not to a part of it. Write ",
                    text.substr(begin, steps.end(size - 1) - begin), " instead."})});
  }

  /// Returns the number of leading steps that name the referenced object, or 0 if that is unknown.
  static std::size_t size_of_object(const ReferenceSteps& steps) noexcept {
    const AddressRoot* root = find_address_root(steps[0]);
    if (root == nullptr) return is_reserved_root(steps[0]) ? 0 : steps.skip_key(2);
    if (root->kind == AddressKind::self_) return 0;
    if (root->kind == AddressKind::action) return steps.skip_key(2);
    if (root->kind == AddressKind::module) {
      const std::size_t module = steps.skip_key(2);
      return steps.is_name(module) ? module + 1 : module;
    }
    return is_resource_mode(root->kind) ? steps.skip_key(address_size(root)) : address_size(root);
  }

  // replace_triggered_by

  void check_replace_triggered_by(const CheckedExpression& expression) {
    std::size_t resources = 0;
    bool is_valid = true;
    for_each_reference(
        expression.tree, {}, [&](const SyntaxNode& node, const std::vector<std::string_view>&) {
          const ReferenceSteps steps(node);
          if (is_valid && is_complete(expression, steps) && has_possible_key(expression, steps)) {
            if (is_resource_mode(ObjectSteps::read(steps).kind))
              ++resources;
            else
              check_other_reference(expression, steps);
          } else {
            is_valid = false;
          }
        });
    if (!is_valid || resources == 1) return;
    report(expression, expression.tree.root(),
           {rules::replace_triggered_by_target,
            resources == 0 ? "Each element must refer to a resource or to one of its attributes."
                           : "Each element must refer to exactly one resource. Write a separate "
                             "element for each resource."});
  }

  /// Returns whether the reference names an object, and reports an error if it does not.
  bool is_complete(const CheckedExpression& expression, const ReferenceSteps& steps) {
    if (is_reserved_root(steps[0])) {
      report(expression, steps.node(),
             {rules::reserved_symbol,
              joined({"The name ", steps[0],
                      " is reserved for a future version of the language. If a provider has a "
                      "resource type with this name, write resource.",
                      steps[0], "."})});
      return false;
    }
    const ObjectSteps object = ObjectSteps::read(steps);
    if (object.is_complete) return true;
    report(expression, steps.node(),
           {rules::invalid_reference,
            joined({"\"", steps[0], "\" must be followed by ",
                    object.end == 3 ? "a type and a name" : "a name", "."})});
    return false;
  }

  /// Returns false and reports an error if the index is a literal that cannot be an instance key.
  bool has_possible_key(const CheckedExpression& expression, const ReferenceSteps& steps) {
    const ObjectSteps object = ObjectSteps::read(steps);
    if (!is_resource_mode(object.kind) || !is_impossible_key(steps, object.end)) return true;
    report(expression, steps.node(),
           {rules::invalid_instance_key,
            "The key of an instance must be a whole number or a string."});
    return false;
  }

  void check_other_reference(const CheckedExpression& expression, const ReferenceSteps& steps) {
    const std::string_view root = steps[0];
    if (is_instance_key(root, steps[1])) return;
    const bool is_instance = is_repetition(root_kind(root));
    report(expression, steps.node(),
           {rules::replace_triggered_by_reference,
            joined({"Invalid ", is_instance ? root : "", is_instance ? " " : "",
                    "reference in replace_triggered_by expression"}),
            joined({"An element may refer only to a resource, count.index and each.key, not to ",
                    root, is_instance ? "." : "", is_instance ? steps[1] : "",
                    ". To trigger a replacement from another value, store the value in a "
                    "terraform_data resource and refer to that resource."})});
  }
};

}  // namespace tfpp::detail
