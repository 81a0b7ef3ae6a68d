// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/impl/features/templates/positions.hpp>

#include <string_view>
#include <unordered_map>

namespace tfpp::detail {

/// What surrounds a node of an expression.
struct ReferenceContext {
  SyntaxKind parent = SyntaxKind::null;
  TypeNeed need = TypeNeed::exact;
  /// Whether the node is the first argument of `templatestring`.
  bool is_pattern = false;
};

/// Finds the context of each node of a tree. `fill_variables` looks only at the node's parent.
class ReferenceContexts {
 public:
  ReferenceContexts(const SyntaxNode& root, TypeNeed need) {
    contexts_[root.index()].need = need;
    visit(root, [this](const SyntaxNode& parent) { note_children(parent); });
  }

  [[nodiscard]] const ReferenceContext& of(const SyntaxNode& node) const {
    return contexts_.at(node.index());
  }

 private:
  static bool calls(const SyntaxNode& node, std::string_view functions) {
    return node.kind() == SyntaxKind::call && grammar::has_word(functions, node.text());
  }

  static TypeNeed need_in(const SyntaxNode& parent) {
    if (parent.kind() == SyntaxKind::template_text) return TypeNeed::converted;
    if (calls(parent, "length join jsonencode")) return TypeNeed::data;
    for (const SyntaxNode child : parent) {
      if (parent.kind() == SyntaxKind::binary && child.kind() == SyntaxKind::null)
        return TypeNeed::data;
      if (child.kind() == SyntaxKind::object && calls(parent, "merge")) return TypeNeed::elements;
    }
    return TypeNeed::exact;
  }

  void note_children(const SyntaxNode& parent) {
    const TypeNeed need = need_in(parent);
    bool is_pattern = calls(parent, "templatestring core::templatestring");
    bool is_iterated = false;
    for (const SyntaxNode child : parent) {
      ReferenceContext context{parent.kind(), need, is_pattern};
      if (is_iterated) context.need = TypeNeed::elements;
      contexts_[child.index()] = context;
      is_iterated = child.kind() == SyntaxKind::name;
      is_pattern = false;
    }
  }

  std::unordered_map<SyntaxIndex, ReferenceContext> contexts_{};
};

}  // namespace tfpp::detail
