// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/expr/compare.hpp>
#include <tfpp/impl/base/alignment.hpp>
#include <tfpp/impl/base/text/line_diff.hpp>
#include <tfpp/impl/files/rewrite/changed_names.hpp>
#include <tfpp/impl/files/rewrite/hcl_editor.hpp>
#include <tfpp/impl/language/hcl/comments.hpp>
#include <tfpp/impl/language/syntax/printer.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Changes only the differing parts of an expression that has several lines: one action of a policy
/// in `jsonencode`, or one line of a heredoc. It walks both syntax trees, and ignores parentheses
/// and precedence, so it parses the result before it trusts its edits.
class ExpressionRewriter {
 public:
  /// @param span the expression in the text of `editor`
  ExpressionRewriter(HclEditor& editor, TextSpan span, std::string_view wanted)
      : editor_(editor),
        start_(span.begin),
        source_(joined({span.in(editor.text()), "\n"})),
        old_(parse_expression(source_)),
        now_(parse_expression(wanted)) {}

  /// Turns the expression into `wanted`. Returns false, and edits nothing, if that fails.
  bool rewrite() {
    if (!old_.ok() || !now_.ok() || !edit(old_.tree().root(), now_.tree().root(), 0)) return false;
    TextChanges trial;
    for (const Edit& each : edits_) trial.replace(each.span.begin, each.span.end, each.text);
    StringOutput out(source_.size());
    trial.write(source_, out);
    const ParsedSyntax result = parse_expression(out.view());
    if (!result.ok() || !same(result.tree(), now_.tree()) ||
        find_comments(out.view(), Lexer::Start::expression).size() !=
            find_comments(source_, Lexer::Start::expression).size())
      return false;
    for (const auto& [span, text, realigns] : edits_)
      editor_.replace_verbatim({start_ + span.begin, start_ + span.end}, text, realigns);
    return true;
  }

 private:
  static constexpr std::size_t npos = std::string_view::npos;
  /// A chain of operators can be of any depth.
  static constexpr int deepest = 200;

  struct Edit {
    TextSpan span{};
    std::string text{};
    bool realigns = false;
  };
  /// A member of an object, an element of a tuple, or an argument of a call.
  struct Element {
    /// The key, or else the value.
    SyntaxNode first;
    SyntaxNode value;
    /// The printed form of `first`.
    std::string name;
  };

  static std::string printed(const ParsedSyntax& whole, const SyntaxNode& node,
                             bool as_template = false) {
    text::ShortText out;
    SyntaxPrinter<text::ShortText> printer(out, whole.tree());
    as_template ? printer.print_template(node) : printer.print(node);
    return std::string(out.view());
  }
  static TextSpan span_of(const SyntaxNode& node) {
    return {node.begin_offset(), node.end_offset()};
  }
  static bool is_string(const SyntaxNode& node) {
    return node.kind() == SyntaxKind::text || node.kind() == SyntaxKind::template_text;
  }

  /// Edits inside a node. Returns false if it has to be replaced.
  bool edit(const SyntaxNode& old, const SyntaxNode& now, int depth) {
    const std::size_t count = edits_.size();
    if (depth < deepest && edit_children(old, now, depth + 1)) return true;
    edits_.resize(count);
    return is_string(old) && is_string(now) && span_of(old).in(source_).starts_with("<<") &&
           edit_heredoc(old, now);
  }

  void edit_or_replace(const SyntaxNode& old, const SyntaxNode& now, int depth) {
    if (!edit(old, now, depth))
      edits_.push_back(
          {span_of(old), printed(now_, now), has_line_break(span_of(old).in(source_))});
  }

  bool edit_children(const SyntaxNode& old, const SyntaxNode& now, int depth) {
    using enum SyntaxKind;
    if (old.kind() != now.kind() || old.flags() != now.flags()) return false;
    if (old.kind() == number) return SignificantDigits(old.text()) == SignificantDigits(now.text());
    if (old.text() != now.text()) return false;
    if (old.kind() == tuple || old.kind() == object || old.kind() == call)
      return edit_elements(old, now, depth);
    if (!have_same_shape(old, now)) return false;
    const bool has_operands = old.op() != SyntaxOperator::none || old.kind() == conditional ||
                              old.kind() == for_tuple || old.kind() == for_object;
    for (auto a = old.begin(), b = now.begin(); a != old.end(); ++a, ++b) {
      const bool is_alike = (*a).kind() == (*b).kind();
      if ((has_operands && (*a).kind() != name && (*b).kind() != name) ||
          (is_alike && (*a).kind() == reference)) {
        edit_or_replace(*a, *b, depth);
      } else if (is_alike && (*a).kind() == text ? !edit_words(*a, (*b).text())
                                                 : !edit(*a, *b, depth)) {
        return false;
      }
    }
    return true;
  }

  /// Edits the literal part of a template, if it changes within one line and needs no escapes.
  bool edit_words(const SyntaxNode& node, std::string_view now) {
    std::string_view old = node.text();
    if (old == now) return true;
    const auto same = static_cast<std::size_t>(std::ranges::mismatch(old, now).in1 - old.begin());
    for (; (std::min)(old.size(), now.size()) > same && old.back() == now.back();
         old.remove_suffix(1))
      now.remove_suffix(1);
    const std::size_t line = old.substr(0, same).rfind('\n') + 1;
    const std::string_view source = span_of(node).in(source_);
    const std::size_t at = source.find(old.substr(line));
    if (at == npos || at != source.rfind(old.substr(line)) ||
        joined({old.substr(same), now.substr(same)}).find_first_of("\"\\{$%\r\n") != npos)
      return false;
    const std::size_t begin = node.begin_offset() + at + (same - line);
    edits_.push_back({{begin, begin + old.size() - same}, std::string(now.substr(same))});
    return true;
  }

  bool edit_heredoc(const SyntaxNode& old, const SyntaxNode& now) {
    std::string_view rest = std::string_view(source_).substr(old.begin_offset());
    const bool is_indented = rest[2] == '-';
    const std::string_view marker =
        without_outer_space(take_line(rest).substr(is_indented ? 3 : 2));
    std::vector<std::size_t> starts{source_.size() - rest.size()};
    std::string_view margin = is_indented ? rest : "";
    for (std::string_view line;
         !rest.empty() && without_outer_space(line = take_line(rest)) != marker;) {
      starts.push_back(source_.size() - rest.size());
      if (const std::size_t width = line.find_first_not_of(" \t\r"); width < margin.size())
        margin = line.substr(0, width);
    }
    const std::string before = printed(old_, old, /*as_template=*/true);
    const std::string after = printed(now_, now, /*as_template=*/true);
    if (!after.ends_with('\n') || has_line_break(margin)) return false;
    const text::LineDiff lines(before, after);
    const auto replace = [&](text::LineRange removed, text::LineRange added) {
      std::string out;
      for (std::size_t i = added.begin; i < added.end; ++i)
        out.append(without_outer_space(lines.after()[i]).empty() ? "" : margin) += lines.after()[i];
      edits_.push_back({{starts[removed.begin], starts[removed.end]}, std::move(out)});
    };
    if (lines.before().size() == starts.size() - 1) {
      for (const auto& [removed, added] : lines.changes()) replace(removed, added);
    } else {
      replace({0, starts.size() - 1}, {0, lines.after().size()});
    }
    return true;
  }

  static std::vector<Element> elements_of(const ParsedSyntax& whole, const SyntaxNode& node) {
    std::vector<Element> out;
    for (auto at = node.begin(); at != node.end(); ++at) {
      const SyntaxNode first = *at;
      out.push_back(
          {first, node.kind() == SyntaxKind::object ? *++at : first, printed(whole, first)});
    }
    return out;
  }

  [[nodiscard]] TextSpan lines_of(const Element& element) const {
    return {source_.rfind('\n', element.first.begin_offset()) + 1,
            source_.find('\n', element.value.end_offset() - 1) + 1};
  }

  bool edit_elements(const SyntaxNode& before, const SyntaxNode& after, int depth) {
    const std::vector<Element> old = elements_of(old_, before);
    const std::vector<Element> now = elements_of(now_, after);
    const bool is_object = before.kind() == SyntaxKind::object;
    const auto is_same = [&](std::size_t i, std::size_t j) { return old[i].name == now[j].name; };
    Matches matches = Alignment::align(old.size(), now.size(), is_same);
    std::vector<bool> stays(old.size());
    for (std::size_t j = 0; j < now.size(); ++j) {
      if (matches[j] != unmatched && is_object && !is_same(matches[j], j)) matches[j] = unmatched;
      if (matches[j] == unmatched) continue;
      stays[matches[j]] = true;
      edit_or_replace(old[matches[j]].value, now[j].value, depth);
    }
    if (old.size() == now.size() && std::ranges::count(stays, false) == 0) return true;
    // To come and go, each element needs lines of its own.
    std::size_t end = before.begin_offset() + 1;
    for (std::size_t i = 0; i < old.size(); end = lines_of(old[i++]).end) {
      if (lines_of(old[i]).begin < end) return false;
      if (!stays[i]) edits_.push_back({lines_of(old[i]), "", is_object});
    }
    if (old.empty() || now.empty() || end >= before.end_offset()) return false;
    insert_elements(old, now, matches, is_object);
    return true;
  }

  void insert_elements(const std::vector<Element>& old, const std::vector<Element>& now,
                       const Matches& matches, bool is_object) {
    const auto end_of = [&](const Element& element) {
      return source_.find_first_not_of(")}\"", element.value.end_offset());
    };
    const auto has_comma = [&](const Element& element) {
      return source_.find(',', end_of(element)) == source_.find_first_not_of(' ', end_of(element));
    };
    const std::string_view margin = editor_.indentation(start_ + old[0].first.begin_offset());
    std::size_t at = lines_of(old[0]).begin;
    for (std::size_t j = 0; j < now.size(); ++j) {
      if (matches[j] != unmatched) {
        const Element& kept = old[matches[j]];
        at = lines_of(kept).end;
        if (!is_object && j + 1 < now.size() && &kept == &old.back() && !has_comma(kept))
          edits_.push_back({{end_of(kept), end_of(kept)}, ","});
        continue;
      }
      const std::string_view end = !is_object || has_comma(old[0]) ? ",\n" : "\n";
      const std::string lines = joined({written(now[j], is_object), end});
      edits_.push_back({{at, at}, editor_.styled(lines, margin), is_object});
    }
  }

  /// Spells a new element, with a line for each member of an object.
  [[nodiscard]] std::string written(const Element& element, bool is_member) const {
    std::string out;
    if (is_member) {
      const std::string_view key = element.first.text();
      const bool is_bare = text::is_identifier(key) && key != "for";
      out = is_string(element.first) ? joined({is_bare ? key : element.name, " = "})
                                     : joined({"(", element.name, ") = "});
    }
    if (element.value.kind() != SyntaxKind::object || element.value.empty())
      return out + printed(now_, element.value);
    out += "{\n";
    for (const Element& member : elements_of(now_, element.value))
      out += written(member, true) + '\n';
    return out + '}';
  }

  HclEditor& editor_;
  std::size_t start_;
  /// The expression, with the line break that a heredoc needs.
  std::string source_;
  ParsedSyntax old_;
  ParsedSyntax now_;
  std::vector<Edit> edits_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
