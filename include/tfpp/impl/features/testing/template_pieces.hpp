// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/operators.hpp>
#include <tfpp/impl/features/check/module/open_text.hpp>
#include <tfpp/impl/features/testing/syntax_value.hpp>
#include <tfpp/value.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Joins texts, expressions and templates into one string template.
class TemplatePieces {
 public:
  /// Returns whether `node` is a template without directives.
  static bool fits(const SyntaxNode& node) {
    for (const SyntaxNode part : node)
      if (part.kind() == SyntaxKind::template_if || part.kind() == SyntaxKind::template_for)
        return false;
    return node.kind() == SyntaxKind::template_text;
  }

  void add(std::string_view text) { known_.pieces.back() += text; }
  void add(const SyntaxNode& part, const SyntaxTree& tree) {
    if (part.kind() == SyntaxKind::text) {
      add(part.text());
    } else if (fits(part)) {
      for (const SyntaxNode inner : part) add(inner, tree);
    } else {
      unknown_.emplace_back(SyntaxValue{part, tree}.expression().view().text);
      known_.pieces.emplace_back();
    }
  }

  [[nodiscard]] const OpenText& known() const noexcept { return known_; }

  /// Returns the template, or a string if all pieces are known.
  [[nodiscard]] Value value() const {
    if (unknown_.empty()) return as_is(known_.pieces.front());
    std::string out = "\"";
    // An interpolation that stands alone does not convert its value to a string.
    if (unknown_.size() == 1 && known_.joined_by("").empty()) out += "${\"\"}";
    for (std::size_t i = 0; i < known_.pieces.size(); ++i) {
      const std::string quoted = to_native(as_is(known_.pieces[i]));
      const bool is_plain = quoted.starts_with('"') && !known_.pieces[i].ends_with('$');
      out += is_plain ? quoted.substr(1, quoted.size() - 2) : joined({"${", quoted, "}"});
      if (i < unknown_.size()) out += joined({"${", unknown_[i], "}"});
    }
    return Expr(ExprView{out += '"', Precedence::primary});
  }

 private:
  OpenText known_{std::vector<std::string>(1)};
  /// The source of the interpolations between the known pieces.
  std::vector<std::string> unknown_{};
};

}  // namespace tfpp::detail
