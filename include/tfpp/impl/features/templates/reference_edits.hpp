// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/grapheme_cluster.hpp>
#include <tfpp/impl/base/text/replaced_spans.hpp>
#include <tfpp/impl/features/templates/positions.hpp>
#include <tfpp/impl/language/syntax/native_text.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Replaces references in the text of one expression, so that its line breaks and comments stay.
class ReferenceEdits {
 public:
  ReferenceEdits(std::string_view text, TextRole role) : text_(text), role_(role) {}

  [[nodiscard]] bool empty() const noexcept { return edits_.empty(); }

  /// Calls must come in the order of the text.
  /// @param minimum the precedence below which `value` needs parentheses
  void replace(std::size_t begin, std::size_t end, const Value& value, Precedence minimum) {
    Edit edit{begin, end, native(to_expr(value), minimum)};
    const bool is_interpolated =
        text_.substr(0, begin).ends_with("${") && text_.substr(end).starts_with('}');
    if (node_of(value).is_text() && is_interpolated &&
        !joins_indentation(begin - 2, node_of(value).text()))
      edit.literal = node_of(value).text();
    edits_.push_back(std::move(edit));
  }

  [[nodiscard]] Value result() const {
    const std::string text = edited(nullptr);
    const ParsedSyntax parsed = parse_as(role_, text);
    if (!parsed.ok()) fail_syntax("filled expression", text, parsed.problems());
    const SyntaxNode root = parsed.tree().root();
    const bool is_template = role_ == TextRole::template_text;
    if (root.kind() == SyntaxKind::text && (is_template || !Access::has(root, enclosed)))
      return root.text();
    const std::string shortest = with_inlined_strings(parsed.tree()).value_or(text);
    if (is_template) return Expr(ExprView{shortest, Precedence::primary, true});
    return Expr(ExprView{shortest, operand_precedence(root, legacy_splat)});
  }

 private:
  using Escaper = void (*)(std::string&, std::string_view);
  struct Edit {
    std::size_t begin;
    std::size_t end;
    std::string native;
    /// The string, if the reference is all that stands between `${` and `}`.
    std::optional<std::string> literal{};
  };

  /// Terraform removes a combining accent together with the indentation of a heredoc.
  [[nodiscard]] bool joins_indentation(std::size_t at, std::string_view literal) const {
    if (role_ == TextRole::template_text || literal.empty()) return false;
    const std::string_view before = text_.substr(0, at);
    const std::size_t last = before.find_last_not_of(" \t");
    if (last == std::string_view::npos || before[last] != '\n' || last + 1 == at) return false;
    return text::cluster_size(joined({" ", literal}), 0) > 1;
  }

  static std::string native(const Expr& e, Precedence minimum) {
    const SyntaxTree tree = syntax(e);
    // A step must not continue a number or a splat.
    Precedence own = operand_precedence(tree.root(), closed_splat);
    if (tree.root().kind() == SyntaxKind::number) own = Precedence::unary;
    std::string out;
    append_native(out, e.view().text, own, e.view().is_template, minimum);
    return out;
  }

  /// `${"a"}` can become `a` only if it joins no marker, escape or end of a heredoc.
  [[nodiscard]] std::optional<std::string> with_inlined_strings(const SyntaxTree& tree) const {
    const std::string meaning = to_native(to_expr(tree, false));
    for (const Escaper escape :
         {Escaper{text::append_marker_escaped}, Escaper{text::append_quoted_text}}) {
      std::string inlined = edited(escape);
      const ParsedSyntax parsed = parse_as(role_, inlined);
      if (parsed.ok() && to_native(to_expr(parsed.tree(), false)) == meaning) return inlined;
    }
    return std::nullopt;
  }

  /// @param escape writes a string in place of its interpolation, unless it is null
  [[nodiscard]] std::string edited(Escaper escape) const {
    text::ReplacedSpans out(text_);
    for (const Edit& edit : edits_) {
      if (escape != nullptr && edit.literal) {
        std::string escaped;
        escape(escaped, *edit.literal);
        out.replace(edit.begin - 2, edit.end + 1, escaped);
        continue;
      }
      // A bare word must not join a keyword that follows the reference's bracket.
      const bool joins = text::identifier_length(text_.substr(edit.end)) != 0;
      out.replace(edit.begin, edit.end, joined({edit.native, joins ? " " : ""}));
    }
    return std::move(out).result().value_or(std::string(text_));
  }

  std::string_view text_;
  TextRole role_;
  std::vector<Edit> edits_{};
};

}  // namespace tfpp::detail
