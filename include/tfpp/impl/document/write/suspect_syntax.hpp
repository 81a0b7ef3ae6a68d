// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/base/printable.hpp>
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
      if (count == steps && count < 3 && step.kind() == SyntaxKind::attribute)
        names[count++] = step.text();
      ++steps;
    }
  }

  /// Returns the address, without any attribute of the object.
  [[nodiscard]] std::string address() const {
    const bool has_third = address_size(root) == 3;
    return joined({names[0], ".", names[1], has_third ? "." : "", has_third ? names[2] : ""});
  }

  std::string_view names[3];
  /// Null for the type of a managed resource.
  const AddressRoot* root = nullptr;
  /// The number of names and indexes in the whole reference.
  std::size_t steps = 1;
  /// Whether the reference is a whole string without `${ }`, such as `"var.env"`.
  bool is_bare = false;
};

/// Returns whether a reference in a string was meant for Terraform.
using IsTerraform = FunctionRef<bool(const LeadingNames&)>;

inline void for_each_node(const SyntaxTree& tree, FunctionRef<void(const SyntaxNode&)> found) {
  visit(tree.root(), found);
}

/// Returns whether a reference is to a built-in object, such as `path.module` or `each.key`.
inline bool is_built_in(const LeadingNames& start) {
  return start.root != nullptr && start.root->word != tofu_root &&
         start.names[1] != applying_attribute &&
         grammar::has_word(start.root->attributes, start.names[1]);
}

/// Returns whether a reference has a shape that other languages hardly use, such as
/// `aws_vpc.main.id`. `api_response.body.id` has it only if `api` is a provider.
inline bool has_shape_of_reference(const LeadingNames& start,
                                   FunctionRef<bool(std::string_view)> is_provider) {
  const AddressKind kind = start.root == nullptr ? AddressKind::resource : start.root->kind;
  if (start.is_bare || start.names[address_size(start.root) - 1].empty()) return false;
  if (kind == AddressKind::variable || kind == AddressKind::local) return true;
  if (start.steps <= address_size(start.root)) return false;
  if (!is_resource_mode(kind)) return kind == AddressKind::module;
  const std::string_view type = start.names[start.root == nullptr ? 0 : 1];
  return type.contains('_') && is_provider(type.substr(0, type.find('_')));
}

/// Returns whether `native` is an expression that reads a file, asks for the time or a UUID, or has
/// references. All its references must be Terraform's.
inline bool refers_to_terraform(std::string_view native, IsTerraform is_terraform) {
  const ParsedSyntax parsed = parse_expression(native);
  if (!parsed.ok()) return false;
  std::string loop_variables;
  bool has_own = false;
  bool has_foreign = false;
  for_each_node(parsed.tree(), [&](const SyntaxNode& node) {
    if (node.kind() == SyntaxKind::name) (loop_variables += node.text()) += ' ';
    if (node.kind() == SyntaxKind::call &&
        grammar::has_word(
            node.empty() ? "timestamp plantimestamp uuid" : "file filebase64 templatefile",
            node.text()))
      has_own = true;
    if (node.kind() != SyntaxKind::reference || grammar::has_word(loop_variables, node.text()))
      return;
    const LeadingNames start(node);
    (!start.names[1].empty() && is_terraform(start) ? has_own : has_foreign) = true;
  });
  return has_own && !has_foreign;
}

/// Returns whether the whole of `text` is a reference to a value, and `is_declared` accepts it.
/// The address of an object without an attribute or an index may well be meant as text.
inline bool is_whole_reference(std::string_view text,
                               FunctionRef<bool(const SyntaxNode&)> is_declared) {
  if (text.size() > 256 || !text.contains('.') ||
      text.find_first_of(" \t\n/:${") != std::string_view::npos)
    return false;
  const ParsedSyntax parsed = parse_expression(text);
  if (!parsed.ok() || parsed.tree().root().kind() != SyntaxKind::reference) return false;
  const LeadingNames start(parsed.tree().root());
  const bool is_object = start.root == nullptr || start.root->kind == AddressKind::module ||
                         is_resource_mode(start.root->kind);
  return (!is_object || start.steps > address_size(start.root)) &&
         is_declared(parsed.tree().root());
}

/// Returns the first interpolated expression in the literal `text` that refers to Terraform's
/// objects, or an empty string.
inline std::string interpolation_in_literal(std::string_view text, IsTerraform is_terraform) {
  std::string found;
  find_interpolation(text, [&](std::string_view inner) {
    if (!inner.contains('.') && !has_changing_call(inner)) return false;
    inner = inner.substr(0, inner.find_last_not_of(' ') + 1).substr(inner.find_first_not_of(' '));
    // Text that is serialized JSON has backslashes before the quotes of an expression.
    for (const char c : inner) {
      while (c == '"' && found.ends_with('\\')) found.pop_back();
      found += c;
    }
    if (!refers_to_terraform(found, is_terraform)) found.clear();
    return !found.empty();
  });
  return found;
}

inline ParsedSyntax syntax_of(ValueRef expression) {
  return expression.is_template() ? parse_template(expression.text())
                                  : parse_expression(expression.text());
}

/// What to look for in literal text.
struct SoughtText {
  Suspects suspects = Suspect::any;
  /// Whether the text is a key, or stands where Terraform evaluates nothing. There, a name such as
  /// `local.retention.ms` or `module.vpc.tfstate` is usual, so only one like `var.env` counts.
  bool may_be_name = false;
};

/// Returns the expression that the literal `text` is or interpolates, or an empty string.
inline std::string expression_in_literal(std::string_view text, IsTerraform is_terraform,
                                         SoughtText sought) {
  const auto is_meant = [&](const SyntaxNode& reference) {
    LeadingNames start(reference);
    start.is_bare = true;
    const bool is_own = start.steps == 2 && start.root != nullptr && start.root->block != nullptr;
    return (is_own || !sought.may_be_name) && is_terraform(start);
  };
  const auto seeks = [&](Suspects kind) { return (sought.suspects & kind) == kind; };
  if (seeks(Suspect::address) && may_be_reference(text) && is_whole_reference(text, is_meant))
    return std::string(text);
  return seeks(Suspect::text) ? interpolation_in_literal(text, is_terraform) : std::string();
}

/// Like `expression_in_literal`, for a string, or for all literal text in an expression.
inline std::string expression_in_text_of(ValueRef value, IsTerraform is_terraform,
                                         SoughtText sought = {}) {
  if (value.is_text())
    return value.is_verbatim() ? std::string()
                               : expression_in_literal(value.text(), is_terraform, sought);
  const ParsedSyntax parsed = syntax_of(value);
  if (!parsed.ok()) return {};
  std::string found;
  const auto examine = [&](const SyntaxNode& node, bool is_key) {
    if (found.empty() && node.kind() == SyntaxKind::text)
      found = expression_in_literal(node.text(), is_terraform,
                                    {sought.suspects, sought.may_be_name || is_key});
  };
  examine(parsed.tree().root(), false);
  for_each_node(parsed.tree(), [&](const SyntaxNode& node) {
    // The keys and values of an object alternate.
    std::size_t count = 0;
    for (const SyntaxNode part : node)
      examine(part, node.kind() == SyntaxKind::object && count++ % 2 == 0);
  });
  return found;
}

/// Returns whether a string or an expression is suspected of a reference in its literal text.
inline bool has_suspect_text(ValueRef value) noexcept {
  return (value.is_text() || value.is_expression()) &&
         (value.is_suspected_of(Suspect::text) || value.is_suspected_of(Suspect::address));
}

/// Returns the C++ code that builds the Terraform expression `native`.
inline std::string code_for(std::string_view native) {
  if (grammar::has_word("timestamp() plantimestamp() uuid()", native))
    return joined({"fn::", native});
  const std::string_view word = native.substr(0, native.find('.'));
  const std::string_view name = word == native ? "" : native.substr(word.size() + 1);
  const AddressRoot* const root = text::is_identifier(name) ? find_address_root(word) : nullptr;
  if (root != nullptr && root->block == nullptr) return joined({word, "::", name});
  if (root != nullptr && root->names == 1) return joined({word, "(\"", name, "\")"});
  if (!native.contains('"')) return joined({"expr(\"", native, "\")"});
  return joined({"expr(R\"tf(", native, ")tf\")"});
}

inline std::string advice_on_reference(std::string_view native) {
  return text::printable(
      joined({"A string contains the expression ", native,
              ", but Terraform never evaluates a C++ string. To insert its value, write "
              "tmpl(\"...{}...\", ",
              code_for(native), "). If you mean this text, wrap the whole value in as_is(...)."}));
}

/// Returns whether a reference in a string would be a mistake here. The other positions hold prose,
/// such as the description of a variable, or reject template markers by themselves.
constexpr bool takes_data(grammar::Reading reading) noexcept {
  return is_live(reading) || reading == grammar::Reading::literal_data ||
         reading == grammar::Reading::backend_argument;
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
