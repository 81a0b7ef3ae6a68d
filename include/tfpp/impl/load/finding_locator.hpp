// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/document.hpp>
#include <tfpp/impl/base/text/json_string.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/impl/language/hcl/text.hpp>
#include <tfpp/impl/load/json/scanner.hpp>
#include <tfpp/impl/load/json/source_text.hpp>
#include <tfpp/impl/load/problem.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

/// Turns the findings in a loaded document into diagnostics with lines, columns and addresses.
/// Construction scans the text again, so defer it until there is something to report.
class FindingLocator {
 public:
  explicit FindingLocator(const Document& document, JsonRoot root = JsonRoot::container)
      : document_(document),
        source_(DocumentAccess::source(document).name, DocumentAccess::source(document).text,
                DocumentAccess::source(document).syntax),
        scan_(is_native() ? JsonScan() : scan_json(source_.text(), root)) {}

  [[nodiscard]] const JsonScan& scan() const noexcept { return scan_; }

  [[nodiscard]] Diagnostic locate(const JsonProblem& finding) const {
    Diagnostic diagnostic = to_diagnostic(finding);
    source_.locate(diagnostic, finding.begin, finding.end);
    return diagnostic;
  }

  [[nodiscard]] Diagnostic locate(const LoadProblem& finding) const {
    Diagnostic diagnostic = to_diagnostic(finding);
    if (finding.block != LoadProblem::no_offset)
      diagnostic.address =
          BlockAddress::of(tape_of(document_).cursor<BlockRef>(finding.block)).text();
    if (finding.earlier != no_token) diagnostic.related = range(finding.earlier);
    if (is_native() && finding.token != no_token) {
      const bool is_whole = finding.begin == LoadProblem::no_offset;
      const std::size_t begin = finding.token + (is_whole ? 0 : finding.begin);
      source_.locate(diagnostic, begin, is_whole ? native_word_end(begin) : begin + finding.size);
    }
    if (finding.token >= scan_.tokens.size()) return diagnostic;
    const JsonToken& token = scan_.tokens[finding.token];
    if (finding.begin == LoadProblem::no_offset) {
      source_.locate(diagnostic, token.begin, token.end);
    } else {
      const std::string_view quoted = spelling(token);
      source_.locate(diagnostic, token.begin + offset_in_json_string(quoted, finding.begin),
                     token.begin + offset_in_json_string(quoted, finding.begin + finding.size));
    }
    return diagnostic;
  }

  /// Returns the range of a token, or an empty range if there is no such token.
  [[nodiscard]] SourceRange range(TokenIndex token) const {
    if (is_native() && token != no_token) return source_.range(token, native_word_end(token));
    if (token >= scan_.tokens.size()) return {};
    return source_.range(scan_.tokens[token].begin, scan_.tokens[token].end);
  }

  /// Returns the first property named `item` at any depth of the body that starts at `body`.
  /// Returns `body` if `item` is empty or is not found.
  [[nodiscard]] TokenIndex find_item(TokenIndex body, std::string_view item) const {
    using enum JsonTokenType;
    if (item.empty() || body == no_token) return body;
    if (is_native()) return find_native_item(body, item);
    std::size_t depth = 0;
    for (TokenIndex i = body; i < scan_.tokens.size(); ++i) {
      const JsonToken& token = scan_.tokens[i];
      if (token.type == object_begin || token.type == array_begin) ++depth;
      if ((token.type == object_end || token.type == array_end) && --depth == 0) break;
      if (token.type == name && decode_json_string(spelling(token)) == item) return i;
    }
    return body;
  }

  /// Returns the first element of the array that follows the name `property`, or `property` itself
  /// if no array follows.
  [[nodiscard]] TokenIndex first_element(TokenIndex property) const noexcept {
    const bool is_list = std::size_t{property} + 2 < scan_.tokens.size() &&
                         scan_.tokens[property].type == JsonTokenType::name &&
                         scan_.tokens[property + 1].type == JsonTokenType::array_begin;
    return is_list ? property + 2 : property;
  }

 private:
  [[nodiscard]] bool is_native() const noexcept {
    return DocumentAccess::source(document_).syntax == Syntax::native;
  }

  /// Returns the end of the token or string literal that starts at `begin`.
  [[nodiscard]] std::size_t native_word_end(std::size_t begin) const {
    Lexer lexer(source_.text().substr(begin), Lexer::Start::expression);
    if (lexer.next().type == TokenType::open_quote)
      while (lexer.next().type == TokenType::literal) {
      }
    return begin + lexer.token().end;
  }

  [[nodiscard]] TokenIndex find_native_item(TokenIndex block, std::string_view item) const {
    using enum TokenType;
    Lexer lexer(source_.text().substr(block), Lexer::Start::expression);
    int depth = 0;
    for (TokenType before = end; lexer.next().type != end; before = lexer.token().type) {
      const Token& token = lexer.token();
      depth += nesting_change(token.type);
      if (depth == 0 && token.type == close_brace) break;
      const bool starts_item =
          before == line_break || before == line_comment || before == open_brace;
      if (starts_item && lexer.text(token) == item)
        return block + static_cast<TokenIndex>(token.begin);
    }
    return block;
  }

  [[nodiscard]] std::string_view spelling(const JsonToken& token) const {
    return source_.text().substr(token.begin, token.end - token.begin);
  }

  const Document& document_;
  SourceText source_;
  JsonScan scan_;
};

}  // namespace tfpp::detail
