// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/expr/native.hpp>
#include <tfpp/impl/check/module/views.hpp>
#include <tfpp/impl/project/plan/causes.hpp>

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// An expression, parsed once for all instances.
class PlanExpression {
 public:
  PlanExpression(std::string_view source, TextRole role)
      : source_(source),
        parsed_(role == TextRole::native ? parse_expression(source) : parse_template(source)) {
    if (!parsed_.ok()) return;
    const SyntaxNode root = parsed_.tree().root();
    makes_set_ = root.kind() == SyntaxKind::call && root.text() == "toset";
    compares_text_ = is_choice_by_text(root);
    visit(root, [&](const SyntaxNode& node) {
      has_loop_ = has_loop_ || node.kind() == SyntaxKind::name;
      if (node.kind() == SyntaxKind::attribute || node.kind() == SyntaxKind::text)
        names_.emplace_back(node.text());
      has_template_ = has_template_ || node.kind() == SyntaxKind::template_text;
      only_moves_ =
          only_moves_ && (moves_values(node) || (makes_set_ && node.index() == root.index()));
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

  /// Returns the flags of `Causes` that it adds to an unknown result. Terraform keeps more facts
  /// about unknown values than tfpp, so only a few forms are certain to be as unknown there.
  [[nodiscard]] unsigned flags_for(const Traced& result) const {
    if (compares_text_) return result.causes.has(Causes::in_text) ? Causes::other : 0U;
    const bool is_set_of_strings =
        result.value.type() == EvaluatedType::set(EvaluatedType::string());
    if (!only_moves_ || (makes_set_ && !is_set_of_strings)) return Causes::other;
    return has_template_ ? Causes::in_text : 0U;
  }

 private:
  static bool moves_values(const SyntaxNode& node) {
    using enum SyntaxKind;
    for (const SyntaxKind kind :
         {text, number, reference, attribute, index, splat, tuple, object, template_text})
      if (node.kind() == kind) return true;
    return node.kind() == call && node.text() == "concat";
  }

  /// Recognizes `REFERENCE != "text" ? 1 : 0`.
  static bool is_choice_by_text(const SyntaxNode& node) {
    if (node.kind() != SyntaxKind::conditional) return false;
    SyntaxNode::Iterator part = node.begin();
    const SyntaxNode test = *part;
    const SyntaxNode yes = *++part;
    const SyntaxNode no = *++part;
    if (test.op() != SyntaxOperator::equal && test.op() != SyntaxOperator::not_equal) return false;
    return (*test.begin()).kind() == SyntaxKind::reference &&
           (*++test.begin()).kind() == SyntaxKind::text && yes.kind() == SyntaxKind::number &&
           no.kind() == SyntaxKind::number && yes.text() != no.text();
  }

  std::string_view source_;
  ParsedSyntax parsed_;
  std::vector<std::string> names_{};
  bool has_loop_ = false;
  bool has_template_ = false;
  bool only_moves_ = true;
  bool makes_set_ = false;
  bool compares_text_ = false;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
