// SPDX-License-Identifier: BSL-1.0
#pragma once

// Finds the expressions and references in an argument's value.

#include <tfpp/impl/document/expr/reference_walk.hpp>
#include <tfpp/impl/features/check/module/views.hpp>
#include <tfpp/impl/language/grammar/function_table.hpp>
#include <tfpp/impl/language/grammar/type_keywords.hpp>

#include <optional>
#include <unordered_set>

namespace tfpp::detail {

/// Calls `found(const SyntaxTree&)` if a value is an expression or a template that parses. Linear.
/// @param is_key whether the value is an object key
template <class Found>
void with_syntax_of(const ValueReader& value, bool is_key, const Found& found) {
  with_syntax_as(value, text_role_of(value, is_key), found);
}

/// Calls `found(const SyntaxTree&, const ValueReader& text)` for every expression and template in a
/// value, including its object keys. Linear.
template <class Found>
void for_each_syntax_in(const ValueReader& value, const Found& found, bool is_key = false) {
  for (const ValueReader element : if_literal(value)) for_each_syntax_in(element, found);
  for (const ObjectMember& member : if_literal(value).members()) {
    for_each_syntax_in(member.key, found, true);
    for_each_syntax_in(member.value, found);
  }
  with_syntax_of(value, is_key, [&](const SyntaxTree& tree) { found(tree, value); });
}

/// Calls `found(const SyntaxNode& reference, const ValueReader& text)` for every reference in a
/// value, including references in object keys. Linear.
template <class Found>
void for_each_reference_in(const ValueReader& value, const Found& found) {
  for_each_syntax_in(value, [&](const SyntaxTree& tree, const ValueReader& text) {
    for_each_reference(tree, {},
                       [&](const SyntaxNode& reference, const auto&) { found(reference, text); });
  });
}

/// Recognizes the type keywords in the second argument of `convert`, which look like references.
class TypeArguments {
 public:
  explicit TypeArguments(const SyntaxTree& tree) noexcept : tree_(tree) {}

  /// @param reference a node of the tree
  bool contain(const SyntaxNode& reference) {
    if (!reference.empty() || !is_complete_type(type_keyword(reference.text()))) return false;
    if (!words_) collect();
    return words_->contains(reference.index());
  }

 private:
  void collect() {
    words_.emplace();
    visit(tree_.root(), [&](const SyntaxNode& node) {
      if (node.kind() != SyntaxKind::call || node.empty() ||
          !function_traits(without_core(node.text())).takes_type)
        return;
      SyntaxNode::Iterator type = node.begin();
      if (++type == node.end() || words_->contains((*type).index())) return;
      visit(*type, [&](const SyntaxNode& part) { words_->insert(part.index()); });
    });
  }

  const SyntaxTree& tree_;
  std::optional<std::unordered_set<SyntaxIndex>> words_{};
};

/// Returns whether a value contains a reference. Linear.
inline bool refers_to_anything(const ValueReader& value) {
  bool refers = false;
  for_each_reference_in(value, [&](const SyntaxNode&, const ValueReader&) { refers = true; });
  return refers;
}

}  // namespace tfpp::detail
