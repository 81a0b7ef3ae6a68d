// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/write/hcl_strings.hpp>
#include <tfpp/impl/features/templates/render/code.hpp>
#include <tfpp/impl/features/templates/render/name_uses.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Prints a string template, in which known interpolations have become literal text.
class StringTemplatePrinter {
 public:
  using PrintTerm = FunctionRef<Code(const Term&, const TypeRequirements&)>;

  /// @param print prints the expressions that remain; only the constructor calls it
  StringTemplatePrinter(const Term& text, NameUses& uses, PrintTerm print)
      : term_(text), uses_(uses), print_(print) {
    append(text);
  }

  /// Returns the interpolated term if it is all that remains of `text`, or else null.
  static const Term* lone_term(const Term& text) {
    if (text.form != TermForm::string_template)
      return literal_of(text) || is_directive(text) ? nullptr : &text;
    const Term* lone = nullptr;
    for (const TermPart& part : text.parts()) {
      if (is_empty(part.term)) continue;
      if (lone != nullptr) return nullptr;
      lone = &part.term;
    }
    return lone == nullptr ? nullptr : lone_term(*lone);
  }

  /// Returns the template as JSON has it.
  [[nodiscard]] std::string unquoted() const {
    return joined_pieces(text::append_template_escaped);
  }

  [[nodiscard]] Code quoted() const {
    return {joined({"\"", joined_pieces(text::append_quoted_text), "\""})};
  }

  /// Returns a quoted string if a heredoc cannot hold the text.
  [[nodiscard]] Code heredoc() const {
    for (const Piece& piece : pieces_)
      if (piece.sequence.contains("<<")) return quoted();
    std::string source = unquoted();
    const bool ends_in_directive = pieces_.size() > 1 && pieces_.back().literal.empty() &&
                                   pieces_[pieces_.size() - 2].sequence.starts_with('%');
    if (ends_in_directive) source.replace(source.size() - 1, 1, "~}\n");
    StringOutput out(source.size());
    if (!append_heredoc(out, source, term_.heredoc_margin)) return quoted();
    return {out.take()};
  }

 private:
  /// A literal, and the interpolation or the directive after it. The last piece has neither.
  struct Piece {
    std::string literal{};
    std::string sequence{};
  };

  /// Returns the text of a constant. Unlike `string_of`, this also works for a constant that is
  /// marked as an error, such as the string in `for_each = "80"`.
  static std::optional<std::string> literal_of(const Term& term) {
    if (term.form != TermForm::constant) return std::nullopt;
    return string_of(constant_term(term.value));
  }

  static bool is_directive(const Term& term) {
    return term.source && term.form != TermForm::constant &&
           term.node().kind() >= SyntaxKind::template_if;
  }

  static bool is_empty(const Term& term) {
    if (term.form != TermForm::string_template) return literal_of(term) == "";
    return std::ranges::all_of(term.parts(), is_empty, &TermPart::term);
  }

  void append(const Term& term) {
    if (term.form == TermForm::string_template) {
      for (const TermPart& part : term.parts()) append(part.term);
    } else if (const std::optional<std::string> literal = literal_of(term)) {
      pieces_.back().literal += *literal;
    } else if (!is_directive(term)) {
      append_sequence(joined({"${", print_(term, {}).as_argument(), "}"}));
    } else if (term.form == TermForm::loop) {
      append_loop(term);
    } else {
      append_condition(term);
    }
  }

  void append_sequence(std::string sequence) {
    pieces_.back().sequence = std::move(sequence);
    pieces_.emplace_back();
  }

  void append_condition(const Term& term) {
    append_sequence(joined({"%{ if ", print_(term.part(0), {}).as_operand(), " }"}));
    append(term.part(1));
    if (string_of(term.part(2)) != "") {
      append_sequence("%{ else }");
      append(term.part(2));
    }
    append_sequence("%{ endif }");
  }

  void append_loop(const Term& loop) {
    const std::size_t head = pieces_.size() - 1;
    append_sequence({});
    const TypeRequirements requirements = uses_.within(loop, [&] { append(loop.part(1)); });
    append_sequence("%{ endfor }");
    std::string names;
    for (const SyntaxNode child : loop.node()) {
      if (child.kind() != SyntaxKind::name) break;
      if (!names.empty()) names += ", ";
      names += child.text();
    }
    pieces_[head].sequence =
        joined({"%{ for ", names, " in ", print_(loop.part(0), requirements).as_operand(), " }"});
  }

  [[nodiscard]] std::string joined_pieces(void (*escape)(std::string&, std::string_view)) const {
    std::string out;
    for (const Piece& piece : pieces_) {
      // A `$` before `${` would escape it.
      const std::string_view literal = piece.literal;
      const std::size_t kept = text::size_before_marker(literal, piece.sequence[0]);
      escape(out, literal.substr(0, kept));
      if (kept != literal.size()) out += joined({"${\"", literal.substr(kept), "\"}"});
      out += piece.sequence;
    }
    return out;
  }

  const Term& term_;
  NameUses& uses_;
  PrintTerm print_;
  std::vector<Piece> pieces_{Piece()};
};

}  // namespace tfpp::detail
