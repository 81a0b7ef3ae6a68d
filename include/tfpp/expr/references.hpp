// SPDX-License-Identifier: BSL-1.0
#pragma once

// Finds and replaces the references in an expression.
// See https://developer.hashicorp.com/terraform/language/expressions/references

#include <tfpp/error.hpp>
#include <tfpp/expr/visit.hpp>
#include <tfpp/syntax/address.hpp>

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {

/// One occurrence of a reference in an expression.
struct Reference {
  Address address{};
  /// The byte range of the address in the expression's text. It excludes any traversal steps that
  /// follow the address.
  std::size_t begin = 0;
  std::size_t end = 0;
  /// The `for` variables and local names that are in scope at the reference.
  std::vector<std::string> variables{};
};

namespace detail {

/// Returns the address at the start of a reference node, with its byte range.
Reference read_address(const SyntaxNode& node);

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
  std::vector<Task> tasks_{};
};

template <class Found>
void for_each_reference(const SyntaxTree& tree, std::span<const std::string_view> local_names,
                        const Found& found) {
  ReferenceWalk<Found>(tree, local_names, found).walk();
}

std::vector<Reference> references_of(const SyntaxTree& tree,
                                     std::span<const std::string_view> local_names);

}  // namespace detail

/// Returns every reference in `e`, in source order. Skips `for` variables and `local_names`, which
/// typically lists the iterators of the enclosing `dynamic` blocks.
///
///     const auto found = references(expr("[for s in aws_subnet.a : s.id + var.x]"));
///     found[0].address.text()   // aws_subnet.a
///     found[1].address.text()   // var.x
///
/// Takes time proportional to the length of `e` times the nesting depth of its loops.
/// @throws Error if the expression cannot be parsed; see `syntax`.
[[nodiscard]] std::vector<Reference> references(const Expr& e,
                                                std::span<const std::string_view> local_names = {});

namespace detail {

/// Replaces the references for which `replacement(reference)` is not null.
template <class Replacement>
Expr replace_references(const Expr& e, Replacement&& replacement) {
  const ExprView view = e.view();
  std::string out;
  std::size_t done = 0;
  for (const Reference& reference : references(e)) {
    const std::string* text = replacement(reference);
    if (text == nullptr) continue;
    out.append(view.text, done, reference.begin - done).append(*text);
    done = reference.end;
  }
  if (done == 0) return e;
  out.append(view.text.substr(done));
  if (view.is_template) return template_expr(out);
  const Expr result = expr(out);
  // Only the precedence shows that a splat is closed.
  return view.precedence < result.view().precedence
             ? Expr(ExprView{result.view().text, view.precedence})
             : result;
}

}  // namespace detail

/// Returns a copy of `e` in which every reference to `from` refers to `to` instead. Indexes and
/// attributes after the address are preserved.
///
///     rename(expr("aws_vpc.a.id"), {AddressKind::resource, "aws_vpc", "a"},
///            {AddressKind::resource, "aws_vpc", "b"})
///     // aws_vpc.b.id
///
/// @throws Error if inserting `to` produces invalid syntax.
[[nodiscard]] Expr rename(const Expr& e, const Address& from, const Address& to);

/// Returns a copy of `e` in which every reference to `from` is replaced by `value`, parenthesized
/// where precedence requires it.
///
///     substitute(expr("var.a * 2"), {AddressKind::variable, "", "a"}, expr("1 + 2"))
///     // (1 + 2) * 2
///
/// @throws Error if a `for` variable in `e` would capture a name in `value`.
[[nodiscard]] Expr substitute(const Expr& e, const Address& from, const Expr& value);

}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/expr/references.ipp>
#endif
