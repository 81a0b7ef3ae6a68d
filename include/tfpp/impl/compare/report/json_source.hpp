// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/base/text/json_string.hpp>
#include <tfpp/impl/language/hcl/text.hpp>
#include <tfpp/impl/language/syntax/printer.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Splits a string that may hold JSON into tokens. Its interpolations stay whole, also those
/// outside a JSON string, as in `{"port": ${var.port}}`.
class JsonSource {
 public:
  struct Token {
    /// One of `{}[],:`, a quote for a string, `$` for an interpolation, `0` for a number or a
    /// keyword, and `\0` at the end or after an error.
    char kind = '\0';
    /// The range in `source()`.
    std::size_t begin = 0;
    std::size_t end = 0;
    /// For a value, its HCL. For an interpolation, the expression inside it.
    std::string hcl{};
  };

  /// @param has_templates Whether the strings are templates, as in a `.tf.json` file.
  JsonSource(std::string_view json, bool has_templates)
      : source_(json), has_templates_(has_templates) {}

  /// Reads the JSON that a string or a template yields. A directive makes it invalid.
  JsonSource(const SyntaxTree& tree, const SyntaxNode& text) {
    if (text.kind() == SyntaxKind::text) source_ = text.text();
    for (const SyntaxNode piece : text) {
      if (piece.kind() == SyntaxKind::template_if || piece.kind() == SyntaxKind::template_for) {
        source_ = "?";
        interpolations_.clear();
        return;
      }
      if (piece.kind() == SyntaxKind::text) {
        source_ += piece.text();
        continue;
      }
      const std::size_t begin = source_.size();
      SyntaxPrinter(source_ += "${", tree).print(piece);
      source_ += '}';
      interpolations_.push_back({begin, source_.size()});
    }
  }

  [[nodiscard]] const std::string& source() const noexcept { return source_; }
  [[nodiscard]] bool has_templates() const noexcept { return has_templates_; }

  /// Returns the text from the start of `token` to the end of the last token.
  [[nodiscard]] std::string_view read_since(const Token& token) const {
    return std::string_view(source_).substr(token.begin, at_ - token.begin);
  }

  /// Returns whether only white space is left.
  [[nodiscard]] bool at_end() const noexcept {
    return source_.find_first_not_of(spaces, at_) == std::string::npos;
  }

  Token next() {
    if (at_end()) return {};
    at_ = source_.find_first_not_of(spaces, at_);
    Token token{.kind = source_[at_], .begin = at_};
    if (const std::string_view inner = take_interpolation(); !inner.empty()) {
      token.hcl = inner.substr(2, inner.size() - 3);
    } else if (token.kind == '"') {
      if (!read_string(token.hcl)) return {};
    } else if (std::string_view("{}[],:").contains(token.kind)) {
      ++at_;
    } else {
      token.kind = '0';
      if (!read_word(token.hcl)) return {};
    }
    token.end = at_;
    return token;
  }

 private:
  static constexpr const char* spaces = " \t\r\n";

  /// Passes the interpolation that starts here, and returns it with its braces.
  std::string_view take_interpolation() noexcept {
    if (next_ == interpolations_.size() || interpolations_[next_].begin != at_) return {};
    const TextSpan found = interpolations_[next_++];
    at_ = found.end;
    return found.in(source_);
  }

  bool read_string(std::string& hcl) {
    const std::size_t start = at_++;
    std::string literal;
    const auto finish_literal = [&] {
      text::append_quoted_text(hcl, literal);
      literal.clear();
    };
    hcl = '"';
    while (at_ < source_.size() && source_[at_] != '"') {
      if (const std::string_view inner = take_interpolation(); !inner.empty()) {
        finish_literal();
        hcl += inner;
        continue;
      }
      const JsonCharacter character = read_json_character(std::string_view(source_).substr(at_));
      if (character.error != StringError::none) return false;
      text::encode_utf8(character.code, [&](char byte) { literal += byte; });
      at_ += character.size;
    }
    if (at_ == source_.size()) return false;
    ++at_;
    finish_literal();
    hcl += '"';
    if (has_templates_) hcl = as_hcl(decode_json_string(source_.substr(start, at_ - start)), hcl);
    return true;
  }

  /// Returns a template as an expression, or `literal` if it does not parse.
  static std::string as_hcl(const std::string& source, const std::string& literal) {
    const ParsedSyntax parsed = parse_template(source);
    if (!parsed.ok()) return literal;
    std::string out;
    SyntaxPrinter(out, parsed.tree()).print();
    return out;
  }

  bool read_word(std::string& hcl) {
    const std::size_t end = source_.find_first_of(" \t\r\n,]}", at_);
    hcl = source_.substr(at_, end - at_);
    at_ += hcl.size();
    if (hcl == "true" || hcl == "false" || hcl == "null") return true;
    const std::string_view digits = std::string_view(hcl).substr(hcl[0] == '-' ? 1 : 0);
    const ParsedSyntax parsed = parse_expression(digits);
    return parsed.ok() && parsed.tree().root().kind() == SyntaxKind::number &&
           digits.find_first_not_of("0123456789.eE+-") == std::string_view::npos;
  }

  std::string source_{};
  PlainArray<TextSpan> interpolations_{};
  bool has_templates_ = false;
  std::size_t at_ = 0;
  /// The first interpolation that has not been passed.
  std::size_t next_ = 0;
};

}  // namespace tfpp::detail
