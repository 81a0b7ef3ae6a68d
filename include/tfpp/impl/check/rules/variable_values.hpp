// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/module/root_values.hpp>
#include <tfpp/impl/check/rules/deprecations.hpp>
#include <tfpp/impl/check/rules/given_values.hpp>

#include <optional>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Checks variable definitions files against the variables of the root module.
class VariableValueCheck {
 public:
  VariableValueCheck(const CheckedModule& module, CheckProblems& problems)
      : module_(module), problems_(problems), effective_(module) {}

  void check() {
    for (const CheckedFile& file : module_.files()) {
      if (file.document->kind() != FileKind::variables) continue;
      check_declarations(*file.document);
      if (module_.is_whole()) check(*file.document);
    }
  }

 private:
  /// Rejects a `variable` property whose value looks like a declaration.
  void check_declarations(const Document& document) {
    DocumentAccess::header(document).view().for_each_item([&](const char* item) {
      const bool is_named =
          read_node(item).tag == Tag::argument && text_of(item) == grammar::variable_block.name;
      if (!is_named || !has_declaration(value_of_argument(item))) return;
      problems_.add({rules::variable_declaration_in_values,
                     "A .tfvars.json file can only assign values, as in {\"env\": \"dev\"}. "
                     "Declare variables in a .tf.json file."},
                    {item});
    });
  }
  /// Returns whether Terraform reads the value as a block, which it does if a name maps to an
  /// object or a nonempty list.
  static bool has_declaration(const char* value) {
    const Node node = read_node(value);
    const bool is_list = node.tag == Tag::list;
    if (!is_list && node.tag != Tag::object) return false;
    const char* end = after_value(value);
    for (const char* part = value + sizeof node; part != end; part = after_value(part)) {
      if (!is_list) part = after_value(part);
      const Node body = read_node(part);
      const bool is_block = body.tag == Tag::object || (body.tag == Tag::list && body.size != 0);
      if (is_list ? body.tag == Tag::object && has_declaration(part) : is_block) return true;
    }
    return false;
  }

  void check(const Document& document) {
    const BlockView values = DocumentAccess::header(document).view();
    const std::vector<ArgumentView> arguments = values.arguments();
    auto next = arguments.begin();
    values.for_each_item([&](const char* item) {
      if (read_node(item).tag != Tag::argument) return;
      const ArgumentView& value = *next++;
      const std::string_view name = value.name;
      if (name == grammar::variable_block.name && has_declaration(value_of_argument(item))) return;
      if (const BlockView variable = module_.find(grammar::variable_block.name, {name})) {
        if (!effective_.replace(document, value)) check_value(name, value.value);
        warn_if_deprecated(variable, value.value, problems_);
        return;
      }
      problems_.add(
          {rules::undeclared_variable_value,
           joined({"The root module has no variable \"", name, "\", so the value has no effect.",
                   module_.suggest_label(grammar::variable_block, name)})},
          {item}, Severity::warning);
    });
  }

  void check_value(std::string_view name, const ValueReader& value) {
    if (!variables_) variables_.emplace(module_);
    if (variables_->accepts_anything(name)) return;
    EvaluationScope nothing;
    const EvaluatedArgument result = evaluate_value(value, nothing);
    if (!result.ok()) return;
    variables_->check(name, result.value, {value.node()}, problems_);
  }

  const CheckedModule& module_;
  CheckProblems& problems_;
  RootValues effective_;
  std::optional<GivenValues> variables_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
