// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/references.hpp>
#include <tfpp/impl/base/text/misspelling.hpp>
#include <tfpp/impl/features/check/rules/reference_text.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>
#include <tfpp/impl/language/grammar/built_ins.hpp>
#include <tfpp/impl/language/grammar/registry.hpp>
#include <tfpp/impl/language/syntax/address/object_steps.hpp>
#include <tfpp/impl/language/syntax/address/step_scanner.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>

namespace tfpp::detail {

/// Warns about likely mistakes that Terraform accepts or that only a provider schema would reveal,
/// such as a misspelled meta-argument or a reference written as plain text.
class LikelyMistakeCheck : public RuleCheck {
 public:
  /// Takes time linear in the number of blocks.
  explicit LikelyMistakeCheck(const RuleContext& context) : RuleCheck(context), text_(context) {
    for (const BlockView& block : module_.merged().blocks()) {
      const grammar::BlockType& row = block.row();
      if (is_row_named(row, grammar::provider_block)) providers_.emplace(block.label(0));
      if (is_typed(row)) ++types_[std::string(implied_local_name(block.label(0)))];
    }
    for_each_requirement(module_.merged(), [&](std::string_view name, const ValueReader&) {
      providers_.emplace(name);
    });
  }

  void on_block(const BlockView& block) override {
    const grammar::BlockType& row = block.row();
    if (is_typed(row)) check_labels(block);
    if (is_typed(row) || is_row_named(row, grammar::module_block) ||
        is_row_named(row, grammar::provider_block))
      check_names(block);
  }

  void on_value(const ValuePosition& position) override { text_.on_value(position); }

  /// Checks an expression or a template.
  void on_expression(const CheckedExpression& expression) override {
    if (!expression.position.is_key) check_whole_object(expression);
    text_.on_expression(expression);
  }

 private:
  static bool is_typed(const grammar::BlockType& row) noexcept {
    return is_row_named(row, grammar::resource_block) || is_row_named(row, grammar::data_block) ||
           is_row_named(row, grammar::ephemeral_block);
  }

  // Misspelled meta-arguments.

  void check_names(const BlockView& block) {
    for_each_item_in(block, [&](const ItemView& item) {
      const std::string_view name = item.name();
      const std::string_view meant = meta_name_near(block.row(), name);
      if (meant.empty()) return;
      problems_.add({rules::near_meta_argument,
                     joined({"Terraform passes \"", name, "\" to the ", owner_of(block.row()),
                             " as an ordinary argument. Did you mean \"", meant, "\"?"})},
                    item.part(), Severity::warning);
    });
  }
  static std::string_view owner_of(const grammar::BlockType& row) noexcept {
    return is_row_named(row, grammar::module_block) ? "child module" : "provider";
  }
  /// Returns the meta-argument that differs from `name` only by one letter, a transposition or
  /// underscores.
  static std::string_view meta_name_near(const grammar::BlockType& row, std::string_view name) {
    std::string_view nearby;
    const auto consider = [&](std::string_view listed) {
      if (nearby.empty() && is_typo(listed, name)) nearby = listed;
    };
    if (grammar::find_argument(row, name) != nullptr || grammar::find_block(row, name) != nullptr)
      return nearby;
    for (const grammar::Argument& argument : row.arguments) consider(argument.name);
    for (const grammar::NestedBlock& nested : row.blocks) consider(nested.type->name);
    if (row.content == grammar::Content::provider_schema) consider(grammar::dynamic_block.name);
    return nearby;
  }
  /// Returns whether `name` looks like a typo. Plurals and variants of short names do not count,
  /// because they are usually different words.
  static bool is_typo(std::string_view meant, std::string_view name) {
    constexpr std::size_t shortest = 6;
    if (name == meant) return true;
    return is_slip_in_word(meant, name, meant.size() >= shortest ? 0 : std::string_view::npos) ||
           (letters_of(meant) == letters_of(name) && in_lowercase(name) == name);
  }

  // Labels in the wrong order.

  void check_labels(const BlockView& block) {
    const std::string_view type = block.label(0);
    const std::string_view name = block.label(1);
    const bool is_provider_named = block.argument("provider").exists();
    if (is_provider_named || !name.contains('_') || is_in_use(type, true)) return;
    const bool is_alike = implied_local_name(name) == implied_local_name(type);
    if (is_alike || is_utility_provider(implied_local_name(type)) ||
        !is_in_use(implied_local_name(name), false))
      return;
    problems_.add({rules::swapped_labels,
                   joined({"This block has the type \"", type, "\" and the name \"", name,
                           "\", but the module has no provider \"", implied_local_name(type),
                           "\". Write the type first, then the name."})},
                  part_of(block), Severity::warning);
  }
  /// Returns whether the module declares the type's provider or uses it in another block.
  [[nodiscard]] bool is_in_use(std::string_view type, bool has_type) const {
    const std::string provider(implied_local_name(type));
    if (providers_.contains(provider)) return true;
    const auto found = types_.find(provider);
    return found != types_.end() && found->second > (has_type ? 1U : 0U);
  }

  // Objects where a string is expected.

  /// Warns about arguments such as `"vpc_id": "${aws_vpc.main}"`.
  void check_whole_object(const CheckedExpression& expression) {
    if (!is_typed(expression.block().row()) || !is_identity(last_name(expression.position.path)))
      return;
    const SyntaxNode node = expression.tree.root();
    if (node.kind() != SyntaxKind::reference) return;
    const Address address = read_address(node).address;
    if (!is_resource_mode(address.kind) ||
        !module_.find(declaring_block(address.kind).name, {address.type, address.name}))
      return;
    const ReferenceSteps steps(node, ReferenceSteps::ComputedIndex::keep);
    std::size_t end = ObjectSteps::read(steps).end;
    while (steps.is_key(end)) ++end;
    if (!steps.is_whole() || end != steps.size()) return;
    const std::string_view part =
        last_name(expression.position.path).contains("arn") ? "arn" : "id";
    problems_.add(
        {rules::whole_object,
         joined(
             {address.text(),
              " is a whole object, but this argument probably expects a single attribute, such as ",
              address.text(), ".", part, "."})},
        expression.part(node), Severity::warning);
  }
  static bool is_identity(std::string_view name) noexcept {
    for (const std::string_view end : {"_id", "_ids", "_arn", "_arns"})
      if (name.ends_with(end)) return true;
    return name == "arn";
  }

  ReferenceTextCheck text_;
  /// The local names of configured and required providers.
  std::unordered_set<std::string> providers_{};
  /// The number of blocks for each type prefix.
  std::unordered_map<std::string, std::size_t> types_{};
};

}  // namespace tfpp::detail
