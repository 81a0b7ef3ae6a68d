// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/templates/render/term.hpp>
#include <tfpp/impl/language/syntax/printer.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Puts pieces of native syntax together.
namespace tfpp::detail {

/// The native syntax of a term.
struct Code {
  std::string text;
  Precedence precedence = Precedence::primary;
  /// Is set if `text` is that of this node, perhaps with other operands.
  const ExpressionSource* source = nullptr;
  SyntaxIndex index = no_node;
  /// Whether the operands are the same too.
  bool is_as_written = false;

  [[nodiscard]] bool is_heredoc() const {
    return text.starts_with("<<") && precedence == Precedence::primary && !text.ends_with(']');
  }
  [[nodiscard]] bool is_of(const Term& parent, const SyntaxNode& operand) const {
    return source == parent.source.get() && index == operand.index();
  }

  /// Returns a text that can stand wherever an operand of at least this precedence can.
  [[nodiscard]] std::string as_operand(Precedence minimum = Precedence::conditional) const {
    if (is_heredoc()) return joined({"(", text, "\n)"});
    if (has_line_break(text) && !is_self_contained(text)) return joined({"(\n", text, "\n)"});
    if (precedence < minimum) return joined({"(", text, ")"});
    return text;
  }

  /// Returns a text for the place between the brackets of a call or a tuple.
  [[nodiscard]] std::string as_argument() const {
    return is_heredoc() ? text + '\n' : as_operand();
  }
};

inline Code code_of(const Value& value) {
  const Expr e = to_expr(value);
  Code code{to_native(e), e.view().precedence};
  if (value.kind() == ValueKind::number) code.precedence = Precedence::unary;
  return code;
}

inline Code call_code(std::string_view function, const Code& argument) {
  return {joined({function, "(", argument.as_argument(), ")"})};
}

/// Edits the text of a term's node, so that its author's line breaks and comments stay.
class SourceEdit {
 public:
  explicit SourceEdit(const Term& term)
      : term_(term),
        node_(term.node()),
        text_(term.source->text()),
        done_(term.source->inner(node_).begin) {}

  /// Calls must come in the order of the text.
  /// @param minimum the precedence below which a new operand needs parentheses
  void replace(const SyntaxNode& operand, const Code& code,
               Precedence minimum = Precedence::conditional) {
    if (code.is_of(term_, operand)) {
      if (!code.is_as_written) replace(term_.source->inner(operand), code.text);
      return;
    }
    TextSpan span = term_.source->outer(operand, node_);
    const std::string_view rest = text_.substr(span.end);
    const bool ends_line = rest.starts_with('\n') || rest.starts_with("\r\n");
    if (code.is_heredoc() && ends_line && span.end != node_.end_offset())
      return replace(span, code.text);
    if (node_.kind() == SyntaxKind::call || node_.kind() == SyntaxKind::tuple)
      return replace(span, code.as_argument());
    std::string text = code.as_operand(minimum);
    // A word must not join a keyword that touched the old operand's bracket.
    if (span.begin > done_ && text::identifier_length(text_.substr(span.begin - 1, 1)) != 0)
      text.insert(0, 1, ' ');
    if (text::identifier_length(rest) != 0 || rest.starts_with('-')) text += ' ';
    replace(span, text);
  }

  void replace(TextSpan span, std::string_view text) {
    out_.append(text_, done_, span.begin - done_).append(text);
    done_ = span.end;
    is_changed_ = true;
  }

  /// Replaces all that precedes the offset `end`.
  void replace_start(std::size_t end, std::string_view text) { replace({done_, end}, text); }

  Code finish() {
    out_.append(text_, done_, node_.end_offset() - done_);
    // A step must not continue a number or a splat.
    Precedence precedence = operand_precedence(node_, closed_splat);
    if (node_.kind() == SyntaxKind::number) precedence = Precedence::unary;
    return {std::move(out_), precedence, term_.source.get(), term_.index, !is_changed_};
  }

 private:
  const Term& term_;
  SyntaxNode node_;
  std::string_view text_;
  std::size_t done_;
  std::string out_{};
  bool is_changed_ = false;
};

/// Lays out new elements, members or arguments. The writer of native syntax indents the lines.
class BracketLayout {
 public:
  /// @param items the text of each part of `content`
  BracketLayout(const TermContent& content, const std::vector<std::string>& items, char open,
                char close)
      : content_(content), items_(items), open_(open), close_(close) {}

  [[nodiscard]] bool has_comments() const {
    for (const TermPart& part : content_.parts)
      if (!part.comments.empty()) return true;
    return !content_.comments.empty();
  }

  [[nodiscard]] bool is_long() const {
    constexpr std::size_t widest = 60;
    std::size_t width = 0;
    for (const std::string& item : items_) {
      if (has_line_break(item)) return true;
      width += item.size() + 2;
    }
    return width > widest && items_.size() > 1;
  }

  [[nodiscard]] std::string on_one_line() const {
    const std::string_view padding = open_ == '{' && !items_.empty() ? " " : "";
    std::string out = open_ + std::string(padding);
    for (const std::string& item : items_) {
      if (&item != &items_.front()) out += ", ";
      out += item;
    }
    return out.append(padding) + close_;
  }

  [[nodiscard]] std::string on_lines() const {
    std::string out(1, open_);
    append_comments(out, content_.comments, CommentPlace::opening, ' ');
    for (std::size_t i = 0; i < items_.size(); ++i) {
      append_comments(out, content_.parts[i].comments, CommentPlace::above, '\n');
      if (!out.ends_with('\n')) out += '\n';
      out += items_[i];
      if (open_ != '{') out += ',';
      append_comments(out, content_.parts[i].comments, CommentPlace::after, ' ');
    }
    append_comments(out, content_.comments, CommentPlace::closing, '\n');
    if (!out.ends_with('\n')) out += '\n';
    return out + close_;
  }

 private:
  static void append_comments(std::string& out, const std::vector<TermComment>& comments,
                              CommentPlace place, char separator) {
    for (const TermComment& comment : comments) {
      if (comment.place != place) continue;
      for (std::string_view lines = comment.text; !lines.empty(); separator = '\n') {
        out += separator;
        append_comment_line(out, take_line(lines));
      }
    }
  }

  const TermContent& content_;
  const std::vector<std::string>& items_;
  char open_;
  char close_;
};

}  // namespace tfpp::detail
