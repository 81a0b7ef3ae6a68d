// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/expr/native.hpp>
#include <tfpp/api/expr/visit.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/document/tape/cursor.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>
#include <tfpp/impl/language/syntax/address/dotted_keys.hpp>
#include <tfpp/impl/language/syntax/interpolation_search.hpp>

#include <cstddef>
#include <string>
#include <string_view>

/// Recognizes mistakes in one string or expression. The converter to C++ asks the same questions as
/// the writer, so that it knows where to write `as_is`.
namespace tfpp::detail {

/// The names that a reference starts with: `data`, `aws_ami` and `base`. Missing names are empty.
struct LeadingNames {
  explicit LeadingNames(const SyntaxNode& reference) {
    names[0] = reference.text();
    root = find_address_root(names[0]);
    std::size_t count = 1;
    for (const SyntaxNode step : reference) {
      if (count == 3 || step.kind() != SyntaxKind::attribute) break;
      names[count++] = step.text();
    }
  }

  /// Returns the address, without any attribute of the object.
  [[nodiscard]] std::string address() const {
    return joined({names[0], ".", names[1], address_size(root) == 3 ? "." : "",
                   address_size(root) == 3 ? names[2] : ""});
  }

  std::string_view names[3];
  /// Null for the type of a managed resource.
  const AddressRoot* root = nullptr;
};

/// Returns whether the module declares the resource, data source or module call with these names.
using IsDeclared = FunctionRef<bool(const LeadingNames&)>;

inline void for_each_node(const SyntaxTree& tree, FunctionRef<void(const SyntaxNode&)> found) {
  visit(tree.root(), found);
}

/// Returns whether a reference can only be Terraform's. `self.location` may be JavaScript.
inline bool is_certainly_terraform(const LeadingNames& start, IsDeclared is_declared) {
  if (start.names[1].empty()) return false;
  if (start.root == nullptr) return is_declared(start);
  if (start.root->kind == AddressKind::variable || start.root->kind == AddressKind::local)
    return true;
  if (start.root->block != nullptr) return is_declared(start);
  return start.root->word != tofu_root && start.names[1] != applying_attribute &&
         grammar::has_word(start.root->attributes, start.names[1]);
}

/// Returns the first address in `native` if that is an expression, and all its references are
/// certainly Terraform's. Otherwise returns an empty string.
inline std::string first_terraform_address(std::string_view native, IsDeclared is_declared) {
  // Text that is serialized JSON has backslashes before the quotes of an expression.
  std::string unescaped;
  for (const char c : native)
    if (c != '\\') unescaped += c;
  const ParsedSyntax parsed = parse_expression(unescaped);
  if (!parsed.ok()) return {};
  std::string first;
  std::string loop_variables;
  bool has_foreign = false;
  for_each_node(parsed.tree(), [&](const SyntaxNode& node) {
    if (node.kind() == SyntaxKind::name) (loop_variables += node.text()) += ' ';
    if (node.kind() != SyntaxKind::reference || grammar::has_word(loop_variables, node.text()))
      return;
    const LeadingNames start(node);
    has_foreign = has_foreign || !is_certainly_terraform(start, is_declared);
    if (first.empty()) first = start.address();
  });
  if (has_foreign) first.clear();
  return first;
}

/// Returns the address that an interpolation in the literal `text` refers to, or an empty string.
inline std::string address_in_literal(std::string_view text, IsDeclared is_declared) {
  std::string address;
  find_interpolation(text, [&](std::string_view inner) {
    if (inner.find('.') != std::string_view::npos)
      address = first_terraform_address(inner, is_declared);
    return !address.empty();
  });
  return address;
}

inline ParsedSyntax syntax_of(ValueRef expression) {
  return expression.is_template() ? parse_template(expression.text())
                                  : parse_expression(expression.text());
}

/// Like `address_in_literal`, for a string, or for all literal text in an expression.
inline std::string address_in_text_of(ValueRef value, IsDeclared is_declared) {
  if (value.is_text())
    return value.is_verbatim() ? std::string() : address_in_literal(value.text(), is_declared);
  std::string address;
  if (const ParsedSyntax parsed = syntax_of(value); parsed.ok()) {
    for_each_node(parsed.tree(), [&](const SyntaxNode& node) {
      if (address.empty() && node.kind() == SyntaxKind::text)
        address = address_in_literal(node.text(), is_declared);
    });
  }
  return address;
}

/// Returns whether a reference in a string would be a mistake here. The other positions hold prose,
/// such as the description of a variable, or reject template markers by themselves.
constexpr bool takes_data(grammar::Reading reading) noexcept {
  return is_live(reading) || reading == grammar::Reading::literal_data;
}

/// Returns whether an expression has a literal `$` just before an interpolation.
inline bool has_stray_dollar(std::string_view text) noexcept {
  // This is how a template keeps a literal dollar sign from escaping the next interpolation.
  constexpr std::string_view dollar = R"(${"$"}${)";
  for (std::size_t at = 0; (at = text.find(dollar, at)) != std::string_view::npos; ++at) {
    // As in US$ and R$.
    const std::size_t capitals =
        at - (text.substr(0, at).find_last_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ") + 1);
    const bool is_currency = capitals == 1 || capitals == 2;
    if (!is_currency) return true;
  }
  return false;
}

/// Says how to correct an `entry` of `ignore_changes` such as `tags.Name`. For any other entry, the
/// result is empty.
inline std::string advice_on_dotted_key(std::string_view entry) {
  const ParsedSyntax parsed = parse_expression(entry);
  if (!parsed.ok() || parsed.tree().root().kind() != SyntaxKind::reference) return {};
  const ReferenceSteps steps(parsed.tree().root());
  const std::size_t key = likely_dotted_key(steps);
  return key == 0 ? std::string() : dotted_key_advice(entry, steps, key);
}

inline bool is_number_or_bool(const SyntaxNode& node) {
  if (node.kind() == SyntaxKind::tuple) return !node.empty() && is_number_or_bool(*node.begin());
  return node.kind() == SyntaxKind::number || node.kind() == SyntaxKind::boolean ||
         node.op() != SyntaxOperator::none;
}

/// Returns whether `node` compares a string from the `for_each` of `block` with a number or a bool.
/// `for_each` turns keys, and the numbers and bools of a list, into strings, which equal neither.
inline bool compares_string_key(const SyntaxNode& node, BlockRef block) {
  if (node.op() != SyntaxOperator::equal && node.op() != SyntaxOperator::not_equal &&
      (node.kind() != SyntaxKind::call || node.text() != "contains"))
    return false;
  const ValueRef collection = block.items().value("for_each");
  if (!collection) return false;
  const bool is_set = collection.is_expression() && collection.text().starts_with("toset(");
  const bool has_string_keys = block.row() != grammar::import_block;
  bool has_each = false;
  bool has_literal = false;
  for (const SyntaxNode side : node) {
    const bool is_each =
        side.kind() == SyntaxKind::reference && side.text() == "each" && !side.empty();
    has_each =
        has_each || (is_each && (is_set || (has_string_keys && (*side.begin()).text() == "key")));
    has_literal = has_literal || is_number_or_bool(side);
  }
  return has_each && has_literal;
}

}  // namespace tfpp::detail
