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

/// Checks that the `source` and `version` of a module call are known at installation time: they may
/// depend only on `const` variables and on local values derived from them. Applies to the versions
/// of Terraform that evaluate these arguments; OpenTofu accepts any variable.
class ModuleConstantCheck {
 public:
  ModuleConstantCheck(const CheckedModule& module, const Overrides& overrides,
                      CheckProblems& problems)
      : module_(module), overrides_(overrides), problems_(problems) {}

  /// Checks a top-level block.
  void check(const BlockView& block) {
    if (&block.row() != &grammar::module_block || !is_evaluated()) return;
    for (const std::string_view argument : {"source", "version"}) {
      if (!overrides_.replace(block, argument)) check(argument, block.get(argument));
    }
  }

 private:
  /// The longest chain of local values to follow.
  static constexpr std::size_t max_depth = 100;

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
    problems_.add({rules::unknown_module_source, joined({"Unknown module ", argument}),
                   joined({"Terraform installs modules before most variables have values. Set "
                           "\"const\": true on each variable that the ",
                           argument, " depends on."})},
                  {value.node()});
  }

  /// Reports references to objects that are unavailable at installation time. Returns whether it
  /// found any.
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
                   " may refer only to variables with \"const\": true and to local values derived "
                   "from them."})},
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

  const CheckedModule& module_;
  const Overrides& overrides_;
  CheckProblems& problems_;
  /// For each visited local value, whether it is certain to be unknown.
  std::unordered_map<std::string, bool> locals_{};
  std::size_t depth_ = 0;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
