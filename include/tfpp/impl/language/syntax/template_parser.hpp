// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/syntax/parser_parts.hpp>
#include <tfpp/impl/language/syntax/template_parts.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp::detail {

/// The part of the parser that reads templates: quoted strings, heredocs and unquoted templates.
class TemplateParser {
 public:
  constexpr TemplateParser(TokenStream& tokens, SyntaxBuilder builder,
                           ExpressionReader& reader) noexcept
      : tokens_(tokens), builder_(builder), reader_(reader) {}

  /// Reads a string or template, starting at its opening quote.
  constexpr SyntaxIndex quoted() {
    const std::size_t begin = tokens_.token().begin;
    if (!tokens_.skip_plain_string()) {
      const Token open = tokens_.read();
      return template_until(TokenType::close_quote, open, false);
    }
    const std::size_t end = tokens_.read().end;
    return builder_.add(SyntaxKind::text, begin, end, begin + 1, end - 1);
  }

  /// Reads a heredoc, starting at its `<<`.
  constexpr SyntaxIndex heredoc() {
    const Token open = tokens_.read();
    return template_until(TokenType::close_heredoc, open, tokens_.source()[open.begin + 2] == '-');
  }

  /// Reads a template from just after the token `open` through the token `closer`.
  constexpr SyntaxIndex template_until(TokenType closer, Token open, bool is_indented) {
    if (!tokens_.enter()) return placeholder(builder_, tokens_.peek());
    const std::size_t first_part = parts_.size();
    const std::size_t content_end = read_parts(closer);
    if (is_indented) remove_indentation(builder_, parts_, first_part);
    const bool is_wrapped =
        parts_.size() == first_part + 1 && parts_.back().type == TemplatePart::Type::interpolation;
    SyntaxIndex node = no_node;
    if (is_wrapped) {
      node = parts_.back().node;
      builder_[node].flags |= enclosed;
      parts_.pop_back();
    } else {
      node = build_template(first_part, open.begin, content_end);
    }
    tokens_.leave();
    return node;
  }

 private:
  /// Appends the template's parts to `parts_` and returns the offset of its closing token.
  constexpr std::size_t read_parts(TokenType closer) {
    const Token first = tokens_.token();
    const bool is_quoted = closer == TokenType::close_quote;
    bool trims = false;       // strip the leading whitespace of the next literal
    bool is_literal = false;  // the previous part is a literal, which `~` can strip
    while (true) {
      const TokenType type = tokens_.token().type;
      if (type == closer) {
        const std::size_t content_end = tokens_.token().begin;
        if (type != TokenType::end) tokens_.read();
        return content_end;
      }
      if (type == TokenType::literal) {
        const bool is_plain = tokens_.token().is_plain;
        const SyntaxIndex node = literal(builder_, tokens_.text(tokens_.token()),
                                         tokens_.token().begin, is_quoted && !is_plain);
        if (trims) trim_start(builder_, node);
        parts_.push_back({TemplatePart::Type::literal, node});
        if (!is_plain) report_bad_literal(is_quoted);
        tokens_.read();
        trims = false;
        is_literal = true;
        continue;
      }
      if (type != TokenType::interpolation && type != TokenType::directive) {
        tokens_.fail(tokens_.token(), "Unterminated template string", "the string is not closed");
        tokens_.recover(closer);
        return tokens_.last_end();
      }
      const Token start = tokens_.token();
      if (is_literal && start.end - start.begin == 3) trim_end(builder_, parts_.back().node);
      is_literal = false;
      const TokenStream::LineBreaks ignored(tokens_, false);
      tokens_.read();
      if (type == TokenType::interpolation) {
        const SyntaxIndex value = reader_.expression();
        parts_.push_back({TemplatePart::Type::interpolation, value});
        if (tokens_.token().type != TokenType::sequence_end) fail_interpolation(first, closer);
        trims = close_sequence("Extra characters after interpolation expression",
                               "expected a closing brace; to write a literal ${, use $${");
      } else {
        const std::string_view extra = directive(start);
        trims = close_sequence(extra, "expected the closing brace of the directive");
      }
    }
  }

  /// Reports an unclosed interpolation at `first`, the first token of its template.
  constexpr void fail_interpolation(Token first, TokenType closer) {
    const bool is_unclosed =
        tokens_.type() == TokenType::end ||
        (closer == TokenType::close_quote &&
         (tokens_.type() == TokenType::close_quote || tokens_.type() == TokenType::open_quote));
    if (is_unclosed) {
      tokens_.fail(first, "Unclosed template interpolation sequence",
                   "an interpolation in this string is not closed; add }");
    }
  }

  /// Reads `}` or `~}`; returns whether it was the latter.
  constexpr bool close_sequence(std::string_view summary, std::string_view detail) {
    const Token end = tokens_.token();
    if (!tokens_.is_recovering() && end.type == TokenType::sequence_end) {
      tokens_.read();
      return end.end - end.begin == 2;
    }
    tokens_.fail(end, summary, detail);
    tokens_.recover(TokenType::sequence_end);
    return false;
  }

  /// Reads a directive up to its closing brace. Returns the summary to report if the brace is
  /// missing.
  constexpr std::string_view directive(Token start) {
    using Type = TemplatePart::Type;
    if (tokens_.type() != TokenType::identifier) {
      tokens_.fail(tokens_.token(), "Invalid template directive",
                   "expected if, else, endif, for or endfor; to write a literal %{, use %%{");
      return {};
    }
    const Token keyword = tokens_.read();
    const std::string_view word = tokens_.text(keyword);
    const auto end = [&](Type type, SyntaxIndex node, std::string_view extra) {
      parts_.push_back({type, node, static_cast<std::uint32_t>(start.begin),
                        static_cast<std::uint32_t>(tokens_.token().end)});
      return extra;
    };
    if (word == "if") {
      const SyntaxIndex condition = reader_.expression();
      const SyntaxIndex node = builder_.add(SyntaxKind::template_if, start.begin, 0);
      builder_[node].first_child = condition;
      return end(Type::if_start, node, "Extra characters in if marker");
    }
    if (word == "for") {
      ChildList children;
      read_loop_names(tokens_, builder_, children, "Invalid 'for' directive");
      if (!tokens_.is_recovering()) children.add(builder_, reader_.expression());
      const SyntaxIndex node = builder_.add(SyntaxKind::template_for, start.begin, 0);
      builder_[node].first_child = children.first();
      return end(Type::for_start, node, "Extra characters in for marker");
    }
    if (word == "else") return end(Type::if_else, no_node, "Extra characters in else marker");
    if (word == "endif") return end(Type::if_end, no_node, "Extra characters in endif marker");
    if (word == "endfor") return end(Type::for_end, no_node, "Extra characters in endfor marker");
    tokens_.fail(keyword, "Invalid template control keyword",
                 "expected if, else, endif, for or endfor");
    return {};
  }

  /// Reports invalid UTF-8 and invalid escape sequences in the current literal.
  constexpr void report_bad_literal(bool is_quoted) {
    const std::string_view text = tokens_.text(tokens_.token());
    const std::size_t begin = tokens_.token().begin;
    const std::size_t bad_byte = text::find_invalid_utf8(text);
    if (bad_byte != std::string_view::npos) {
      tokens_.add_problem(token_range(begin + bad_byte, 1), "Invalid character encoding",
                          "the input is not valid UTF-8");
    }
    if (!is_quoted) return;
    for (std::size_t at = text.find('\\'); at != std::string_view::npos;) {
      const Escape escape = read_escape(text, at);
      if (!escape.is_valid) {
        tokens_.add_problem(token_range(begin + at, escape.length), "Invalid escape sequence",
                            "a backslash must be followed by n, r, t, \", \\, uXXXX or UXXXXXXXX");
      }
      at = text.find('\\', at + escape.length);
    }
  }

  /// Pops the parts from index `first_part` onward and combines them into one node.
  constexpr SyntaxIndex build_template(std::size_t first_part, std::size_t begin,
                                       std::size_t content_end) {
    using Type = TemplatePart::Type;
    const std::size_t first_open = open_.size();
    TemplateBody body;
    for (std::size_t i = first_part; i < parts_.size(); ++i) {
      const TemplatePart part = parts_[i];
      switch (part.type) {
        case Type::literal:
        case Type::interpolation:
          if (builder_[part.node].kind == SyntaxKind::text) i = merge_literals(builder_, parts_, i);
          body.add(builder_, part.node);
          break;
        case Type::if_start:
        case Type::for_start:
          body.add(builder_, part.node);
          body.has_directive = true;
          open_.push_back({part.node, part.type, body});
          body = {};
          break;
        case Type::if_else:
        case Type::if_end:
        case Type::for_end:
          if (open_.size() == first_open || !accepts(open_.back().type, part.type)) {
            // An error later in the source must not hide this error.
            if (!tokens_.is_recovering() || tokens_.has_problem_after(part.begin)) {
              tokens_.add_problem(token_range(part.begin, part.end - part.begin),
                                  unexpected(part.type),
                                  "this directive has no matching if or for directive");
            }
            break;
          }
          end_branch(body, part);
      }
    }
    if (open_.size() != first_open) {
      tokens_.note(token_range(content_end, 0), "Unexpected end of template",
                   open_.back().type == Type::for_start ? "a for directive has no endfor"
                                                        : "an if directive has no endif");
      open_.truncate(first_open);
    }
    parts_.truncate(first_part);
    return body.finish(builder_, begin, tokens_.last_end());
  }

  static constexpr bool accepts(TemplatePart::Type open, TemplatePart::Type next) noexcept {
    using Type = TemplatePart::Type;
    if (next == Type::for_end) return open == Type::for_start;
    return open == Type::if_start || (open == Type::if_else && next == Type::if_end);
  }

  static constexpr std::string_view unexpected(TemplatePart::Type type) noexcept {
    using Type = TemplatePart::Type;
    if (type == Type::if_else) return "Unexpected else directive";
    return type == Type::if_end ? "Unexpected endif directive" : "Unexpected endfor directive";
  }

  /// Finishes the branch that the directive `part` ends.
  constexpr void end_branch(TemplateBody& body, const TemplatePart& part) {
    using Type = TemplatePart::Type;
    OpenDirective& open = open_.back();
    append_child(open.node, body.finish_branch(builder_, part.begin));
    body = {};
    if (part.type == Type::if_else) {
      open.type = Type::if_else;
      return;
    }
    if (open.type == Type::if_start)
      append_child(open.node, body.finish_branch(builder_, part.begin));
    builder_[open.node].end = part.end;
    body = open.body;
    open_.pop_back();
  }

  constexpr void append_child(SyntaxIndex node, SyntaxIndex child) noexcept {
    SyntaxIndex last = builder_[node].first_child;
    // An invalid directive may have no children.
    if (last == no_node) {
      if (node != no_node) builder_[node].first_child = child;
      return;
    }
    while (builder_[last].next != no_node) last = builder_[last].next;
    builder_[last].next = child;
  }

  struct OpenDirective {
    SyntaxIndex node = no_node;
    TemplatePart::Type type{};
    TemplateBody body{};
  };

  TokenStream& tokens_;
  SyntaxBuilder builder_;
  ExpressionReader& reader_;
  /// A stack with the parts of all open templates, innermost last.
  PlainArray<TemplatePart> parts_{};
  PlainArray<OpenDirective> open_{};
};

}  // namespace tfpp::detail
