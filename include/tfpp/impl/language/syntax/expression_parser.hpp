// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/syntax/bracket_parser.hpp>
#include <tfpp/impl/language/syntax/step_parser.hpp>
#include <tfpp/impl/language/syntax/template_parser.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp::detail {

/// The part of the parser that reads operators and operands. It owns the token stream and the parts
/// that read the other constructs.
class ExpressionParser {
 public:
  /// The parser fills `tree`, and reads nested expressions through `reader`.
  constexpr ExpressionParser(SyntaxTree& tree, ExpressionReader& reader) noexcept
      : builder_(tree),
        reader_(reader),
        templates_(tokens_, builder_, reader),
        brackets_(tokens_, builder_, reader) {}
  ExpressionParser(const ExpressionParser&) = delete;
  ExpressionParser& operator=(const ExpressionParser&) = delete;

  [[nodiscard]] constexpr TokenStream& tokens() noexcept { return tokens_; }
  [[nodiscard]] constexpr SyntaxBuilder& builder() noexcept { return builder_; }
  [[nodiscard]] constexpr TemplateParser& templates() noexcept { return templates_; }

  /// Reads any expression.
  constexpr SyntaxIndex read() {
    if (!tokens_.enter()) return placeholder(builder_, tokens_.peek());
    SyntaxIndex node = binary();
    if (!tokens_.is_recovering() && tokens_.type() == TokenType::question) node = conditional(node);
    tokens_.leave();
    return node;
  }

 private:
  /// Reports a conditional that lacks its colon. Like Terraform, continues parsing as if only the
  /// condition were present.
  constexpr SyntaxIndex missing_colon(SyntaxIndex condition) {
    if (tokens_.peek().type <= TokenType::line_comment) {
      tokens_.note(
          tokens_.peek(), "Missing false expression in conditional",
          "expected a colon and the result for a false condition, as in condition ? a : b");
    }
    return builder_.add(SyntaxKind::null, builder_[condition].begin, tokens_.last_end());
  }

  /// Reads the rest of `a ? b : c ? d : e` after the first condition.
  constexpr SyntaxIndex conditional(SyntaxIndex condition) {
    const SyntaxIndex root = builder_.add(SyntaxKind::conditional, builder_[condition].begin, 0);
    SyntaxIndex node = root;
    while (true) {
      tokens_.read();
      const SyntaxIndex yes = reader_.expression();
      if (tokens_.is_recovering()) return root;
      if (tokens_.type() != TokenType::colon) return missing_colon(condition);
      tokens_.read();
      const SyntaxIndex no = binary();
      builder_[node].first_child = condition;
      builder_[condition].next = yes;
      builder_[yes].next = no;
      if (tokens_.is_recovering() || tokens_.type() != TokenType::question) break;
      condition = no;
      node = builder_[yes].next =
          builder_.add(SyntaxKind::conditional, builder_[condition].begin, 0);
    }
    for (SyntaxIndex i = root; builder_[i].end == 0;) {
      builder_[i].end = static_cast<std::uint32_t>(tokens_.last_end());
      i = builder_[builder_[builder_[i].first_child].next].next;
    }
    return root;
  }

  static constexpr SyntaxOperator binary_operator(TokenType type) noexcept {
    using enum SyntaxOperator;
    switch (type) {
      case TokenType::logical_or:
        return logical_or;
      case TokenType::logical_and:
        return logical_and;
      case TokenType::equal:
        return equal;
      case TokenType::not_equal:
        return not_equal;
      case TokenType::less:
        return less;
      case TokenType::less_equal:
        return less_equal;
      case TokenType::greater:
        return greater;
      case TokenType::greater_equal:
        return greater_equal;
      case TokenType::plus:
        return add;
      case TokenType::minus:
        return subtract;
      case TokenType::star:
        return multiply;
      case TokenType::slash:
        return divide;
      case TokenType::percent:
        return remainder;
      default:
        return none;
    }
  }

  constexpr SyntaxIndex binary() {
    const SyntaxIndex first = unary();
    return binary_operator(tokens_.type()) == SyntaxOperator::none ? first : operators(first);
  }

  /// Reads a chain of binary operators. The operators that still wait for a right operand have
  /// strictly increasing precedence, which bounds the stack.
  constexpr SyntaxIndex operators(SyntaxIndex operand) {
    struct Waiting {
      SyntaxIndex left;
      SyntaxOperator op;
    };
    Waiting waiting[static_cast<std::size_t>(Precedence::unary)]{};
    std::size_t count = 0;
    const auto join = [&] {
      const Waiting& left = waiting[--count];
      const SyntaxIndex node =
          builder_.add(SyntaxKind::binary, builder_[left.left].begin, tokens_.last_end());
      builder_[node].op = left.op;
      builder_[node].first_child = left.left;
      builder_[left.left].next = operand;
      operand = node;
    };
    while (!tokens_.is_recovering()) {
      const SyntaxOperator op = binary_operator(tokens_.type());
      if (op == SyntaxOperator::none) break;
      while (count != 0 && precedence(waiting[count - 1].op) >= precedence(op)) join();
      tokens_.read();
      waiting[count++] = {operand, op};
      operand = unary();
    }
    while (count != 0) join();
    return operand;
  }

  /// Reads an operand with its unary operators and its steps.
  constexpr SyntaxIndex unary() {
    const TokenType first = tokens_.type();
    if (first == TokenType::minus || first == TokenType::exclamation) return prefixed();
    const SyntaxIndex operand = primary(first);
    const TokenType next = tokens_.type();
    if (next != TokenType::dot && next != TokenType::open_bracket) return operand;
    return StepParser(tokens_, builder_, reader_).read(operand, first == TokenType::identifier);
  }

  /// Reads an operand with unary operators: `!a`, `-a`, `-!-a`.
  constexpr SyntaxIndex prefixed() {
    SyntaxIndex root = no_node;
    SyntaxIndex inner = no_node;
    while (tokens_.type() == TokenType::minus || tokens_.type() == TokenType::exclamation) {
      const Token token = tokens_.read();
      const SyntaxIndex node = builder_.add(SyntaxKind::unary, token.begin, token.end);
      builder_[node].op =
          token.type == TokenType::minus ? SyntaxOperator::negate : SyntaxOperator::logical_not;
      (root == no_node ? root : builder_[inner].first_child) = node;
      inner = node;
    }
    const SyntaxIndex operand = unary();
    builder_[inner].first_child = operand;
    for (SyntaxIndex i = root; i != operand; i = builder_[i].first_child)
      builder_[i].end = static_cast<std::uint32_t>(tokens_.last_end());
    return root;
  }

  constexpr SyntaxIndex primary(TokenType first) {
    switch (first) {
      case TokenType::identifier:
        return word();
      case TokenType::number:
        return number_node(tokens_, builder_, tokens_.read());
      case TokenType::open_quote:
        return templates_.quoted();
      case TokenType::open_heredoc:
        return templates_.heredoc();
      case TokenType::open_parenthesis:
        return brackets_.parentheses();
      case TokenType::open_bracket:
        return brackets_.tuple();
      case TokenType::open_brace:
        return brackets_.object();
      case TokenType::end:
        return placeholder(builder_,
                           tokens_.fail(tokens_.peek(), "Missing expression",
                                        "expected an expression, but found the end of the input"));
      default:
        return invalid_expression();
    }
  }

  constexpr SyntaxIndex invalid_expression() {
    const Token token = tokens_.peek();
    const char* const detail =
        token.type == TokenType::less && tokens_.source().substr(token.begin).starts_with("<<")
            ? "a heredoc starts like <<EOT, with nothing after the name, not even a space"
            : "expected an expression";
    return placeholder(builder_, tokens_.fail(token, "Invalid expression", detail));
  }

  constexpr SyntaxIndex word() {
    const Token token = tokens_.read();
    if (tokens_.type() == TokenType::open_parenthesis || tokens_.type() == TokenType::double_colon)
      return brackets_.call(token);
    const std::string_view name = tokens_.text(token);
    SyntaxKind kind = SyntaxKind::reference;
    if (name == "null") kind = SyntaxKind::null;
    if (name == "true" || name == "false") kind = SyntaxKind::boolean;
    return builder_.add_named(kind, token.begin, token.end);
  }

  TokenStream tokens_{};
  SyntaxBuilder builder_;
  ExpressionReader& reader_;
  TemplateParser templates_;
  BracketParser brackets_;
};

}  // namespace tfpp::detail
