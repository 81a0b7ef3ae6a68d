// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/syntax/tree.hpp>
#include <tfpp/impl/base/lean_vector.hpp>

#include <cstddef>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Walks a tree in source order, tracking the `for` variables in scope. Calls
/// `found(reference, variables)` for each reference that does not name such a variable.
template <class Found>
class ReferenceWalk {
 public:
  ReferenceWalk(const SyntaxTree& tree, std::span<const std::string_view> local_names,
                const Found& found)
      : tree_(tree), scope_(local_names.begin(), local_names.end()), found_(found) {}

  void walk() { descend(tree_.root(), 0); }

 private:
  /// Recursion needs no allocation, so it handles the shallow parts that bind no names.
  void descend(const SyntaxNode& node, int depth) {
    constexpr int deepest = 16;
    if (depth == deepest || binds_names(node)) return walk_from(node);
    if (node.kind() == SyntaxKind::reference) visit_reference(node);
    for (const SyntaxNode child : node)
      if (child.kind() != SyntaxKind::attribute && child.kind() != SyntaxKind::text)
        descend(child, depth + 1);
  }

  static bool binds_names(const SyntaxNode& node) noexcept {
    return node.kind() == SyntaxKind::for_tuple || node.kind() == SyntaxKind::for_object ||
           node.kind() == SyntaxKind::template_for;
  }

  void walk_from(const SyntaxNode& start) {
    tasks_.push_back({start.index()});
    while (!tasks_.empty()) {
      const Task task = tasks_.back();
      tasks_.pop_back();
      scope_.resize(scope_.size() - task.leaves);
      if (task.enters != no_node) scope_.push_back(SyntaxNode(tree_, task.enters).text());
      if (task.node != no_node) visit_node(SyntaxNode(tree_, task.node));
    }
  }

  /// An entry on the work stack: visit a node, bring a variable into scope, or drop variables.
  struct Task {
    SyntaxIndex node = no_node;
    SyntaxIndex enters = no_node;
    std::size_t leaves = 0;
  };

  void visit_node(const SyntaxNode& node) {
    if (node.kind() == SyntaxKind::reference) visit_reference(node);
    const std::size_t first = tasks_.size();
    SyntaxNode::Iterator child = node.begin();
    if (binds_names(node)) {
      const SyntaxNode::Iterator names = child;
      while ((*child).kind() == SyntaxKind::name) ++child;
      tasks_.push_back({(*child).index()});  // the variables are not in scope in the collection
      std::size_t count = 0;
      for (SyntaxNode::Iterator name = names; !(name == child); ++name, ++count)
        tasks_.push_back({no_node, (*name).index()});
      for (++child; child != node.end(); ++child) tasks_.push_back({(*child).index()});
      tasks_.push_back({no_node, no_node, count});
    } else {
      for (; child != node.end(); ++child) tasks_.push_back({(*child).index()});
    }
    for (std::size_t low = first, high = tasks_.size(); low + 1 < high; ++low)
      std::swap(tasks_[low], tasks_[--high]);
  }

  void visit_reference(const SyntaxNode& node) {
    for (const std::string_view name : scope_)
      if (name == node.text()) return;
    found_(node, scope_);
  }

  const SyntaxTree& tree_;
  std::vector<std::string_view> scope_;
  const Found& found_;
  LeanVector<Task> tasks_{};
};

template <class Found>
void for_each_reference(const SyntaxTree& tree, std::span<const std::string_view> local_names,
                        const Found& found) {
  ReferenceWalk<Found>(tree, local_names, found).walk();
}

}  // namespace tfpp::detail
