// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/argument_comments.hpp>
#include <tfpp/impl/features/templates/render/expression_reducer.hpp>

#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Reduces a stored value, such as that of an argument, to a term.
class ValueReducer {
 public:
  /// @param comments those of `value`
  ValueReducer(RenderScope& scope, const ValueReader& value, ValueComments comments = {})
      : scope_(scope),
        root_(node_of(value)),
        place_(place_of(value)),
        comments_(std::move(comments)),
        budget_(scope.steps()) {}

  /// The result has the comments above and after the value.
  TermPart reduce() { return part_for(root_, false); }

 private:
  /// @param is_comment whether the value is that of a nested block's `"//"`
  TermPart part_for(ValueRef value, bool is_comment) {
    TermPart part;
    if (is_comment) {
      part.term.stored = value;
    } else if (value.is_compound()) {
      part.term = compound(value);
    } else {
      part.term = scalar(value, false);
    }
    add_comments(part.comments, value, CommentPlace::above);
    add_comments(part.comments, value, CommentPlace::after);
    return part;
  }

  void add_comments(std::vector<TermComment>& out, ValueRef item, CommentPlace place) const {
    comments_.for_each(root_, item, place, [&](std::string_view text, CommentOrigin origin) {
      out.push_back({place, std::string(text), origin});
    });
  }

  Term compound(ValueRef value) {
    if (value.depth() >= EvaluatedValue::max_depth)
      fail({"a value is nested too deeply; move parts of it to local values"});
    TermContent content;
    add_comments(content.comments, value, CommentPlace::opening);
    add_comments(content.comments, value, CommentPlace::closing);
    for (const ValueRef element : value.elements())
      content.parts.push_back(part_for(element, false));
    if (value.is_list()) return list_term(std::move(content));
    for (const auto [key, member] : value.members()) {
      const bool is_comment = key.text() == comment_property && may_have_json_comments(place_);
      content.parts.push_back(part_for(member, is_comment));
      content.parts.back().key = shared(scalar(key, true));
    }
    return object_term(std::move(content));
  }

  Term scalar(ValueRef value, bool is_key) {
    const TextRole role = role_in_template(value, place_.reading, is_key);
    if (role != TextRole::data) return expression(value, role);
    if (value.is_text()) {
      Term text = constant_term(EvaluatedValue::string(value.text()));
      text.is_heredoc = place_.block && value.text().ends_with('\n');
      if (!value.is_verbatim() && !is_key) text.stored = value;
      return text;
    }
    EvaluationHooks nothing;
    Term other = constant_term(evaluate_value({value, {}}, nothing).value);
    other.stored = value;
    return other;
  }

  Term expression(ValueRef value, TextRole role) {
    const auto source = std::make_shared<const ExpressionSource>(value, role);
    if (!source->parsed().ok())
      fail_syntax("expression", value.text(), source->parsed().problems());
    const SyntaxNode root = source->parsed().tree().root();
    ExpressionReducer reducer(scope_, source, budget_);
    const bool is_address = is_native(place_.reading) || role == TextRole::provider;
    Term term = is_address ? reducer.reduce_keys(root) : reducer.reduce(root);
    if (term.source == source && term.index == root.index()) term.stored = value;
    // The caller's expressions are evaluated before the template, so no `try` in it can catch them.
    if (!place_.block) term.cannot_fail = true;
    return term;
  }

  RenderScope& scope_;
  ValueRef root_;
  ValuePlace place_;
  ValueComments comments_;
  EvaluationBudget budget_;
};

/// Reduces an argument of `block`, with its comments.
inline TermPart reduce_argument(RenderScope& scope, BlockRef block, const CommentedItem& item) {
  const ArgumentRef argument = item.item.as_argument();
  return ValueReducer(scope, {argument.value(), place_of(block, argument)}, comments_of(item))
      .reduce();
}

}  // namespace tfpp::detail
