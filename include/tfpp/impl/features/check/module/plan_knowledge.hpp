// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/mismatch.hpp>
#include <tfpp/impl/features/check/module/scope.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>
#include <tfpp/impl/language/grammar/function_table.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace tfpp::detail {

inline bool is_for_expression(const SyntaxNode& node) noexcept {
  return node.kind() == SyntaxKind::for_tuple || node.kind() == SyntaxKind::for_object;
}

/// Says what every plan of a root module knows about an expression whose value `check` does not
/// know.
class PlanKnowledge {
 public:
  explicit PlanKnowledge(ModuleScope& scope) : scope_(scope) {}

  /// Returns whether an expression depends only on variables and pure functions. Resource
  /// attributes and the current time may stay unknown until the plan is applied.
  bool is_known(const SyntaxNode& expression, std::size_t depth = 0) {
    std::vector<SyntaxNode> pending = {expression};
    std::unordered_set<std::string_view> loop_names;
    while (!pending.empty()) {
      const SyntaxNode node = pending.back();
      pending.pop_back();
      if (node.kind() == SyntaxKind::reference && !loop_names.contains(node.text()) &&
          !is_known(ReferenceSteps(node), depth))
        return false;
      if (node.kind() == SyntaxKind::call &&
          (function_traits(node.text()).is_impure || node.text().contains("::")))
        return false;
      for (const SyntaxNode child : node) {
        if (child.kind() == SyntaxKind::name) loop_names.insert(child.text());
        pending.push_back(child);
      }
    }
    return true;
  }

  /// Returns whether `node` is a template, or a local value that holds one, whose literal text
  /// rules out a conversion to `type`, and which every plan knows.
  bool is_wrong_text(const SyntaxNode& node, const EvaluatedType& type, std::size_t depth = 0) {
    if (node.kind() == SyntaxKind::template_text) {
      for (const SyntaxNode part : node)
        if (part.kind() == SyntaxKind::text && !may_contain(type, part.text()))
          return is_known(node);
    }
    if (node.kind() != SyntaxKind::reference || root_kind(node.text()) != AddressKind::local ||
        depth == max_depth)
      return false;
    const ReferenceSteps steps(node);
    if (steps.size() != 2 || !steps.is_whole()) return false;
    // The initial `false` ends the recursion in a cycle.
    const auto [entry, is_new] = wrong_locals_.try_emplace(joined({type.name(), " ", steps[1]}));
    bool& is_wrong = entry->second;
    if (is_new) {
      with_syntax_of(scope_.local_source(steps[1]), false, [&](const SyntaxTree& tree) {
        is_wrong = is_wrong_text(tree.root(), type, depth + 1);
      });
    }
    return is_wrong;
  }

  /// Evaluates a part of the expression in `value`.
  EvaluatedValue value_of(const ValueReader& value, const SyntaxNode& part) {
    return value_of(value, part.begin_offset(), part.end_offset());
  }
  EvaluatedValue value_of(const ValueReader& value, std::size_t begin, std::size_t end) {
    const std::string_view text = text_in(value).substr(begin, end - begin);
    const ParsedSyntax parsed = parse_expression(text);
    return parsed.ok() ? detail::evaluate(parsed.tree(), text, scope_, scope_.budget()).value
                       : EvaluatedValue();
  }

  /// Returns whether `value` is unknown and no value of its type converts to `wanted`.
  bool never_converts(const EvaluatedValue& value, const EvaluatedType& wanted) {
    if (value.is_known() || value.type().is_dynamic()) return false;
    const TypeRules rules(scope_.budget());
    return !rules.converts(value.type(), wanted) && !rules.is_guess();
  }

 private:
  /// Longer chains of local values are assumed to be unknown.
  static constexpr std::size_t max_depth = 100;

  bool is_known(const ReferenceSteps& steps, std::size_t depth) {
    if (steps.starts_with(AddressKind::variable)) return true;
    if (!steps.starts_with(AddressKind::local) || depth == max_depth) return false;
    // The initial `false` ends the recursion in a cycle.
    const auto [entry, is_new] = known_locals_.try_emplace(std::string(steps[1]), false);
    bool& is_known_local = entry->second;
    if (is_new) {
      with_syntax_of(scope_.local_source(steps[1]), false, [&](const SyntaxTree& tree) {
        is_known_local = is_known(tree.root(), depth + 1);
      });
    }
    return is_known_local;
  }

  /// Returns whether a string that contains `text` may convert to `type`.
  static bool may_contain(const EvaluatedType& type, std::string_view text) {
    if (type.is(EvaluatedKind::number))
      return text.find_first_not_of("0123456789+-.eEpPInfi") == std::string_view::npos;
    if (!type.is(EvaluatedKind::boolean)) return true;
    constexpr std::string_view spellings[] = {"true", "false", "1", "0"};
    return std::ranges::any_of(spellings,
                               [&](std::string_view spelling) { return spelling.contains(text); });
  }

  ModuleScope& scope_;
  std::unordered_map<std::string, bool> known_locals_{};
  /// By type and name.
  std::unordered_map<std::string, bool> wrong_locals_{};
};

}  // namespace tfpp::detail
