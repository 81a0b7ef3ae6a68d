// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/view/block_walk.hpp>
#include <tfpp/impl/evaluate/evaluator.hpp>
#include <tfpp/impl/features/templates/filled_variables.hpp>
#include <tfpp/impl/features/templates/positions.hpp>
#include <tfpp/impl/features/templates/replaced_values.hpp>
#include <tfpp/impl/language/syntax/address/traversal.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Fills `provider = var.p`, and such a member of a module's `providers`. Terraform does not
/// evaluate these, so the value is the name of a configuration, as a string or an expression.
class FilledProviders {
 public:
  explicit FilledProviders(FilledVariables& variables) : variables_(variables) {}

  /// Appends a filled copy of `block`. Returns false, and appends nothing, if it needs none.
  bool append(Tape& out, BlockRef block) {
    if (!block.may_hold_text("provider")) return false;
    walk_block(block, [this](const ValuePosition& at) { visit_value(at); });
    if (is_changed_) values_.copy(out, block);
    return is_changed_;
  }

 private:
  void visit_value(const ValuePosition& at) {
    const ValueRef value = node_of(at.value);
    const grammar::Reading reading = place_of(at.value).reading;
    if (role_in_template(value, reading, at.is_key) != TextRole::provider) return;
    const ParsedSyntax parsed = parse_expression(value.text());
    if (!parsed.ok() || parsed.tree().root().kind() != SyntaxKind::reference) return;
    const SyntaxNode reference = parsed.tree().root();
    const FilledVariable* const variable = variables_.find(read_address(reference).address);
    if (variable == nullptr) return;
    is_changed_ = true;
    const std::optional<std::string> name = name_for(*variable, reference, value.text());
    if (!name && reading == grammar::Reading::provider_reference) return values_.replace(value, {});
    if (!name || !is_provider_name(*name)) {
      variable->reject({at.path, " in ", at.block.address(),
                        " needs the name of a provider configuration; pass one such as "
                        "\"aws.west\""});
    }
    values_.replace_text(value, *name);
  }

  /// Returns nothing for null, and an empty string for any other value that is no name.
  std::optional<std::string> name_for(const FilledVariable& variable, const SyntaxNode& reference,
                                      std::string_view text) {
    const EvaluatedValue known = evaluated(reference, text);
    if (known.is_null()) return std::nullopt;
    if (known.has_content() && known.kind() == EvaluatedKind::string) return known.as_string();
    SyntaxNode::Iterator step = ++reference.begin();
    const bool has_key = step != reference.end() && (*step).kind() == SyntaxKind::index;
    // A key that remains is OpenTofu's, as in `aws.by_region[each.key]`.
    if (variable.given.is_expr())
      return joined({to_native(variable.given), text.substr(read_address(reference).end)});
    if (!has_key) return "";
    const ValueReader selected = part_of(variable.given, evaluated(*(*step).begin(), text));
    return selected.exists() && selected.is_expr() ? to_native(selected) : "";
  }

  EvaluatedValue evaluated(const SyntaxNode& node, std::string_view text) {
    EvaluationBudget budget;
    const TreeEvaluator::Outcome outcome =
        TreeEvaluator(text, variables_, budget, evaluate_call).attempt(node);
    return outcome.failed() ? EvaluatedValue() : outcome.value;
  }

  static ValueReader part_of(const ValueReader& collection, const EvaluatedValue& key) {
    const EvaluatedValue name = convert(key, EvaluatedType::string()).value;
    if (!name.has_content()) return {};
    for (const auto [member_key, member] : node_of(collection).members())
      if (member_key.text() == name.as_string()) return {member, {}};
    std::size_t index = 0;
    for (const ValueRef element : node_of(collection).elements())
      if (std::to_string(index++) == name.as_string()) return {element, {}};
    return {};
  }

  static bool is_provider_name(std::string_view text) {
    const std::size_t key = text.find('[');
    const TraversalShape shape = traversal_shape(text.substr(0, key));
    if (!shape.is_traversal || shape.names > 2 || !text::is_provider_local_name(shape.root))
      return false;
    if (grammar::has_word("var local each", shape.root) && shape.names == 2) return false;
    if (key == std::string_view::npos) return true;
    return shape.names == 2 && text.ends_with(']') && parse_expression(text).ok();
  }

  FilledVariables& variables_;
  ReplacedValues values_{};
  bool is_changed_ = false;
};

}  // namespace tfpp::detail
