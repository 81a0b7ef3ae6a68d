// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/syntax/tree.hpp>
#include <tfpp/impl/base/plain_array.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp::detail {

/// Numbers the variables of `for` expressions and directives, whose names have no meaning.
class LoopVariables {
 public:
  /// Takes the nodes of a tree, parents first. Returns a number above 0 for a node that declares or
  /// uses a variable.
  std::uint32_t pass(const SyntaxNode& node) {
    while (!open_.empty() && open_.back().end <= node.begin_offset())
      open_.truncate(open_.size() - 1);
    const SyntaxKind kind = node.kind();
    if (kind == SyntaxKind::for_tuple || kind == SyntaxKind::for_object ||
        kind == SyntaxKind::template_for) {
      SyntaxNode::Iterator collection = node.begin();
      while ((*collection).kind() == SyntaxKind::name) ++collection;
      for (SyntaxNode::Iterator name = node.begin(); name != collection; ++name)
        open_.push_back({(*name).text(), (*collection).end_offset(), node.end_offset()});
    }
    if (kind == SyntaxKind::name) return 1;
    for (std::size_t i = open_.size(); kind == SyntaxKind::reference && i != 0; --i) {
      const Variable& variable = open_[i - 1];
      if (variable.name == node.text() && variable.begin <= node.begin_offset())
        return static_cast<std::uint32_t>(i);
    }
    return 0;
  }

 private:
  /// A variable, and the offsets between which it is in scope.
  struct Variable {
    std::string_view name;
    std::size_t begin;
    std::size_t end;
  };

  PlainArray<Variable> open_{};
};

}  // namespace tfpp::detail
