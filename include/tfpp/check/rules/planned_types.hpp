// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check/module/overrides.hpp>
#include <tfpp/check/module/report.hpp>
#include <tfpp/check/module/scope.hpp>
#include <tfpp/check/rules/conditions.hpp>
#include <tfpp/evaluate/mismatch.hpp>
#include <tfpp/expr/native.hpp>
#include <tfpp/grammar/address_words.hpp>
#include <tfpp/grammar/built_ins.hpp>
#include <tfpp/view/text_role.hpp>

#include <algorithm>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Finds what fails in every plan whatever the values of variables are, since their types do not
/// fit. `terraform validate` accepts it: it does not look at values that it does not know.
///
/// Only outputs and local values of the root module are looked at: Terraform always calculates
/// these.
class PlannedTypeCheck {
 public:
  PlannedTypeCheck(const CheckedModule& module, const Overrides& overrides, ModuleScope& scope,
                   CheckProblems& problems)
      : module_(module), overrides_(overrides), scope_(scope), problems_(problems) {}

  void check() {
    for (const CheckedFile& file : module_.files()) {
      if (file.document->kind() != FileKind::configuration) continue;
      for (const BlockView& block : file.document->blocks()) {
        const bool is_output = &block.row() == &grammar::output_block;
        if (!is_output && &block.row() != &grammar::locals_block) continue;
        for (const ArgumentView& argument : block.arguments()) {
          const bool is_calculated = !is_output || argument.name == "value";
          if (is_calculated && !overrides_.replace(block, argument.name))
            check_value(argument.value);
        }
        if (is_output) check_preconditions(block);
      }
    }
  }

 private:
  /// Texts in a value.
  void check_value(const ValueReader& value) {
    if (problems_.is_full()) return;
    const Node node = read_node(value.node());
    if (node.tag == Tag::list) {
      for (const ValueReader element : value) check_value(element);
    } else if (node.tag == Tag::object) {
      for (const ObjectMember& member : value.members()) check_value(member.value);
    } else if (node.tag == Tag::text || node.tag == Tag::expression) {
      if (role_of(node, value.place().reading, false) == TextRole::template_text)
        check_template(value);
    }
  }

  void check_template(const ValueReader& value) {
    const std::string_view source = text_of(value.node());
    const ParsedSyntax parsed = parse_template(source);
    if (!parsed.ok() || parsed.tree().root().kind() != SyntaxKind::template_text) return;
    for (const SyntaxNode part : parsed.tree().root()) {
      const EvaluatedValue piece = value_of(source, part);
      if (!never_converts(piece, EvaluatedType::string()) || !is_known_in_plans(part)) continue;
      report(value, part, "Invalid template interpolation value",
             joined({"A template can only contain strings, numbers and bools, but this is ",
                     with_article(piece.type().name()), ". Use join or jsonencode."}));
    }
  }

  void check_preconditions(const BlockView& output) {
    for (const BlockView& precondition : output.blocks(grammar::precondition_block.name)) {
      const ValueReader condition = precondition.get("condition");
      if (condition && refers_to_anything(condition)) check_condition(condition);
    }
  }

  void check_condition(const ValueReader& condition) {
    const Node node = read_node(condition.node());
    if (node.tag != Tag::text && node.tag != Tag::expression) return;
    if (role_of(node, condition.place().reading, false) != TextRole::template_text) return;
    const std::string_view source = text_of(condition.node());
    const ParsedSyntax parsed = parse_template(source);
    if (!parsed.ok()) return;
    const SyntaxNode root = parsed.tree().root();
    if (!is_known_in_plans(root)) return;
    if (root.kind() != SyntaxKind::template_text) {
      const EvaluatedValue value = value_of(source, root);
      if (!never_converts(value, EvaluatedType::boolean())) return;
      return report(condition, root, condition_summary,
                    joined({"A condition must be true or false, but this is ",
                            with_article(value.type().name()), "."}));
    }
    bool is_open = true;
    for (const SyntaxNode part : root)
      is_open = is_open && (part.kind() != SyntaxKind::text || may_be_in_bool(part.text()));
    // What is known is reported as such.
    if (is_open || scope_.evaluate(condition).value.is_known()) return;
    report(condition, root, condition_summary,
           "A condition must be true or false, but this is a text with more in it. Put the whole "
           "condition between ${ and }.");
  }

  static constexpr std::string_view condition_summary = rules::invalid_condition_result.summary;

  /// Whether a string that contains `text` may convert to a bool.
  static bool may_be_in_bool(std::string_view text) {
    constexpr std::string_view all[] = {"true", "false", "1", "0"};
    return std::any_of(std::begin(all), std::end(all), [&](std::string_view one) {
      return one.find(text) != std::string_view::npos;
    });
  }

  /// The value of a part of a text.
  EvaluatedValue value_of(std::string_view source, const SyntaxNode& part) {
    if (part.kind() == SyntaxKind::text) return EvaluatedValue::string(part.text());
    const std::string_view text =
        source.substr(part.begin_offset(), part.end_offset() - part.begin_offset());
    const ParsedSyntax parsed = parse_expression(text);
    return parsed.ok() ? tfpp::evaluate(parsed.tree(), text, scope_, scope_.budget()).value
                       : EvaluatedValue();
  }

  /// Whether no value of the type of something unknown converts to `wanted`.
  bool never_converts(const EvaluatedValue& value, const EvaluatedType& wanted) {
    if (value.is_known() || value.type().is_dynamic()) return false;
    const TypeRules rules(scope_.budget());
    return !rules.converts(value.type(), wanted) && !rules.is_guess();
  }

  /// Whether an expression only depends on variables and on what functions make of them.
  /// Attributes of resources and the time may be unknown until Terraform applies the plan.
  static bool is_known_in_plans(const SyntaxNode& expression) {
    std::vector<SyntaxNode> nodes = {expression};
    while (!nodes.empty()) {
      const SyntaxNode node = nodes.back();
      nodes.pop_back();
      if (node.kind() == SyntaxKind::reference && root_kind(node.text()) != AddressKind::variable)
        return false;
      if (node.kind() == SyntaxKind::call) {
        const std::string_view name = node.text();
        if (grammar::is_impure_function(name) || name.find("::") != std::string_view::npos)
          return false;
      }
      for (const SyntaxNode child : node) nodes.push_back(child);
    }
    return true;
  }

  void report(const ValueReader& value, const SyntaxNode& part, std::string_view summary,
              std::string detail) {
    problems_.add({rules::plan_type_mismatch, summary, std::move(detail)},
                  {value.node(), part.begin_offset(), part.end_offset() - part.begin_offset()});
  }

  const CheckedModule& module_;
  const Overrides& overrides_;
  ModuleScope& scope_;
  CheckProblems& problems_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
