// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/references.hpp>
#include <tfpp/impl/base/text/json_string.hpp>
#include <tfpp/impl/document/expr/reference_walk.hpp>
#include <tfpp/impl/document/write/suspect_syntax.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>
#include <tfpp/impl/language/grammar/built_ins.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>
#include <tfpp/impl/language/syntax/address/step_scanner.hpp>
#include <tfpp/impl/language/syntax/interpolation_search.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace tfpp::detail {

/// Warns about literal text that looks like a reference, such as the C++ string
/// `"acme-${var.env}"`. `LikelyMistakeCheck` applies it.
class ReferenceTextCheck : public RuleCheck {
 public:
  /// Takes time linear in the number of blocks.
  explicit ReferenceTextCheck(const RuleContext& context) : RuleCheck(context) {
    for (const BlockView& block : module_.merged().blocks()) {
      if (is_row_named(block.row(), grammar::resource_block) ||
          is_row_named(block.row(), grammar::data_block) ||
          is_row_named(block.row(), grammar::provider_block))
        providers_.emplace(implied_local_name(block.label(0)));
      if (block.label_count() == 2) by_name_.emplace(block.label(1), block);
    }
  }

  /// Checks plain strings, which are not visited as expressions.
  void on_value(const ValuePosition& position) override {
    const ValueReader& value = position.value;
    if (!is_written_string(value) || role_at(position) != TextRole::data) return;
    if (is_live(place_of(value).reading)) {
      if (!position.is_key) check_plain(part_of(value), text_in(value));
      check_escaped(part_of(value), text_in(value));
    } else if (!is_gated(place_of(value).reading) && last_name(position.path) != "description") {
      const std::string_view found = interpolation_in(text_in(value));
      if (found.empty()) return;
      report(part_of(value), found,
             "Terraform takes this value as it stands; write the final text here.");
    }
  }

  void on_expression(const CheckedExpression& expression) override {
    const SyntaxNode root = expression.tree.root();
    if (expression.role == TextRole::template_text && root.kind() == SyntaxKind::text) {
      if (!expression.position.is_key) check_plain(expression.part(), root.text());
      return check_escaped(expression.part(), root.text());
    }
    visit(root, [&](const SyntaxNode& node) {
      if (node.kind() == SyntaxKind::text) check_escaped(expression.part(node), node.text());
    });
  }

 private:
  static constexpr std::size_t longest = 256;
  static constexpr std::string_view use_expression =
      "To refer to the object, write ${...} with a single $; in C++, pass an expression or use "
      "tmpl(...).";

  /// Warns if the whole string looks like a reference: `"aws_vpc.main.id"`.
  void check_plain(const DocumentPart& part, std::string_view text) {
    const auto is_meant = [this](const SyntaxNode& reference) {
      return is_declared(read_address(reference).address);
    };
    if (is_whole_reference(text, is_meant)) report(part, text, use_expression);
  }

  /// Warns about an escaped interpolation such as `"web-$${var.env}"`. `text` is already unescaped.
  void check_escaped(const DocumentPart& part, std::string_view text) {
    const std::string_view found = interpolation_in(text);
    if (!found.empty()) return report(part, found, use_expression);
    // Shell scripts may mean two dollar signs, but the variable of a policy does not.
    const std::size_t at = text.find("$${");
    if (at == std::string_view::npos) return;
    const std::string_view braces = balanced_braces(text.substr(at + 2, longest));
    if (braces.empty()) return;
    const std::size_t colon = text::identifier_end(braces, 1);
    if (colon + 1 < braces.size() && braces[colon] == ':' &&
        text::may_start_identifier(braces[colon + 1]))
      report(part, text.substr(at, braces.size() + 2),
             "It keeps both dollar signs; in C++, text needs no escape, so write one.");
  }

  [[nodiscard]] std::string_view interpolation_in(std::string_view text) const {
    return find_interpolation(
        text, [this](std::string_view inner) { return is_terraform_in_json(inner); });
  }

  /// Like `is_terraform`, but also undoes the escapes that each serialization as JSON adds.
  [[nodiscard]] bool is_terraform_in_json(std::string_view escaped) const {
    std::string text(escaped);
    while (!is_terraform(text)) {
      if (!text.contains('\\')) return false;
      const std::string quoted = joined({"\"", text, "\""});
      if (check_json_string(quoted).error != StringError::none) return false;
      text = decode_json_string(quoted);
    }
    return true;
  }

  /// Returns whether `text` is an expression with references, all of which are Terraform's.
  [[nodiscard]] bool is_terraform(std::string_view text) const {
    if (!text.contains('.')) return false;
    const ParsedSyntax parsed = parse_expression(text);
    if (!parsed.ok()) return false;
    bool refers = false;
    bool has_foreign = false;
    for_each_reference(parsed.tree(), {},
                       [&](const SyntaxNode& node, const std::vector<std::string_view>&) {
                         refers = true;
                         if (!is_terraform(read_address(node).address)) has_foreign = true;
                       });
    return refers && !has_foreign;
  }

  /// Returns whether the address is declared, or has a form that other languages hardly use.
  [[nodiscard]] bool is_terraform(const Address& address) const {
    const std::string_view name = address.name;
    switch (address.kind) {
      case AddressKind::variable:
      case AddressKind::local:
      case AddressKind::self_:
        return true;
      case AddressKind::each:
      case AddressKind::count:
      case AddressKind::path:
        return has_built_in_attribute(root_word(address.kind), name);
      case AddressKind::terraform:
        return name == "workspace";
      default:
        return is_declared(address) || lacks_only_type(address) ||
               (address.type.contains('_') &&
                providers_.contains(std::string(implied_local_name(address.type))));
    }
  }

  /// Returns whether the address is a block's name and one of its attributes, as `logs.arn` is
  /// beside `aws_s3_bucket.logs`. A script may well have `this.id`, so that name does not count.
  [[nodiscard]] bool lacks_only_type(const Address& address) const {
    if (address.kind != AddressKind::resource || address.type == "this") return false;
    const auto named = by_name_.find(address.type);
    return named != by_name_.end() &&
           (grammar::has_word("arn id name self_link url", address.name) ||
            named->second.argument(address.name).exists() ||
            module_.schemas().of(named->second)[address.name]);
  }

  [[nodiscard]] bool is_declared(const Address& address) const {
    switch (address.kind) {
      case AddressKind::local:
        return module_.has_local(address.name);
      case AddressKind::variable:
      case AddressKind::module:
        return module_.find(declaring_block(address.kind).name, {address.name}).exists();
      case AddressKind::resource:
      case AddressKind::data:
      case AddressKind::ephemeral:
        return module_.find(declaring_block(address.kind).name, {address.type, address.name})
            .exists();
      default:
        return false;
    }
  }

  void report(const DocumentPart& part, std::string_view words, std::string_view remedy) {
    problems_.add(
        {rules::reference_in_text,
         joined({"\"", words, "\" is literal text, but it looks like a reference. ", remedy,
                 " If you mean the text, give the block the comment \"tfpp:ignore ",
                 rules::reference_in_text.id, "\"."})},
        part, Severity::warning);
  }

  /// The providers that the module's blocks belong to.
  std::unordered_set<std::string> providers_{};
  /// The first resource or data source of each name.
  std::unordered_map<std::string_view, BlockView> by_name_{};
};

}  // namespace tfpp::detail
