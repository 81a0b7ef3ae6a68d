// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/syntax/template_reader.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The part of the parser that reads bracketed constructs: calls, tuples, objects and `for`.
class BracketReader : public TemplateReader {
 protected:
  using TemplateReader::TemplateReader;

  constexpr SyntaxIndex parentheses() {
    read();
    const LineBreaks ignored(*this, false);
    const SyntaxIndex node = expression();
    builder_[node].flags |= enclosed;
    close(TokenType::close_parenthesis, "Unbalanced parentheses", "expected a closing parenthesis");
    return node;
  }

  constexpr SyntaxIndex call(Token first) {
    std::size_t name_end = first.end;
    const bool is_scoped = type() == TokenType::double_colon;
    const std::size_t joined = builder_.text_end();
    if (is_scoped) append(lexer_.text(first));
    while (type() == TokenType::double_colon) {
      read();
      if (type() != TokenType::identifier) {
        return fail(peek(), "Missing function name", "expected a function name after ::");
      }
      const Token part = read();
      append("::");
      append(lexer_.text(part));
      name_end = part.end;
    }
    if (type() != TokenType::open_parenthesis) {
      return fail(peek(), "Missing open parenthesis",
                  "expected the function's arguments in parentheses");
    }
    const SyntaxIndex node = builder_.add(SyntaxKind::call, first.begin, 0);
    if (is_scoped) {
      builder_.set_text(node, joined, builder_.text_end());
    } else {
      builder_.set_text(node, first.begin, name_end);
    }
    read();
    const LineBreaks ignored(*this, false);
    ChildList arguments;
    while (type() != TokenType::close_parenthesis) {
      arguments.add(builder_, expression());
      if (recovering_) break;
      if (type() == TokenType::ellipsis) {
        const Token ellipsis = read();
        builder_[node].flags = has_ellipsis;
        if (type() != TokenType::close_parenthesis) {
          fail(ellipsis, "Missing closing parenthesis",
               "expected a closing parenthesis after ..., because only the last argument can be "
               "expanded");
        }
        break;
      }
      if (type() != TokenType::comma) break;
      read();
    }
    if (type() == TokenType::end) {
      fail(range(first.begin, name_end - first.begin), "Unterminated function call",
           "this call has no closing parenthesis");
    }
    close(TokenType::close_parenthesis, "Missing argument separator",
          "expected a comma or a closing parenthesis");
    builder_[node].first_child = arguments.first();
    builder_[node].end = static_cast<std::uint32_t>(last_end_);
    return node;
  }

  constexpr SyntaxIndex tuple() {
    const Token open = read();
    const LineBreaks ignored(*this, false);
    if (at_word("for")) return for_expression(open, TokenType::close_bracket);
    const SyntaxIndex node = builder_.add(SyntaxKind::tuple, open.begin, 0);
    ChildList elements;
    while (type() != TokenType::close_bracket) {
      elements.add(builder_, expression());
      if (recovering_ || type() != TokenType::comma) break;
      read();
    }
    if (type() == TokenType::end) {
      fail(open, "Unterminated tuple constructor expression", "this bracket is not closed; add ]");
    }
    close(TokenType::close_bracket, "Missing item separator",
          "expected a comma or a closing bracket");
    builder_[node].first_child = elements.first();
    builder_[node].end = static_cast<std::uint32_t>(last_end_);
    return node;
  }

  constexpr SyntaxIndex object() {
    const Token open = read();
    {
      const LineBreaks ignored(*this, false);
      if (at_word("for")) return for_expression(open, TokenType::close_brace);
    }
    const LineBreaks counted(*this, true);
    const SyntaxIndex node = builder_.add(SyntaxKind::object, open.begin, 0);
    ChildList items;
    while (true) {
      while (type() == TokenType::line_break) read();
      if (type() == TokenType::close_brace) break;
      items.add(builder_, object_key());
      if (recovering_) break;
      if (type() != TokenType::equals && type() != TokenType::colon) {
        const bool ends_item = type() == TokenType::line_break || type() == TokenType::comma;
        if (type() == TokenType::end) {
          fail(open, "Unterminated object constructor expression",
               "this brace is not closed; add }");
        } else if (ends_item) {
          fail(peek(), "Missing attribute value",
               "expected = and a value after the attribute name");
        } else {
          fail(peek(), "Missing key/value separator",
               "expected = after the key; quote the key if it contains dots or spaces");
        }
        break;
      }
      read();
      items.add(builder_, expression());
      if (recovering_ || (type() != TokenType::comma && type() != TokenType::line_break)) break;
      read();
    }
    if (type() == TokenType::end)
      fail(open, "Unterminated object constructor expression", "this brace is not closed; add }");
    close(TokenType::close_brace, "Missing attribute separator",
          "expected a comma, a line break or a closing brace");
    builder_[node].first_child = items.first();
    builder_[node].end = static_cast<std::uint32_t>(last_end_);
    return node;
  }

 private:
  constexpr void append(std::string_view text) {
    for (const char c : text) builder_.append_text(c);
  }

  /// Reads an object key. A bare word, even `true`, is a literal name. A longer traversal must be
  /// parenthesized.
  constexpr SyntaxIndex object_key() {
    const Token start = peek();
    const SyntaxIndex key = expression();
    SyntaxNodeData& data = builder_[key];
    if (recovering_ || start.type != TokenType::identifier) return key;
    if (data.kind == SyntaxKind::reference && data.first_child != no_node && is_traversal(key)) {
      ambiguous_key(range(data.begin, data.end - data.begin));
    }
    if ((data.kind == SyntaxKind::reference && data.first_child == no_node) ||
        data.kind == SyntaxKind::boolean || data.kind == SyntaxKind::null) {
      data.kind = SyntaxKind::text;
    }
    return key;
  }

  /// Returns whether all steps of `reference` are attributes or constant indexes.
  [[nodiscard]] constexpr bool is_traversal(SyntaxIndex reference) noexcept {
    for (SyntaxIndex i = builder_[reference].first_child; i != no_node; i = builder_[i].next) {
      const SyntaxKind kind = builder_[i].kind;
      if (kind != SyntaxKind::attribute && kind != SyntaxKind::index) return false;
      if (kind == SyntaxKind::index && builder_[builder_[i].first_child].kind > SyntaxKind::text)
        return false;
    }
    return true;
  }

  constexpr SyntaxIndex for_expression(Token open, TokenType closer) {
    const LineBreaks ignored(*this, false);
    const bool is_object = closer == TokenType::close_brace;
    const SyntaxIndex node =
        builder_.add(is_object ? SyntaxKind::for_object : SyntaxKind::for_tuple, open.begin, 0);
    ChildList parts;
    read();
    for_names(parts, "Invalid 'for' expression");
    if (!recovering_) parts.add(builder_, expression());
    if (!recovering_ && type() != TokenType::colon)
      fail(peek(), "Invalid 'for' expression", "expected a colon after the collection");
    if (!recovering_) {
      read();
      for_result(parts, node, is_object);
    }
    close(closer, "Invalid 'for' expression",
          "expected the closing bracket or brace of the for expression");
    builder_[node].first_child = parts.first();
    builder_[node].end = static_cast<std::uint32_t>(last_end_);
    return node;
  }

  /// Reads `value if condition` or `key => value... if condition`.
  constexpr void for_result(ChildList& parts, SyntaxIndex node, bool is_object) {
    const Token start = peek();
    SyntaxIndex value = expression();
    const Token value_range = range(start.begin, last_end_ - start.begin);
    bool has_key = false;
    if (!recovering_ && type() == TokenType::fat_arrow) {
      read();
      has_key = true;
      parts.add(builder_, value);
      value = expression();
    }
    parts.add(builder_, value);
    if (recovering_) return;
    Token ellipsis{};
    if (type() == TokenType::ellipsis) {
      ellipsis = read();
      builder_[node].flags |= has_ellipsis;
    }
    if (at_word("if")) {
      read();
      builder_[node].flags |= has_condition_flag;
      parts.add(builder_, expression());
      if (recovering_) return;
    }
    if (is_object && !has_key) {
      note(value_range, "Invalid 'for' expression",
           "a for expression in braces needs a key; write key => value");
    } else if (!is_object && has_key) {
      note(value_range, "Invalid 'for' expression",
           "a for expression in brackets cannot have a key; use braces to build an object");
    } else if (!is_object && ellipsis.end != 0) {
      note(ellipsis, "Invalid 'for' expression",
           "grouping with ... is allowed only in a for expression that builds an object");
    }
  }
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
