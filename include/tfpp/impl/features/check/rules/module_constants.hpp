// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/expr/reference_walk.hpp>
#include <tfpp/impl/features/check/module/unknown_value.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/language/grammar/function_table.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace tfpp::detail {

/// Checks that the `source` and `version` of a module call are known at installation time: they may
/// depend only on `const` variables and on local values derived from them. Applies to the versions
/// of Terraform that evaluate these arguments; OpenTofu accepts any variable. The same holds for
/// the values that a call passes to `const` variables.
class ModuleConstantCheck : public ContextCheck {
 public:
  using ContextCheck::ContextCheck;

  void on_block(const BlockView& block) override {
    if (!is_evaluated()) return;
    if (block.row() == grammar::variable_block) check_declaration(block);
    if (block.row() != grammar::module_block) return;
    check_arguments(block);
    for (const std::string_view argument : {"source", "version"}) {
      if (!overrides_.replace(block, argument)) check(argument, block.argument(argument));
    }
  }

 private:
  /// The longest chain of local values to follow.
  static constexpr std::size_t max_depth = 100;

  [[nodiscard]] bool is_evaluated() const noexcept {
    return module_.is_for_terraform() &&
           grammar::reading_for(grammar::Reading::module_address, *module_.target()) ==
               grammar::Reading::expression;
  }

  void check(std::string_view argument, const ValueReader& value) {
    bool is_too_late = false;
    with_syntax_of(value, false, [&](const SyntaxTree& tree) {
      is_too_late = !report_references(argument, value, tree) && is_unknown(tree.root());
    });
    if (!is_too_late) return;
    problems_.add({rules::unknown_module_source, joined({"Unknown module ", argument}),
                   joined({"Terraform installs modules before most variables have values. Set "
                           "\"const\": true on each variable that the ",
                           argument, " depends on."})},
                  part_of(value));
  }

  void check_declaration(const BlockView& variable) {
    if (!is_flag_set(variable, "const")) return;
    for (const std::string_view flag : {"sensitive", "ephemeral"}) {
      if (!is_flag_set(variable, flag)) continue;
      problems_.add_at_value(
          {rules::const_variable, joined({"Const variable cannot be ", flag}),
           joined({"Terraform stores what it derives from a constant. Remove either const or ",
                   flag, "."})},
          part_of(variable), true);
    }
  }

  void check_arguments(const BlockView& call) {
    const CheckedModule* child = children_.called(call.label(0));
    if (child == nullptr) return;
    for (const ArgumentView& argument : call.arguments()) {
      const BlockView variable = child->find(grammar::variable_block.name, {argument.name});
      if (!variable || !is_flag_set(variable, "const") || overrides_.replace(call, argument.name) ||
          !has_unknown_part(argument.value))
        continue;
      problems_.add({rules::const_variable, "Const variables must be known",
                     joined({"The variable \"", argument.name, "\" of the module \"", call.label(0),
                             "\" is a constant, so its value can depend only on variables with "
                             "\"const\": true and on local values derived from them."})},
                    part_of(argument.value));
    }
  }

  bool has_unknown_part(const ValueReader& value) {
    bool found = false;
    for (const ValueReader element : if_literal(value)) found = found || has_unknown_part(element);
    for (const ObjectMember& member : if_literal(value).members())
      found = found || has_unknown_part(member.value);
    with_syntax_of(value, false,
                   [&](const SyntaxTree& tree) { found = has_unknown_part(tree.root()); });
    return found;
  }

  bool has_unknown_part(const SyntaxNode& node) {
    if (node.kind() != SyntaxKind::tuple && node.kind() != SyntaxKind::object)
      return is_unknown(node);
    bool found = false;
    for (const SyntaxNode part : node) found = found || has_unknown_part(part);
    return found;
  }

  /// Reports references to objects that are unavailable at installation time. Returns whether it
  /// found any.
  bool report_references(std::string_view argument, const ValueReader& value,
                         const SyntaxTree& tree) {
    bool found = false;
    TypeArguments types(tree);
    for_each_reference(tree, {}, [&](const SyntaxNode& node, const std::vector<std::string_view>&) {
      if (types.contain(node)) return;
      const AddressKind kind = root_kind(node.text());
      if (kind == AddressKind::variable || kind == AddressKind::local) return;
      if (kind == AddressKind::path && argument == "source") return;
      found = true;
      problems_.add(
          {rules::module_source_reference, joined({"Invalid module ", argument}),
           joined({"Terraform installs modules before it evaluates anything else, so the ",
                   argument,
                   " may refer only to variables with \"const\": true and to local values derived "
                   "from them."})},
          part_of(value, node));
    });
    return found;
  }

  /// Returns whether a node is unknown as soon as one of its operands is.
  static bool is_strict(const SyntaxNode& node) noexcept {
    if (node.kind() == SyntaxKind::call) return function_traits(node.text()).is_strict;
    return node.kind() == SyntaxKind::template_text || node.kind() == SyntaxKind::unary ||
           (node.op() >= SyntaxOperator::add && node.op() <= SyntaxOperator::remainder);
  }

  /// Returns the operand that decides a conditional or a comparison with a string, if there is one.
  static std::optional<SyntaxNode> decisive_operand(const SyntaxNode& node) {
    if (node.kind() == SyntaxKind::conditional) return *node.begin();
    if (node.op() != SyntaxOperator::equal && node.op() != SyntaxOperator::not_equal)
      return std::nullopt;
    SyntaxNode::Iterator operand = node.begin();
    const SyntaxNode left = *operand;
    const bool is_variable =
        left.kind() == SyntaxKind::reference && root_kind(left.text()) == AddressKind::variable;
    return is_variable && (*++operand).kind() == SyntaxKind::text ? std::optional(left)
                                                                  : std::nullopt;
  }

  bool is_unknown(const SyntaxNode& node) {
    if (const std::optional<SyntaxNode> operand = decisive_operand(node))
      return is_unknown(*operand);
    if (is_strict(node) && depth_ < max_depth) {
      bool found = false;
      ++depth_;
      for (const SyntaxNode operand : node) found = found || is_unknown(operand);
      --depth_;
      return found;
    }
    return is_surely_unknown(node, [&](const SyntaxNode& reference) {
      const ReferenceSteps steps(reference);
      if (!steps.is_name(1)) return false;
      switch (root_kind(reference.text())) {
        case AddressKind::variable:
          return is_unknown_variable(steps[1]);
        case AddressKind::local:
          // An attribute of a local value may be known when others are not.
          return steps.is_whole() && steps.size() == 2 && is_unknown_local(steps[1]);
        case AddressKind::unknown:  // the type of a managed resource
        case AddressKind::resource:
        case AddressKind::data:
        case AddressKind::each:
        case AddressKind::count:
        case AddressKind::module:
          return true;
        default:
          return false;
      }
    });
  }

  [[nodiscard]] bool is_unknown_variable(std::string_view name) const {
    const BlockView variable = module_.find(grammar::variable_block.name, {name});
    if (!variable) return false;
    const ValueReader constant = variable.argument("const");
    return !constant.exists() || constant.try_as<bool>() == false;
  }

  bool is_unknown_local(std::string_view name) {
    // Inserting the entry first stops the recursion if the value refers to itself.
    const auto [known, is_new] = locals_.try_emplace(std::string(name), false);
    if (!is_new || depth_ == max_depth) return known->second;
    bool is_unknown_value = false;
    ++depth_;
    with_syntax_of(module_.merged().local(name), false,
                   [&](const SyntaxTree& tree) { is_unknown_value = is_unknown(tree.root()); });
    --depth_;
    return locals_[std::string(name)] = is_unknown_value;
  }

  /// For each visited local value, whether it is certain to be unknown.
  std::unordered_map<std::string, bool> locals_{};
  std::size_t depth_ = 0;
};

}  // namespace tfpp::detail
