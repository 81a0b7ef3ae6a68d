// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/references.hpp>
#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/api/language/grammar/function_versions.hpp>
#include <tfpp/api/language/grammar/version_text.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>
#include <tfpp/impl/language/grammar/built_ins.hpp>
#include <tfpp/impl/language/syntax/type_default.hpp>

#include <string_view>

namespace tfpp::detail {

/// Finds features within expressions and values that the target does not support. The loader covers
/// blocks and arguments. Requires a target.
class FeatureCheck : public RuleCheck {
 public:
  using RuleCheck::RuleCheck;

  void on_block(const BlockView& block) override {
    const grammar::BlockType& row = block.row();
    if (is_row_named(row, grammar::variable_block)) check_type(block);
    if (is_row_named(row, grammar::resource_block)) check_builtin_resource(block);
  }

  /// Checks a value that some targets read as a template and others as a literal string.
  void on_value(const ValuePosition& position) override {
    check_connection(position);
    using grammar::Reading;
    const Reading reading = place_of(position.value).reading;
    const bool is_import_id = place_of(position.value).role() == grammar::Role::import_id;
    const grammar::Since since =
        is_import_id ? grammar::import_id_expression_since : grammar::expression_since(reading);
    if (since == grammar::Since() || module_.has(since) || position.is_key) return;
    if (!is_expression(position.value)) return;
    report(part_of(position.value), "Expression is read as a literal string", "an expression here",
           since, Severity::warning);
  }

  void on_expression(const CheckedExpression& expression) override {
    std::size_t caught_until = 0;
    visit(expression.tree.root(), [&](const SyntaxNode& node) {
      if (node.kind() != SyntaxKind::call) return;
      const bool is_caught = node.begin_offset() < caught_until;
      check_call(expression, node, is_caught);
      if (!is_caught && !node.expands() &&
          function_traits(without_core(node.text())).catches_errors)
        caught_until = node.end_offset();
    });
    expression.for_each_reference(
        [&](const SyntaxNode& node) { check_reference(expression, node); });
  }

 private:
  void report(const DocumentPart& part, std::string_view summary, std::string_view what,
              grammar::Since since, Severity severity = Severity::error) {
    problems_.add(
        {rules::newer_feature, summary, grammar::unavailable_text(what, since, *module_.target())},
        part, severity);
  }

  /// Returns whether the value is an expression or a template that needs evaluation.
  static bool is_expression(const ValueReader& value) {
    if (!is_written_string(value) || !is_raw_value(value)) return is_written_expression(value);
    const std::string_view text = text_in(value);
    if (!text::has_template_markers(text)) return false;
    const ParsedSyntax parsed = parse_template(text);
    return parsed.ok() && parsed.tree().root().kind() != SyntaxKind::text;
  }

  void check_connection(const ValuePosition& position) {
    if (position.nested.empty() || position.nested.back().row() != grammar::connection_block ||
        place_of(position.value).name != "type" ||
        position.value.try_as<std::string>() != "winrm" ||
        !module_.has(grammar::removed_winrm_since))
      return;
    problems_.add({rules::deprecated, "Provisioners no longer support WinRM",
                   "Since OpenTofu 1.13, this connection fails during the apply. Use SSH."},
                  part_of(position.value), Severity::warning);
  }

  void check_type(const BlockView& variable) {
    if (module_.has(grammar::optional_attributes_since)) return;
    const ValueReader type = variable.argument("type");
    if (!is_written_string(type)) return;
    const ParsedSyntax parsed = parse_expression(text_in(type));
    if (!parsed.ok()) return;
    visit(parsed.tree().root(), [&](const SyntaxNode& node) {
      if (!is_optional_call(node)) return Visit::inside;
      report(part_of(type, node), "Invalid type specification", "optional() in a type constraint",
             grammar::optional_attributes_since);
      return Visit::stop;
    });
  }

  void check_builtin_resource(const BlockView& resource) {
    const auto* built_in = find_built_in_resource(resource.row(), resource.label(0));
    if (built_in == nullptr || module_.has(built_in->since)) return;
    report(part_of(resource), "Invalid resource type",
           joined({"the resource type ", built_in->type}), built_in->since);
  }

  void check_call(const CheckedExpression& expression, const SyntaxNode& call, bool is_caught) {
    const std::string_view name = call.text();
    const grammar::Since since = grammar::function_since(name);
    if (module_.has(since)) return;
    DocumentPart part = expression.part(call);
    part.size = name.size();
    // `try` and `can` catch neither a syntax error nor a type that is read as a reference.
    const bool is_valid =
        is_caught && !function_traits(without_core(name)).takes_type &&
        (name.find(':') == std::string_view::npos || module_.has(grammar::scoped_functions_since));
    report(part, "Call to unknown function", joined({"the function ", name}), since,
           is_valid ? Severity::warning : Severity::error);
  }

  void check_reference(const CheckedExpression& expression, const SyntaxNode& node) {
    const Address address = read_address(node).address;
    if (address.kind == AddressKind::terraform && address.name == applying_attribute &&
        !module_.has(grammar::applying_since)) {
      if (node.text() == tofu_root && !module_.has(grammar::tofu_object_since)) return;
      report(expression.part(node), joined({"Invalid \"", node.text(), "\" attribute"}),
             joined({node.text(), ".applying"}), grammar::applying_since);
    }
  }
};

}  // namespace tfpp::detail
