// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/impl/compare/canonical_form.hpp>
#include <tfpp/impl/compare/secrets/filtered_values.hpp>
#include <tfpp/impl/features/testing/possible_values.hpp>

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The expressions in a value and in the local values that it uses, and a search among them.
class ExpressionSearch {
 public:
  struct Source {
    ValueRef expression;
    /// Whether further steps select a part of its result, as in `local.subnets[var.k].id`.
    bool has_steps = false;
    /// Whether the values of the whole expression have been added already.
    bool is_followed = false;
  };

  /// @param module has the local values; it may be null
  /// @param whole a value or a block
  ExpressionSearch(const Document* module, NodeRef whole) : values_(module, nullptr) {
    add(whole, false);
    // The list grows while it is read.
    for (std::size_t done = 0; done < sources_.size(); ++done) follow_locals_of(done);
  }

  [[nodiscard]] const std::vector<Source>& sources() const noexcept { return sources_; }

  /// Returns whether `sought` may be one of the expressions or a part of one. The start of a
  /// reference counts, so `var.db` is in `trimspace(var.db.password)`. A local value that cannot be
  /// read may be anything.
  /// @param reads_locals whether `lower(local.e)` may be `lower(var.e)` if `local.e` uses `var.e`
  [[nodiscard]] bool may_have(ValueRef sought, bool reads_locals) const {
    const ParsedSyntax parsed = parse_stored(ValueReader(sought, {}));
    if (!parsed.ok()) return false;
    const SyntaxNode root = parsed.tree().root();
    if (has_gap_ || has(root)) return true;
    const auto is_alike = [&](const SyntaxNode& node, bool /*has_steps*/) {
      return is_same_operation(node, root) && has_local(node);
    };
    const auto is_missing = [&](const SyntaxNode& node) {
      return node.kind() == SyntaxKind::reference && !has(node);
    };
    return reads_locals && !is_traversal(root) && any_node(is_alike) && !any_part(root, is_missing);
  }

 private:
  static bool has_local(const SyntaxNode& whole) {
    return any_part(whole, [](const SyntaxNode& node) { return is_local(node); });
  }
  static bool is_local(const SyntaxNode& node) {
    return node.kind() == SyntaxKind::reference && node.text() == "local";
  }
  static bool is_traversal(const SyntaxNode& node) {
    return node.kind() == SyntaxKind::reference || node.kind() == SyntaxKind::postfix;
  }
  static bool is_same_operation(const SyntaxNode& a, const SyntaxNode& b) {
    return a.kind() == b.kind() && a.text() == b.text() && a.op() == b.op();
  }

  static bool any_part(const SyntaxNode& whole, FunctionRef<bool(const SyntaxNode&)> condition) {
    bool is_found = false;
    visit(whole, [&](const SyntaxNode& node) {
      is_found = condition(node);
      return is_found ? Visit::stop : Visit::inside;
    });
    return is_found;
  }

  bool any_node(FunctionRef<bool(const SyntaxNode&, bool)> condition) const {
    return std::ranges::any_of(sources_, [&](const Source& source) {
      const ParsedSyntax parsed = parse_stored(ValueReader(source.expression, {}));
      const auto holds = [&](const SyntaxNode& node) { return condition(node, source.has_steps); };
      return parsed.ok() && any_part(parsed.tree().root(), holds);
    });
  }

  void add(NodeRef whole, bool has_steps) {
    FilteredValues::for_each_value(whole, [&](ValueRef part) {
      if (PossibleValues::is_expression(part)) sources_.push_back({part, has_steps});
      for (const auto [key, member] : part.members())
        if (PossibleValues::is_expression(key)) sources_.push_back({key});
    });
  }

  void follow_locals_of(std::size_t at) {
    const ParsedSyntax parsed = parse_stored(ValueReader(sources_[at].expression, {}));
    if (!parsed.ok()) return;
    const SyntaxNode root = parsed.tree().root();
    if (any_part(root, [](const SyntaxNode& node) { return node.kind() == SyntaxKind::postfix; }))
      sources_[at].has_steps = true;
    const Source source = sources_[at];
    visit(root, [&](const SyntaxNode& node) {
      if (is_local(node) && (!source.is_followed || node.index() != root.index()))
        follow(node, parsed.tree(), source.has_steps);
    });
  }

  void follow(const SyntaxNode& reference, const SyntaxTree& tree, bool has_steps) {
    if (has_gap_ || !seen_.emplace(form_of(reference), has_steps).second) return;
    for (const PossibleValue& value : values_.of(reference, tree)) {
      has_gap_ = has_gap_ || !value.node;
      const bool is_part = has_steps || value.is_part;
      if (value.node && added_.emplace(value.node, is_part).second) add(value.node, is_part);
      for (const ValueRef spelling : value.spellings)
        if (added_.emplace(spelling, has_steps).second)
          sources_.push_back({spelling, has_steps, true});
    }
  }

  static std::string form_of(const SyntaxNode& node) {
    std::string form;
    CanonicalForm<>::append(form, node);
    return form;
  }

  /// `.name` and `["name"]` select the same.
  static std::string key_of(const SyntaxNode& step) {
    if (step.kind() == SyntaxKind::attribute) return joined({".", step.text()});
    if (step.kind() == SyntaxKind::index && (*step.begin()).kind() == SyntaxKind::text)
      return joined({".", (*step.begin()).text()});
    return form_of(step);
  }

  [[nodiscard]] bool has(const SyntaxNode& sought) const {
    return any_node([&](const SyntaxNode& node, bool has_steps) {
      if (!is_same_operation(node, sought)) return false;
      if (!is_traversal(node)) return form_of(node) == form_of(sought);
      SyntaxNode::Iterator step = node.begin();
      for (const SyntaxNode wanted : sought) {
        if (step == node.end()) return has_steps;
        if (key_of(*step) != key_of(wanted) && !has_local(*step)) return false;
        ++step;
      }
      return true;
    });
  }

  PossibleValues values_;
  std::vector<Source> sources_{};
  std::set<std::pair<std::string, bool>> seen_{};
  std::set<std::pair<ValueRef, bool>> added_{};
  bool has_gap_ = false;
};

}  // namespace tfpp::detail
