// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/impl/compare/canonical_form.hpp>
#include <tfpp/impl/compare/secrets/filtered_values.hpp>
#include <tfpp/impl/features/testing/possible_values.hpp>

#include <set>
#include <string>
#include <vector>

namespace tfpp::detail {

/// Searches a value for an expression, also in the local values that it uses. The start of a
/// reference counts, so `var.db` is in `trimspace(var.db.password)`.
class ExpressionSearch {
 public:
  /// @param module has the local values; it may be null
  ExpressionSearch(const Document* module, ValueRef sought)
      : values_(module, nullptr), sought_(parse_stored(ValueReader(sought, {}))) {}

  /// Also returns true if a local value cannot be read.
  /// @param whole a value or a block
  bool may_be_in(NodeRef whole) {
    if (!sought_.ok()) return false;
    add(whole);
    while (!open_.empty()) {
      const Source next = open_.back();
      open_.pop_back();
      if (may_be_in(next)) return true;
    }
    return false;
  }

 private:
  struct Source {
    ValueRef expression;
    /// Whether the values of the whole expression have been added already.
    bool is_followed = false;
  };

  void add(NodeRef whole) {
    FilteredValues::for_each_value(whole, [this](ValueRef part) {
      if (PossibleValues::is_expression(part)) open_.push_back({part});
      for (const auto [key, member] : part.members())
        if (PossibleValues::is_expression(key)) open_.push_back({key});
    });
  }

  bool may_be_in(const Source& source) {
    const ParsedSyntax parsed = parse_stored(ValueReader(source.expression, {}));
    if (!parsed.ok()) return false;
    const SyntaxNode root = parsed.tree().root();
    bool is_found = false;
    visit(root, [&](const SyntaxNode& node) {
      const bool is_local = node.kind() == SyntaxKind::reference && node.text() == "local" &&
                            (!source.is_followed || node.index() != root.index());
      is_found = starts_with_sought(node) || (is_local && !follow(node, parsed.tree()));
      return is_found ? Visit::stop : Visit::inside;
    });
    return is_found;
  }

  /// Returns false if the local value cannot be read.
  bool follow(const SyntaxNode& reference, const SyntaxTree& tree) {
    if (!seen_.insert(form_of(reference)).second) return true;
    for (const PossibleValue& value : values_.of(reference, tree)) {
      if (!value.node) return false;
      if (searched_.insert(value.node).second) add(value.node);
      for (const ValueRef spelling : value.spellings)
        if (searched_.insert(spelling).second) open_.push_back({spelling, true});
    }
    return true;
  }

  static std::string form_of(const SyntaxNode& node) {
    std::string form;
    CanonicalForm<>::append(form, node);
    return form;
  }

  [[nodiscard]] bool starts_with_sought(const SyntaxNode& node) const {
    const SyntaxNode sought = sought_.tree().root();
    if (node.kind() != sought.kind() || node.text() != sought.text() || node.op() != sought.op())
      return false;
    if (node.kind() != SyntaxKind::reference && node.kind() != SyntaxKind::postfix)
      return form_of(node) == form_of(sought);
    SyntaxNode::Iterator step = node.begin();
    for (const SyntaxNode wanted : sought) {
      if (step == node.end() || form_of(*step) != form_of(wanted)) return false;
      ++step;
    }
    return true;
  }

  PossibleValues values_;
  ParsedSyntax sought_;
  std::vector<Source> open_{};
  std::set<std::string> seen_{};
  std::set<ValueRef> searched_{};
};

}  // namespace tfpp::detail
