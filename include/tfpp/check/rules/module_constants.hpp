// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check/module/module.hpp>
#include <tfpp/check/module/overrides.hpp>
#include <tfpp/check/module/reference_steps.hpp>
#include <tfpp/check/module/unknown_value.hpp>
#include <tfpp/check/module/value_references.hpp>
#include <tfpp/expr/references.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Holds the sources and versions of module calls to what is known when modules are installed:
/// variables with `const`, and local values made of these. Terraform evaluates them from 1.15 on;
/// OpenTofu takes any variable.
class ModuleConstantCheck {
 public:
  ModuleConstantCheck(const CheckedModule& module, const Overrides& overrides,
                      CheckProblems& problems)
      : module_(module), overrides_(overrides), problems_(problems) {}

  /// Looks at a block at the top of a file.
  void check(const BlockView& block) {
    if (&block.row() != &grammar::module_block || !is_evaluated()) return;
    for (const std::string_view argument : {"source", "version"}) {
      if (!overrides_.replace(block, argument)) check(argument, block.get(argument));
    }
  }

 private:
  /// More locals that refer to each other in a row are not looked at.
  static constexpr std::size_t deepest = 100;

  [[nodiscard]] bool is_evaluated() const noexcept {
    const std::optional<Target>& target = module_.target();
    return target && target->product == Product::terraform &&
           grammar::reading_for(grammar::Reading::module_address, *target) ==
               grammar::Reading::expression;
  }

  void check(std::string_view argument, const ValueReader& value) {
    if (!value || read_node(value.node()).tag != Tag::text) return;
    const std::string_view text = text_of(value.node());
    if (!text::has_template_markers(text)) return;
    const ParsedSyntax parsed = parse_template(text);
    if (!parsed.ok() || report_references(argument, value, parsed.tree())) return;
    if (!is_unknown(parsed.tree().root())) return;
    problems_.add(
        {rules::unknown_module_source, joined({"Unknown module ", argument}),
         joined({"Terraform installs modules before it knows the values of most variables. "
                 "Set \"const\": true on each variable that the ",
                 argument, " needs."})},
        {value.node()});
  }

  /// Reports references to what no module call can depend on. Returns whether there are any.
  bool report_references(std::string_view argument, const ValueReader& value,
                         const SyntaxTree& tree) {
    bool found = false;
    for_each_reference(tree, {}, [&](const SyntaxNode& node, const std::vector<std::string_view>&) {
      const AddressKind kind = kind_of(node);
      if (kind == AddressKind::variable || kind == AddressKind::local) return;
      if (kind == AddressKind::path && argument == "source") return;
      found = true;
      problems_.add(
          {rules::module_source_reference, joined({"Invalid module ", argument}),
           joined({"Terraform installs modules before it evaluates anything else, so the ",
                   argument,
                   " can only refer to variables with \"const\": true and to "
                   "local values made of these."})},
          {value.node(), node.begin_offset(), node.end_offset() - node.begin_offset()});
    });
    return found;
  }

  static AddressKind kind_of(const SyntaxNode& reference) {
    const AddressRoot* root = find_address_root(reference.text());
    return root == nullptr ? AddressKind::resource : root->kind;
  }

  bool is_unknown(const SyntaxNode& node) {
    return is_surely_unknown(node, [&](const SyntaxNode& reference) {
      const ReferenceSteps steps(reference);
      if (!steps.is_name(1)) return false;
      switch (kind_of(reference)) {
        case AddressKind::variable:
          return is_unknown_variable(steps[1]);
        case AddressKind::local:
          // An attribute of a local value may be known when others are not.
          return steps.is_whole() && steps.size() == 2 && is_unknown_local(steps[1]);
        case AddressKind::resource:
        case AddressKind::data:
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
    const ValueReader constant = variable.get("const");
    return !constant || constant.try_as<bool>() == false;
  }

  bool is_unknown_local(std::string_view name) {
    // A value that refers to itself is not looked at again.
    const auto [known, is_new] = locals_.try_emplace(std::string(name), false);
    if (!is_new || depth_ == deepest) return known->second;
    bool is_unknown_value = false;
    ++depth_;
    with_syntax_of(module_.merged().local(name), false,
                   [&](const SyntaxTree& tree) { is_unknown_value = is_unknown(tree.root()); });
    --depth_;
    return locals_[std::string(name)] = is_unknown_value;
  }

  const CheckedModule& module_;
  const Overrides& overrides_;
  CheckProblems& problems_;
  /// Whether a local value is surely unknown, as far as it was looked at.
  std::unordered_map<std::string, bool> locals_{};
  std::size_t depth_ = 0;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
