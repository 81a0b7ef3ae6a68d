// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/syntax/parser_parts.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp::detail {

/// The part of the parser that reads bracketed constructs: calls, tuples, objects and `for`.
class BracketParser {
 public:
  constexpr BracketParser(TokenStream& tokens, SyntaxBuilder builder,
                          ExpressionReader& reader) noexcept
      : tokens_(tokens), builder_(builder), reader_(reader) {}

  constexpr SyntaxIndex parentheses() {
    tokens_.read();
    const TokenStream::LineBreaks ignored(tokens_, false);
    const SyntaxIndex node = reader_.expression();
    builder_[node].flags |= enclosed;
    tokens_.close(TokenType::close_parenthesis, "Unbalanced parentheses",
                  "expected a closing parenthesis");
    return node;
  }

  constexpr SyntaxIndex call(Token first) {
    std::size_t name_end = first.end;
    const bool is_scoped = tokens_.type() == TokenType::double_colon;
    const std::size_t joined = builder_.text_end();
    if (is_scoped) append(tokens_.text(first));
    while (tokens_.type() == TokenType::double_colon) {
      tokens_.read();
      if (tokens_.type() != TokenType::identifier) {
        return placeholder(builder_, tokens_.fail(tokens_.peek(), "Missing function name",
                                                  "expected a function name after ::"));
      }
      const Token part = tokens_.read();
      append("::");
      append(tokens_.text(part));
      name_end = part.end;
    }
    if (tokens_.type() != TokenType::open_parenthesis) {
      return placeholder(builder_,
                         tokens_.fail(tokens_.peek(), "Missing open parenthesis",
                                      "expected the function's arguments in parentheses"));
    }
    const SyntaxIndex node = builder_.add(SyntaxKind::call, first.begin, 0);
    if (is_scoped) {
      builder_.set_text(node, joined, builder_.text_end());
    } else {
      builder_.set_text(node, first.begin, name_end);
    }
    tokens_.read();
    const TokenStream::LineBreaks ignored(tokens_, false);
    ChildList arguments;
    while (tokens_.type() != TokenType::close_parenthesis) {
      arguments.add(builder_, reader_.expression());
      if (tokens_.is_recovering()) break;
      if (tokens_.type() == TokenType::ellipsis) {
        const Token ellipsis = tokens_.read();
        builder_[node].flags = has_ellipsis;
        if (tokens_.type() != TokenType::close_parenthesis) {
          tokens_.fail(
              ellipsis, "Missing closing parenthesis",
              "expected a closing parenthesis after ..., because only the last argument can be "
              "expanded");
        }
        break;
      }
      if (tokens_.type() != TokenType::comma) break;
      tokens_.read();
    }
    if (tokens_.type() == TokenType::end) {
      tokens_.fail(token_range(first.begin, name_end - first.begin), "Unterminated function call",
                   "this call has no closing parenthesis");
    }
    tokens_.close(TokenType::close_parenthesis, "Missing argument separator",
                  "expected a comma or a closing parenthesis");
    builder_[node].first_child = arguments.first();
    builder_[node].end = static_cast<std::uint32_t>(tokens_.last_end());
    return node;
  }

  constexpr SyntaxIndex tuple() {
    const Token open = tokens_.read();
    const TokenStream::LineBreaks ignored(tokens_, false);
    if (tokens_.at_word("for")) return for_expression(open, TokenType::close_bracket);
    const SyntaxIndex node = builder_.add(SyntaxKind::tuple, open.begin, 0);
    ChildList elements;
    while (tokens_.type() != TokenType::close_bracket) {
      elements.add(builder_, reader_.expression());
      if (tokens_.is_recovering() || tokens_.type() != TokenType::comma) break;
      tokens_.read();
    }
    if (tokens_.type() == TokenType::end) {
      tokens_.fail(open, "Unterminated tuple constructor expression",
                   "this bracket is not closed; add ]");
    }
    tokens_.close(TokenType::close_bracket, "Missing item separator",
                  "expected a comma or a closing bracket");
    builder_[node].first_child = elements.first();
    builder_[node].end = static_cast<std::uint32_t>(tokens_.last_end());
    return node;
  }

  constexpr SyntaxIndex object() {
    const Token open = tokens_.read();
    {
      const TokenStream::LineBreaks ignored(tokens_, false);
      if (tokens_.at_word("for")) return for_expression(open, TokenType::close_brace);
    }
    const TokenStream::LineBreaks counted(tokens_, true);
    const SyntaxIndex node = builder_.add(SyntaxKind::object, open.begin, 0);
    ChildList items;
    while (true) {
      while (tokens_.type() == TokenType::line_break) tokens_.read();
      if (tokens_.type() == TokenType::close_brace) break;
      items.add(builder_, object_key());
      if (tokens_.is_recovering()) break;
      if (tokens_.type() != TokenType::equals && tokens_.type() != TokenType::colon) {
        const bool ends_item =
            tokens_.type() == TokenType::line_break || tokens_.type() == TokenType::comma;
        if (tokens_.type() == TokenType::end) {
          tokens_.fail(open, "Unterminated object constructor expression",
                       "this brace is not closed; add }");
        } else if (ends_item) {
          tokens_.fail(tokens_.peek(), "Missing attribute value",
                       "expected = and a value after the attribute name");
        } else {
          tokens_.fail(tokens_.peek(), "Missing key/value separator",
                       "expected = after the key; quote the key if it contains dots or spaces");
        }
        break;
      }
      tokens_.read();
      items.add(builder_, reader_.expression());
      if (tokens_.is_recovering() ||
          (tokens_.type() != TokenType::comma && tokens_.type() != TokenType::line_break))
        break;
      tokens_.read();
    }
    if (tokens_.type() == TokenType::end)
      tokens_.fail(open, "Unterminated object constructor expression",
                   "this brace is not closed; add }");
    tokens_.close(TokenType::close_brace, "Missing attribute separator",
                  "expected a comma, a line break or a closing brace");
    builder_[node].first_child = items.first();
    builder_[node].end = static_cast<std::uint32_t>(tokens_.last_end());
    return node;
  }

 private:
  constexpr void append(std::string_view text) {
    for (const char c : text) builder_.append_text(c);
  }

  /// Reads an object key. A bare word, even `true`, is a literal name. A longer traversal must be
  /// parenthesized.
  constexpr SyntaxIndex object_key() {
    const Token start = tokens_.peek();
    const SyntaxIndex key = reader_.expression();
    SyntaxNodeData& data = builder_[key];
    if (tokens_.is_recovering() || start.type != TokenType::identifier) return key;
    if (data.kind == SyntaxKind::reference && data.first_child != no_node && is_traversal(key)) {
      reader_.ambiguous_key(token_range(data.begin, data.end - data.begin));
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
    const TokenStream::LineBreaks ignored(tokens_, false);
    const bool is_object = closer == TokenType::close_brace;
    const SyntaxIndex node =
        builder_.add(is_object ? SyntaxKind::for_object : SyntaxKind::for_tuple, open.begin, 0);
    ChildList parts;
    tokens_.read();
    read_loop_names(tokens_, builder_, parts, "Invalid 'for' expression");
    if (!tokens_.is_recovering()) parts.add(builder_, reader_.expression());
    if (!tokens_.is_recovering() && tokens_.type() != TokenType::colon)
      tokens_.fail(tokens_.peek(), "Invalid 'for' expression",
                   "expected a colon after the collection");
    if (!tokens_.is_recovering()) {
      tokens_.read();
      for_result(parts, node, is_object);
    }
    tokens_.close(closer, "Invalid 'for' expression",
                  "expected the closing bracket or brace of the for expression");
    builder_[node].first_child = parts.first();
    builder_[node].end = static_cast<std::uint32_t>(tokens_.last_end());
    return node;
  }

  /// Reads `value if condition` or `key => value... if condition`.
  constexpr void for_result(ChildList& parts, SyntaxIndex node, bool is_object) {
    const Token start = tokens_.peek();
    SyntaxIndex value = reader_.expression();
    const Token value_range = token_range(start.begin, tokens_.last_end() - start.begin);
    bool has_key = false;
    if (!tokens_.is_recovering() && tokens_.type() == TokenType::fat_arrow) {
      tokens_.read();
      has_key = true;
      parts.add(builder_, value);
      value = reader_.expression();
    }
    parts.add(builder_, value);
    if (tokens_.is_recovering()) return;
    Token ellipsis{};
    if (tokens_.type() == TokenType::ellipsis) {
      ellipsis = tokens_.read();
      builder_[node].flags |= has_ellipsis;
    }
    if (tokens_.at_word("if")) {
      tokens_.read();
      builder_[node].flags |= has_condition_flag;
      parts.add(builder_, reader_.expression());
      if (tokens_.is_recovering()) return;
    }
    if (is_object && !has_key) {
      tokens_.note(value_range, "Invalid 'for' expression",
                   "a for expression in braces needs a key; write key => value");
    } else if (!is_object && has_key) {
      tokens_.note(value_range, "Invalid 'for' expression",
                   "a for expression in brackets cannot have a key; use braces to build an object");
    } else if (!is_object && ellipsis.end != 0) {
      tokens_.note(ellipsis, "Invalid 'for' expression",
                   "grouping with ... is allowed only in a for expression that builds an object");
    }
  }

  TokenStream& tokens_;
  SyntaxBuilder builder_;
  ExpressionReader& reader_;
};

}  // namespace tfpp::detail
