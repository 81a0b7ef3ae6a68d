// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/syntax_place.hpp>
#include <tfpp/impl/features/rewrite/expression_text.hpp>
#include <tfpp/impl/features/rewrite/hcl_editor.hpp>
#include <tfpp/impl/language/hcl/line_breaker.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace tfpp::detail {

/// Spells the parts and comments of a wanted expression for a place in the old one. Offsets are
/// those of the old expression's source.
class ExpressionSpeller {
 public:
  using Element = ExpressionText::Element;

  /// @param start the offset of `old` in the text of `editor`
  /// @param width the limit for a line, or 0
  ExpressionSpeller(HclEditor& editor, std::size_t start, std::size_t width,
                    const ExpressionText& old, ExpressionText& now)
      : editor_(editor),
        start_(start),
        width_(width),
        old_(old),
        now_(now),
        is_laid_out_(has_line_break(without_outer_space(now.source()))) {
    for (const TextSpan comment : old.comments())
      old_comments_.emplace(old.text_of({comment}), comment.in(old.source()));
  }

  [[nodiscard]] std::string_view margin_at(std::size_t at) const {
    return editor_.indentation(start_ + at);
  }

  /// Returns whether the line of `span` fits the width, but would not with `text` in its place.
  [[nodiscard]] bool outgrows(TextSpan span, std::string_view text) const {
    return editor_.outgrows({start_ + span.begin, start_ + span.end}, text, width_);
  }

  /// Returns the text that replaces `span` with `node`.
  [[nodiscard]] std::string replacement(TextSpan span, const SyntaxNode& node) {
    const bool was_tall = has_line_break(span.in(old_.source()));
    std::string text = on_one_line(node);
    const std::string_view margin = margin_at(span.begin);
    if (was_tall || has_own_layout(node) || outgrows(span, text)) {
      const std::size_t at = start_ + span.begin;
      text = laid_out(node, {width_, margin.size(), at - editor_.line_begin(at), 1});
    }
    return has_line_break(text) ? editor_.styled(text, margin).substr(margin.size()) : text;
  }

  /// Returns a new element for a line that it shares.
  [[nodiscard]] std::string within_line(const Element& element, std::size_t at) {
    if (!has_own_layout(element.value)) return key_of(element) + on_one_line(element.value);
    return key_of(element) + replacement({at, at}, element.value);
  }

  /// Returns a new element for lines of its own, without indentation.
  [[nodiscard]] std::string on_own_lines(const Element& element, std::size_t margin) {
    const std::string key = key_of(element);
    return key + laid_out(element.value, {width_, margin, margin + key.size(), 1});
  }

  /// Returns comments that end a line, each with a space before it.
  /// @param replaced the old comments in that place
  [[nodiscard]] std::string trailing(const std::vector<TextSpan>& comments,
                                     const std::vector<TextSpan>& replaced) const {
    std::string out;
    for (const TextSpan comment : comments) out += ' ' + spelled(comment, replaced);
    return out;
  }

  /// Returns comments on lines of their own, without indentation.
  [[nodiscard]] std::string above(const std::vector<TextSpan>& comments,
                                  const std::vector<TextSpan>& replaced) const {
    std::string out;
    for (std::size_t i = 0; i < comments.size(); ++i) {
      const std::size_t previous_end = comments[i == 0 ? 0 : i - 1].end;
      if (i != 0 && line_breaks_in(TextSpan{previous_end, comments[i].begin}.in(now_.source())) > 1)
        out += '\n';
      out += spelled(comments[i], replaced) + '\n';
    }
    return out;
  }

 private:
  /// A comment that has moved keeps its spelling, and one that is reworded keeps its marker.
  [[nodiscard]] std::string spelled(TextSpan comment, const std::vector<TextSpan>& replaced) const {
    const auto known = old_comments_.find(now_.text_of({comment}));
    if (known != old_comments_.end()) return std::string(known->second);
    const std::string_view own = comment.in(now_.source());
    if (replaced.empty()) return std::string(own);
    return with_marker_of(replaced.front().in(old_.source()), own);
  }

  /// Keeps the parentheses that the wanted expression has only for its reader.
  [[nodiscard]] std::string on_one_line(const SyntaxNode& node) const {
    const SyntaxPlace place = SyntaxPlaces(now_.source()).inner(node);
    const std::string_view source = TextSpan{place.begin, place.end}.in(now_.source());
    std::string printed = now_.printed(node);
    if (has_layout(source) || !has_more_parentheses(source, printed)) return printed;
    return std::string(source);
  }

  [[nodiscard]] bool has_own_layout(const SyntaxNode& node) const {
    const std::string_view source = now_.source_of(node);
    return has_layout(source) && (has_line_break(source) || has_comment(source)) &&
           is_self_contained(source);
  }

  /// Gives each member of an object a line, and breaks what is wider than the limit.
  [[nodiscard]] std::string laid_out(const SyntaxNode& node, const LinePlace& place) {
    if (has_own_layout(node)) return std::string(now_.source_of(node));
    // An expression of several lines has already said which objects are on one.
    if (node.kind() == SyntaxKind::object && !node.empty() && !is_laid_out_) {
      std::string out = "{\n";
      for (const Element& member : now_.elements_of(node).all)
        out += on_own_lines(member, place.indentation + 2) + '\n';
      return out + '}';
    }
    std::string flat = on_one_line(node);
    if (width_ == 0 || place.before + flat.size() + place.after <= width_) return flat;
    return LineBreaker(flat, place).take();
  }

  /// Returns `key = ` for a member, and nothing for any other element.
  [[nodiscard]] std::string key_of(const Element& element) const {
    if (element.first.index() == element.value.index()) return {};
    const SyntaxKind kind = element.first.kind();
    const std::string_view name = element.first.text();
    if (kind == SyntaxKind::text && text::is_identifier(name) && name != "for")
      return joined({name, " = "});
    if (kind == SyntaxKind::text || kind == SyntaxKind::template_text)
      return now_.printed(element.first) + " = ";
    return joined({"(", now_.printed(element.first), ") = "});
  }

  HclEditor& editor_;
  std::size_t start_;
  std::size_t width_;
  const ExpressionText& old_;
  ExpressionText& now_;
  bool is_laid_out_;
  /// The spelling of each old comment, by its text.
  std::unordered_map<std::string, std::string_view> old_comments_{};
};

}  // namespace tfpp::detail
