// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/language/syntax/address/step_scanner.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Warns about individual values that Terraform accepts but that are probably mistakes.
class LintCheck : public RuleCheck {
 public:
  using RuleCheck::RuleCheck;

  /// Warns about a sensitive variable with a default.
  void on_block(const BlockView& block) override {
    if (!is_row_named(block.row(), grammar::variable_block)) return;
    const ValueReader default_value = block.argument("default");
    if (is_flag_set(block, "sensitive") && is_secret_value(default_value)) {
      report_sensitive(part_of(default_value),
                       "The default of this sensitive variable is stored in the file as plain "
                       "text. Remove the default, and supply the value when you run Terraform.");
    }
  }

  /// Warns about a literal value whose name suggests a secret.
  void on_value(const ValuePosition& position) override {
    const bool may_be_secret = is_written_string(position.value) && !position.is_key &&
                               !text_in(position.value).empty() &&
                               !is_row_named(position.block.row(), grammar::variable_block);
    if (!may_be_secret || position.path.ends_with(']') || !is_secret_name(last_name(position.path)))
      return;
    if (!is_constant(position)) return;
    report_sensitive(part_of(position.value),
                     "This value looks like a secret and is stored in the file as plain text. Use "
                     "a sensitive variable or a secret store instead. For a backend, use "
                     "environment variables or -backend-config.");
  }

  /// Warns about `"${var.a}"` nested within an expression, where `var.a` is enough.
  void on_expression(const CheckedExpression& expression) override {
    const std::string_view text = text_in(expression.position.value);
    if (text.find("\"${") == std::string_view::npos) return;
    visit(expression.tree.root(), [&](const SyntaxNode& node) {
      if (!Access::has(node, enclosed) || !is_quoted(text, node)) return;
      problems_.add({rules::interpolation_only,
                     "Within an expression, wrapping a single value in quotes and ${ } has no "
                     "effect. Remove the wrapper."},
                    expression.part(node), Severity::warning);
    });
  }

 private:
  void report_sensitive(const DocumentPart& part, std::string detail) {
    problems_.add({rules::sensitive_literal, std::move(detail)}, part, Severity::warning);
  }

  /// Returns whether the value could be a secret: it is not null, a bool or empty.
  static bool is_secret_value(const ValueReader& value) {
    return is_written_number(value) || !text_in(value).empty() || !if_literal(value).empty();
  }

  /// Returns whether `name` always denotes a secret. Excludes `secret`, which may hold the name of
  /// a secret, and markers such as `next_token`.
  static bool is_secret_name(std::string_view name) noexcept {
    constexpr std::string_view names[] = {
        "access_token",  "api_key",  "api_token",     "auth_token",
        "client_secret", "password", "private_key",   "secret_access_key",
        "secret_key",    "token",    "shared_secret", "secret_string",
    };
    return std::ranges::contains(names, name) || name.ends_with("_password");
  }

  /// Returns whether Terraform reads the string at `position` as a constant.
  static bool is_constant(const ValuePosition& position) {
    if (role_at(position) == TextRole::native) return false;
    const std::string_view text = text_in(position.value);
    if (!is_raw_value(position.value)) return true;
    if (!text::has_template_markers(text)) return true;
    const ParsedSyntax parsed = parse_template(text);
    return parsed.ok() && parsed.tree().root().kind() == SyntaxKind::text;
  }

  /// Returns whether the node is directly enclosed in `"${` and `}"`.
  static bool is_quoted(std::string_view text, const SyntaxNode& node) noexcept {
    const std::size_t begin = text.substr(0, node.begin_offset()).find_last_not_of(" \t\r\n~(") + 1;
    const std::size_t end =
        (std::min)(text.find_first_not_of(" \t\r\n~)", node.end_offset()), text.size());
    return text.substr(0, begin).ends_with("\"${") && text.substr(end).starts_with("}\"");
  }
};

}  // namespace tfpp::detail
