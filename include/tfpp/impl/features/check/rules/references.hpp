// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/impl/features/check/module/referenced_block.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>
#include <tfpp/impl/features/check/rules/encryption.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// The context-dependent objects that an expression may refer to, such as `each` and `self`.
struct ReferenceScope {
  bool has_each = false;
  bool has_count = false;
  bool has_self = false;
};

inline ReferenceScope scope_of(const CheckedModule& module, const CheckedExpression& expression) {
  ReferenceScope scope;
  const BlockView& block = expression.block();
  const auto [has_count, has_for_each] = module.repetition_of(module.merged_block(block));
  const auto is_repeated_by = [&](std::string_view name) {
    return grammar::find_argument(block.row(), name) != nullptr &&
           !expression.is_argument_of_top("count") && !expression.is_argument_of_top("for_each");
  };
  scope.has_each = has_for_each && is_repeated_by("for_each");
  scope.has_count = has_count && is_repeated_by("count");
  scope.has_self = expression
                       .enclosing([](const grammar::BlockType& row) {
                         return is_row_named(row, grammar::provisioner_block) ||
                                row == grammar::connection_block ||
                                row == grammar::action_trigger_block ||
                                row == grammar::postcondition_block;
                       })
                       .exists();
  return scope;
}

inline Finding reserved_name(std::string_view root) {
  return {rules::reserved_symbol, joined({"The name ", root,
                                          " is reserved for a future version of the language. To "
                                          "refer to a resource of that type, write resource.",
                                          root, "."})};
}

/// Checks that every reference is well formed, is allowed in its context, and names a declared
/// object.
class ReferenceCheck : public RuleCheck {
 public:
  using RuleCheck::RuleCheck;

  void on_expression(const CheckedExpression& expression) override {
    const bool is_depends_on = expression.argument_role() == grammar::Role::dependencies;
    const bool is_requirement = expression.reading() == grammar::Reading::provider_requirement &&
                                module_.has(grammar::provider_requirement_expressions_since);
    // If the target is Terraform, `AddressCheck` and `ImportCheck` have stricter rules.
    const bool is_import_address = expression.block().row() == grammar::import_block &&
                                   expression.is_argument_of_top("to") &&
                                   (!module_.target() || module_.is_for_opentofu());
    if (!is_live(expression.reading()) && !is_depends_on && !is_requirement && !is_import_address)
      return;
    const bool is_destroying = is_run_on_destroy(expression);
    TypeArguments types(expression.tree);
    expression.for_each_reference([&](const SyntaxNode& node) {
      // Only the references in the indexes of an address are evaluated.
      if (is_import_address && node.begin_offset() == expression.tree.root().begin_offset()) return;
      const Steps steps(node);
      if (EncryptionCheck::is_key_provider(expression, steps[0])) return;
      if (is_destroying && !may_be_read_on_destroy(steps)) return report_destroy(expression, steps);
      if (!types.contain(node)) check_reference(expression, steps);
    });
  }

  /// Applies the checks that Terraform runs even on an overridden expression.
  void on_replaced_expression(const CheckedExpression& expression) override {
    if (!is_live(expression.reading()) || !is_run_on_destroy(expression)) return;
    expression.for_each_reference([&](const SyntaxNode& node) {
      const Steps steps(node);
      if (!may_be_read_on_destroy(steps)) report_destroy(expression, steps);
    });
  }

  /// Checks a single reference.
  void check_reference(const CheckedExpression& expression, const ReferenceSteps& steps) {
    const std::string_view root = steps[0];
    if (root == caller_root && !module_.reads_as_resource_type(root, grammar::caller_since))
      return check_caller(expression, steps);
    if (root == tofu_root && module_.reads_as_resource_type(root, grammar::tofu_object_since))
      return check_resource(expression, steps, AddressKind::resource, 0);
    if (const AddressRoot* known = find_address_root(root)) {
      if (known->kind == AddressKind::action) return check_action(expression, steps);
      if (known->names == 2) return check_resource(expression, steps, known->kind, 1);
      if (known->names == 0) return check_self(expression, steps);
      check_object(expression, steps, *known);
      return;
    }
    if (is_reserved_root(root)) {
      return report(expression, steps, 0, reserved_name(root));
    }
    check_resource(expression, steps, AddressKind::resource, 0);
  }

 private:
  using Steps = ReferenceSteps;

  void report(const CheckedExpression& expression, const Steps& steps, std::size_t last,
              Finding finding) {
    problems_.add(std::move(finding), part_of(expression.position.value, steps, last));
  }

  // Destroy-time provisioners.

  /// Returns whether the expression belongs to a destroy-time provisioner.
  static bool is_run_on_destroy(const CheckedExpression& expression) {
    const BlockView provisioner = expression.enclosing([](const grammar::BlockType& row) {
      return is_row_named(row, grammar::provisioner_block);
    });
    return provisioner && runs_on_destroy(provisioner);
  }
  static bool may_be_read_on_destroy(const Steps& steps) noexcept {
    const AddressKind kind = root_kind(steps[0]);
    if (is_repetition(kind)) return steps.size() == 2 && is_instance_key(steps[0], steps[1]);
    return kind == AddressKind::self_ || kind == AddressKind::path ||
           kind == AddressKind::terraform;
  }
  void report_destroy(const CheckedExpression& expression, const Steps& steps) {
    report(expression, steps, 0,
           {rules::destroy_reference,
            "A destroy-time provisioner and its connection can refer only to self, count.index and "
            "each.key, because other objects may already have been destroyed."});
  }

  // References.

  /// Checks a reference to `self`.
  void check_self(const CheckedExpression& expression, const Steps& steps) {
    if (scope_of(module_, expression).has_self) return;
    report(expression, steps, 0,
           {rules::self_out_of_place,
            "self is available only in provisioners, connections, postconditions and action "
            "triggers. Elsewhere, refer to a resource by its address."});
  }

  /// Checks a reference to `caller`.
  void check_caller(const CheckedExpression& expression, const Steps& steps) {
    if (expression.block().row() == grammar::action_block && !expression.position.nested.empty())
      return;
    report(expression, steps, 0,
           {rules::caller_out_of_place,
            "caller is available only in the config block of an action, where it refers to the "
            "resource that triggered the action."});
  }
  void check_action(const CheckedExpression& expression, const Steps& steps) {
    if (module_.reads_as_resource_type(steps[0], grammar::action_block.since))
      return check_resource(expression, steps, AddressKind::resource, 0);
    // `MetaArgumentCheck` reports an action in depends_on.
    if (!is_live(expression.reading()))
      return check_resource(expression, steps, AddressKind::action, 1);
    report(expression, steps, 2,
           {rules::invalid_reference,
            "An action has no value. Refer to it only in the actions of an action_trigger block."});
  }

  /// Checks a reference that consists of a root and one name, such as `var.env` or `each.key`.
  void check_object(const CheckedExpression& expression, const Steps& steps,
                    const AddressRoot& root) {
    if (!steps.is_name(1)) {
      std::string_view examples = root.attributes.empty() ? "name" : root.attributes;
      return report(expression, steps, 1,
                    {rules::invalid_reference,
                     joined({"\"", root.word,
                             "\" cannot be used on its own. Select one of its attributes, as in ",
                             root.word, ".", grammar::take_word(examples), "."})});
    }
    const std::string_view name = steps[1];
    switch (root.kind) {
      case AddressKind::variable:
        return check_variable(expression, steps, name);
      case AddressKind::local:
        return check_local(expression, steps, name);
      case AddressKind::module:
        return check_module(expression, steps, name);
      case AddressKind::each:
        return check_each(expression, steps, name);
      case AddressKind::count:
        return check_count(expression, steps, name);
      default:
        return check_environment(expression, steps, root, name);
    }
  }

  void check_variable(const CheckedExpression& expression, const Steps& steps,
                      std::string_view name) {
    if (!module_.is_whole() || name == last_variable_) return;
    if (const BlockView variable = module_.find(grammar::variable_block.name, {name})) {
      last_variable_ = variable.label(0);
      return;
    }
    report(expression, steps, 1,
           about_name(name, {rules::undeclared_variable,
                             joined({"There is no variable \"", name, "\" in the module.",
                                     module_.suggest_label(grammar::variable_block, name)})}));
  }

  void check_local(const CheckedExpression& expression, const Steps& steps, std::string_view name) {
    if (!module_.is_whole() || module_.has_local(name)) return;
    const std::string nearby = module_.suggest(name, [&](const auto& consider) {
      for (const ArgumentView& local : module_.merged().locals()) consider(local.name);
    });
    report(expression, steps, 1,
           about_name(name, {rules::undeclared_local, joined({"There is no local value \"", name,
                                                              "\" in the module.", nearby})}));
  }

  void check_module(const CheckedExpression& expression, const Steps& steps,
                    std::string_view name) {
    if (module_.is_whole() && !module_.find(grammar::module_block.name, {name})) {
      return report(
          expression, steps, 1,
          about_name(name, {rules::undeclared_module,
                            joined({"There is no module call \"", name, "\" in the module.",
                                    module_.suggest_label(grammar::module_block, name)})}));
    }
    if (is_impossible_key(steps, 2)) return report_key(expression, steps, 2);
    if (!steps.is_key(2) || !steps.is_key(3)) return;
    report(
        expression, steps, 3,
        {rules::invalid_reference,
         "The index selects an instance of the module, so it must be followed by an output name."});
  }

  /// @param key the index of the step that holds the instance key
  void report_key(const CheckedExpression& expression, const Steps& steps, std::size_t key) {
    const std::size_t end = key < steps.size() ? steps.end(key) : steps.rest()->end_offset();
    problems_.add(
        {rules::invalid_instance_key, "An instance key must be a whole number or a string."},
        expression.part(steps.end(key - 1), end));
  }

  void check_each(const CheckedExpression& expression, const Steps& steps, std::string_view name) {
    if (!has_built_in_attribute(steps[0], name)) {
      return report(expression, steps, 1,
                    {rules::invalid_each,
                     joined({"There is no each.", name, ". Use each.key or each.value."})});
    }
    if (scope_of(module_, expression).has_each) return;
    report(expression, steps, 1,
           {rules::each_out_of_place,
            joined({"each.", name, " is not available at this position in ",
                    expression.block().address(),
                    ". It can be used only in arguments that for_each repeats."})});
  }

  void check_count(const CheckedExpression& expression, const Steps& steps, std::string_view name) {
    if (!has_built_in_attribute(steps[0], name)) {
      return report(
          expression, steps, 1,
          {rules::invalid_count, joined({"There is no count.", name, ". Use count.index."})});
    }
    if (scope_of(module_, expression).has_count) return;
    report(
        expression, steps, 1,
        {rules::count_out_of_place,
         joined({"count.index is not available at this position in ", expression.block().address(),
                 ". It can be used only in arguments that count repeats."})});
  }

  /// Checks a reference to an attribute of `path` or `terraform`.
  void check_environment(const CheckedExpression& expression, const Steps& steps,
                         const AddressRoot& root, std::string_view name) {
    const bool is_path = root.kind == AddressKind::path;
    if (has_built_in_attribute(root.word, name)) return;
    report(expression, steps, 1,
           {is_path ? rules::invalid_path : rules::invalid_terraform,
            joined({"Invalid \"", root.word, "\" attribute"}),
            joined({"There is no ", root.word, ".", name, ". Use ",
                    is_path ? std::string("path.module, path.root or path.cwd.")
                            : joined({root.word, ".workspace or ", root.word, ".applying."})})});
  }

  // Resources.

  /// @param first the index of the step that holds the resource type
  void check_resource(const CheckedExpression& expression, const Steps& steps, AddressKind kind,
                      std::size_t first) {
    if (steps.size() < first + 2 || !steps.is_name(first) || !steps.is_name(first + 1)) {
      return report(
          expression, steps, first + 1,
          {rules::invalid_reference,
           first == 0 ? joined({"\"", steps[0],
                                "\" is read as a resource type, so it must be followed by a "
                                "resource name. If you meant a string, put it in quotes."})
                      : joined({"Expected a type and a name after ", steps[0], ", as in ", steps[0],
                                ".type.name."})});
    }
    const std::string_view type = steps[first];
    const std::string_view name = steps[first + 1];
    BlockView resource = module_.find(declaring_block(kind).name, {type, name});
    if (!resource && kind == AddressKind::data) {
      if (const auto* scoped = module_.find_scoped_data(type, name)) {
        const bool is_inside = expression.block().row() == grammar::check_block &&
                               expression.block().label(0) == scoped->check.label(0);
        if (!is_inside) return report_scoped(expression, steps, first + 1, *scoped);
        resource = scoped->data;
      }
    }
    if (!resource) {
      if (module_.is_whole()) report_undeclared(expression, steps, kind, first);
      return;
    }
    check_condition(expression, steps, first + 1, resource);
    if (is_impossible_key(steps, first + 2)) return report_key(expression, steps, first + 2);
    check_instance(expression, steps, first + 2, resource);
  }

  void report_scoped(const CheckedExpression& expression, const Steps& steps, std::size_t last,
                     const CheckedModule::ScopedData& scoped) {
    report(expression, steps, last,
           {rules::scoped_resource,
            joined({"The data source \"", scoped.data.label(0), "\" \"", scoped.data.label(1),
                    "\" belongs to ", scoped.check.address(),
                    " and cannot be used outside that block."})});
  }

  void report_undeclared(const CheckedExpression& expression, const Steps& steps, AddressKind kind,
                         std::size_t first) {
    const std::string_view type = steps[first];
    const std::string_view name = steps[first + 1];
    const grammar::BlockType& row = declaring_block(kind);
    std::string nearby;
    if (kind == AddressKind::resource && module_.find(grammar::data_block.name, {type, name})) {
      nearby = joined({" Did you mean the data source data.", type, ".", name, "?"});
    } else {
      const std::string wanted = joined({type, ".", name});
      std::string scoped;
      nearby = module_.suggest(wanted, [&](const auto& consider) {
        for (const BlockView& block : module_.merged().blocks(row.name)) {
          consider(joined({block.label(0), ".", block.label(1)}));
          if (scoped.empty() && block.label(0) == type &&
              block.label(1).ends_with(joined({"_", name})))
            scoped = block.address();
        }
      });
      if (!scoped.empty())
        nearby = joined({" Did you mean ", scoped,
                         "? If a Scope added it, refer to the block that Scope::add returns, or "
                         "pass the reference to Scope::resolve."});
    }
    report(expression, steps, first + 1,
           about_name(type, {rules::undeclared_resource,
                             joined({"There is no ", row.name, " \"", type, "\" \"", name,
                                     "\" in the module.", nearby})}));
  }

  /// Rejects a condition that refers to its own resource by address.
  void check_condition(const CheckedExpression& expression, const Steps& steps, std::size_t last,
                       const BlockView& resource) {
    const BlockView condition = expression.enclosing([](const grammar::BlockType& row) {
      return row == grammar::precondition_block || row == grammar::postcondition_block;
    });
    if (!condition || resource.address() != expression.block().address()) return;
    report(expression, steps, last,
           {rules::condition_self_reference, joined({"Invalid reference in ", condition.type()}),
            joined({"A ", condition.type(), " of ", resource.address(),
                    condition.row() == grammar::postcondition_block
                        ? " must refer to that resource as self."
                        : " cannot refer to that resource, because it is checked before the "
                          "resource is evaluated."})});
  }

  /// @param next the index of the step after the type and name
  void check_instance(const CheckedExpression& expression, const Steps& steps, std::size_t next,
                      const BlockView& resource) {
    const auto [has_count, has_for_each] = module_.repetition_of(resource);
    if (has_count || has_for_each ? !steps.is_name(next) : !steps.is_key(next)) return;
    const std::string address = resource.address();
    if (!has_count && !has_for_each) {
      return report(
          expression, steps, next,
          {rules::unexpected_instance_key,
           joined(
               {address,
                " has neither count nor for_each, so it cannot be indexed. Remove the index."})});
    }
    report(
        expression, steps, next - 1,
        {rules::missing_instance_key,
         joined({address, " has ", has_count ? "count" : "for_each",
                 ", so its attributes must be read from an instance. Select one, as in ", address,
                 has_count ? "[count.index], or all, as in " : "[each.key], or all, as in values(",
                 address, has_count ? "[*]." : ")[*]."})});
  }

  /// The most recent variable that was found. A few variables account for most references.
  std::string_view last_variable_{};
};

}  // namespace tfpp::detail
