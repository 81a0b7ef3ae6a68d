// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/impl/tools/plans/mock_values.hpp>

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// An expression, parsed once for all instances.
class PlanExpression {
 public:
  PlanExpression(std::string_view source, TextRole role)
      : source_(source),
        parsed_(role == TextRole::native ? parse_expression(source) : parse_template(source)) {
    if (!parsed_.ok()) return;
    const SyntaxNode root = parsed_.tree().root();
    visit(root, [&](const SyntaxNode& node) {
      has_loop_ = has_loop_ || node.kind() == SyntaxKind::name;
      if (node.kind() == SyntaxKind::attribute || node.kind() == SyntaxKind::text)
        names_.emplace_back(node.text());
      if (node.kind() == SyntaxKind::call) note_lookup(node);
    });
  }

  [[nodiscard]] std::string_view source() const noexcept { return source_; }
  [[nodiscard]] const ParsedSyntax& parsed() const noexcept { return parsed_; }
  /// Returns whether it has variables of its own, which a scope does not see.
  [[nodiscard]] bool has_loop() const noexcept { return has_loop_; }

  /// Returns whether one of `names` is an attribute or a string in it.
  [[nodiscard]] bool mentions(const std::set<std::string_view>& names) const {
    return std::ranges::any_of(names_, [&](const std::string& one) { return names.contains(one); });
  }

  /// Returns whether it looks for a name that `value` has nowhere, and would take a default
  /// instead.
  [[nodiscard]] bool may_miss_in(const EvaluatedValue& value) const {
    return std::ranges::any_of(sought_,
                               [&](const std::string& name) { return !has_member(value, name); });
  }

 private:
  static bool has_member(const EvaluatedValue& value, const std::string& name) {
    return evaluated_member(value, name) != nullptr ||
           (value.size() != 0 && has_member(value.elements().front(), name));
  }

  void note_lookup(const SyntaxNode& call) {
    if (call.empty() || !grammar::has_word("lookup try can", call.text())) return;
    std::string_view name;
    if (call.text() != "lookup") {
      for (const SyntaxNode step : *call.begin()) name = step.text();
    } else if (++call.begin() != call.end()) {
      name = (*++call.begin()).text();
    }
    sought_.emplace_back(name);
  }

  std::string_view source_;
  ParsedSyntax parsed_;
  std::vector<std::string> names_{};
  std::vector<std::string> sought_{};
  bool has_loop_ = false;
};

}  // namespace tfpp::detail
