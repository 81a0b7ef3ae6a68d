// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/compare.hpp>
#include <tfpp/impl/features/rewrite/element_rewriter.hpp>
#include <tfpp/impl/features/rewrite/heredoc_rewriter.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Changes only the differing parts of an expression that has several lines: one action of a policy
/// in `jsonencode`, or one line of a heredoc.
///
/// It walks both syntax trees, and ignores parentheses and precedence. Its edits therefore count
/// only if their result has the wanted tree, with each comment beside the wanted neighbors.
class ExpressionRewriter {
 public:
  /// @param span the expression in the text of `editor`
  /// @param width the limit for a line, or 0
  ExpressionRewriter(HclEditor& editor, TextSpan span, std::string_view wanted, std::size_t width)
      : editor_(editor),
        start_(span.begin),
        old_(span.in(editor.text())),
        now_(wanted),
        speller_(editor, start_, width, old_, now_) {}

  /// Returns whether each comment is where the wanted expression has it.
  [[nodiscard]] bool has_same_comments() const {
    return old_.ok() && now_.ok() && old_.placed_comments() == now_.placed_comments();
  }

  /// Turns the expression into the wanted one. Returns false, and edits nothing, if that fails.
  bool rewrite() {
    if (!old_.ok() || !now_.ok()) return false;
    if (!edit(old_.tree().root(), now_.tree().root(), 0) || !gives_wanted()) return false;
    for (const ExpressionEdit& each : edits_) commit(each);
    return true;
  }

 private:
  using Kind = ExpressionEdit::Kind;
  static constexpr std::size_t npos = std::string_view::npos;
  /// A chain of operators can be of any depth.
  static constexpr int deepest = 200;

  [[nodiscard]] bool gives_wanted() const {
    const ExpressionText result(with_edits(old_.source(), {0, old_.source().size()}, edits_));
    return result.ok() && same(result.tree(), now_.tree()) &&
           result.placed_comments() == now_.placed_comments();
  }

  void commit(const ExpressionEdit& change) {
    const TextSpan span{start_ + change.span.begin, start_ + change.span.end};
    if (change.kind != Kind::lines) {
      editor_.replace_verbatim(span, change.text, change.kind == Kind::realigning);
    } else if (change.text.empty()) {
      editor_.remove_lines({span.begin, span.end - 1});
    } else {
      editor_.insert_verbatim(span.begin, change.text);
    }
  }

  static bool is_string(const SyntaxNode& node) {
    return node.kind() == SyntaxKind::text || node.kind() == SyntaxKind::template_text;
  }
  static bool has_elements(const SyntaxNode& node) {
    return node.kind() == SyntaxKind::tuple || node.kind() == SyntaxKind::object ||
           node.kind() == SyntaxKind::call;
  }
  /// Returns whether any expression can stand for a child of `node`, other than a name.
  static bool has_operands(const SyntaxNode& node) {
    return node.op() != SyntaxOperator::none || node.kind() == SyntaxKind::conditional ||
           node.kind() == SyntaxKind::for_tuple || node.kind() == SyntaxKind::for_object;
  }

  /// Edits inside a node. Returns false, without edits, if it has to be replaced.
  bool edit(const SyntaxNode& old, const SyntaxNode& now, int depth) {
    const std::size_t count = edits_.size();
    if (depth < deepest && edit_node(old, now, depth + 1) && !has_outgrown(old, count)) return true;
    edits_.resize(count);
    if (!is_string(old) || !is_string(now) || !old_.source_of(old).starts_with("<<")) return false;
    const std::string printed = old_.printed_template(old);
    return HeredocRewriter(old_.source(), old.begin_offset(), printed)
        .edit(now_.printed_template(now), edits_);
  }

  /// Returns whether a list or object on one line has become too wide through the edits from
  /// `first`.
  [[nodiscard]] bool has_outgrown(const SyntaxNode& old, std::size_t first) const {
    if (first == edits_.size() || !has_elements(old) || old.kind() == SyntaxKind::call ||
        has_line_break(old_.source_of(old)))
      return false;
    const TextSpan span = ExpressionText::span_of(old);
    return speller_.outgrows(span, with_edits(old_.source(), span, edits_, first));
  }

  void edit_or_replace(const SyntaxNode& old, const SyntaxNode& now, int depth) {
    if (edit(old, now, depth)) return;
    TextSpan span = ExpressionText::span_of(old);
    // The node of `"${a}"` is only `a`.
    if (Access::has(old, enclosed) && old_.source().substr(0, span.begin).ends_with("\"${") &&
        old_.source().substr(span.end).starts_with("}\"") && now.kind() != SyntaxKind::reference)
      span = {span.begin - 3, span.end + 2};
    std::string text = speller_.replacement(span, now);
    const bool is_tall = has_line_break(text) || has_line_break(span.in(old_.source()));
    edits_.push_back({span, std::move(text), is_tall ? Kind::realigning : Kind::in_place});
  }

  bool edit_node(const SyntaxNode& old, const SyntaxNode& now, int depth) {
    if (old.kind() != now.kind() || old.flags() != now.flags()) return false;
    if (old.kind() == SyntaxKind::number)
      return SignificantDigits(old.text()) == SignificantDigits(now.text());
    if (old.text() != now.text()) return false;
    if (has_elements(old)) return edit_elements(old, now, depth);
    if (!have_same_shape(old, now)) return false;
    for (auto a = old.begin(), b = now.begin(); a != old.end(); ++a, ++b)
      if (!edit_child(old, *a, *b, depth)) return false;
    return true;
  }

  bool edit_elements(const SyntaxNode& old, const SyntaxNode& now, int depth) {
    // A comment needs a line.
    if (!has_line_break(old_.source_of(old)) && has_line_break(now_.source_of(now)) &&
        has_comment(now_.source_of(now)))
      return false;
    const auto edit_value = [&](const SyntaxNode& a, const SyntaxNode& b) {
      edit_or_replace(a, b, depth);
    };
    return ElementRewriter(context_, old, now, edit_value).edit();
  }

  bool edit_child(const SyntaxNode& parent, const SyntaxNode& old, const SyntaxNode& now,
                  int depth) {
    const auto are_both = [&](SyntaxKind kind) { return old.kind() == kind && now.kind() == kind; };
    const bool is_name = old.kind() == SyntaxKind::name || now.kind() == SyntaxKind::name;
    if ((has_operands(parent) && !is_name) || are_both(SyntaxKind::reference)) {
      edit_or_replace(old, now, depth);
      return true;
    }
    if (are_both(SyntaxKind::text)) return edit_words(old, now.text());
    return edit(old, now, depth);
  }

  /// Edits the literal part of a template, if it changes within one line and needs no escapes.
  bool edit_words(const SyntaxNode& node, std::string_view now) {
    std::string_view old = node.text();
    if (old == now) return true;
    // Leave out what both start and end with.
    const auto same = static_cast<std::size_t>(std::ranges::mismatch(old, now).in1 - old.begin());
    while ((std::min)(old.size(), now.size()) > same && old.back() == now.back()) {
      old.remove_suffix(1);
      now.remove_suffix(1);
    }
    if (joined({old.substr(same), now.substr(same)}).find_first_of("\"\\{$%\r\n") != npos)
      return false;
    // The source has escapes and indentation, so search it for the start of the line.
    const std::size_t line = old.substr(0, same).rfind('\n') + 1;
    const std::string_view source = old_.source_of(node);
    const std::size_t at = source.find(old.substr(line));
    if (at == npos || at != source.rfind(old.substr(line))) return false;
    const std::size_t begin = node.begin_offset() + at + (same - line);
    edits_.push_back({{begin, begin + old.size() - same}, std::string(now.substr(same))});
    return true;
  }

  HclEditor& editor_;
  std::size_t start_;
  ExpressionText old_;
  ExpressionText now_;
  ExpressionSpeller speller_;
  ExpressionEdits edits_{};
  ElementRewriter::Context context_{old_, now_, speller_, editor_, edits_};
};

}  // namespace tfpp::detail
