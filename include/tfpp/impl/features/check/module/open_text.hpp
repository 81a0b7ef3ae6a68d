// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/value_reader.hpp>
#include <tfpp/impl/language/syntax/parser.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Parses a stored expression or template.
inline ParsedSyntax parse_stored(const ValueReader& expression) {
  const ValueRef node = node_of(expression);
  return node.is_text() || node.is_template() ? parse_template(node.text())
                                              : parse_expression(node.text());
}

/// What is known about the result of a template: `web-${var.env}` starts with `web-`.
struct OpenText {
  /// The text before, between and after the unknown parts. There are at least two pieces.
  std::vector<std::string> pieces{};

  /// Returns nothing unless `expression` is a template that certainly yields a string.
  static std::optional<OpenText> of(const ValueReader& expression) {
    const ParsedSyntax parsed = parse_stored(expression);
    if (!parsed.ok() || parsed.tree().root().kind() != SyntaxKind::template_text)
      return std::nullopt;
    OpenText out{std::vector<std::string>(1)};
    for (const SyntaxNode part : parsed.tree().root()) {
      if (part.kind() == SyntaxKind::text) {
        out.pieces.back() += part.text();
      } else {
        out.pieces.emplace_back();
      }
    }
    if (out.pieces.size() == 1) return std::nullopt;
    return out;
  }

  [[nodiscard]] std::string joined_by(std::string_view unknown) const {
    std::string out;
    for (const std::string& piece : pieces)
      out.append(&piece == pieces.data() ? "" : unknown) += piece;
    return out;
  }

  [[nodiscard]] bool may_be(std::string_view text) const noexcept {
    return text.starts_with(pieces.front()) && text.ends_with(pieces.back());
  }
  /// Returns whether the result could convert to a number.
  [[nodiscard]] bool may_be_number() const noexcept {
    for (const std::string& piece : pieces)
      if (piece.find_first_not_of("0123456789+-.eE") != std::string::npos) return false;
    return true;
  }
};

}  // namespace tfpp::detail
