// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/document/expr/marks.hpp>
#include <tfpp/impl/document/view/text_role.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>
#include <tfpp/impl/tools/convert/cpp_expressions.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail::cpp {

/// Translates values to the fluent API.
class ValueTranslator {
 public:
  /// @param keeps_spelling whether expressions must be written back exactly, not just equivalently
  ValueTranslator(CodeScope& scope, bool keeps_spelling)
      : scope_(&scope), keeps_spelling_(keeps_spelling) {}

  /// Returns a translator that keeps the `comments` inside a value. They must outlive it.
  [[nodiscard]] ValueTranslator with(const CommentCalls& comments) const {
    ValueTranslator out = *this;
    out.comments_ = &comments;
    return out;
  }

  /// Returns the value of an argument or of a part, with the comments on it.
  [[nodiscard]] std::string commented(ValueRef at, grammar::Reading reading,
                                      bool is_braced = true) const {
    const ItemComments own = comments_on(at);
    return own.around(value(at, reading, is_braced && own.empty()));
  }

  /// @param is_braced whether an object can be written as bare braces
  [[nodiscard]] std::string value(ValueRef at, grammar::Reading reading,
                                  bool is_braced = true) const {
    if (!at.is_text() && !at.is_expression()) {
      bool has_odd_key = false;
      for (const MemberRef member : at.members())
        has_odd_key = has_odd_key ||
                      (member.key.is_text() && scope_->looks_like_mistake(member.key, reading));
      const std::string code =
          structure(at, is_braced && !has_odd_key, [&](ValueRef part, Part role) {
            return role == Part::key ? key(part, reading)
                                     : value(part, reading, role == Part::braced);
          });
      return has_odd_key ? called("as_is", {code}) : code;
    }
    const std::string code = scalar(at, reading);
    const bool has_dollar = at.is_expression() && has_stray_dollar(code);
    return has_dollar || scope_->looks_like_mistake(at, reading) ? called("as_is", {code}) : code;
  }

  /// Returns the elements of a list in bare braces.
  [[nodiscard]] std::string elements(ValueRef list, grammar::Reading reading) const {
    Pieces parts;
    for (const ValueRef element : list.elements())
      parts.push_back(value(element, reading, /*is_braced=*/false));
    return bracketed("{", parts, "}");
  }

  /// Returns the value as JSON spells it, for use with `raw`.
  [[nodiscard]] std::string json(ValueRef at, grammar::Reading reading,
                                 bool is_braced = true) const {
    if (!at.is_text() && !at.is_expression())
      return structure(at, is_braced, [&](ValueRef part, Part role) {
        return json(part, reading, role == Part::braced);
      });
    if (reading != grammar::Reading::expression || at.is_verbatim() || at.is_template())
      return literal(at.text());
    if (at.is_expression()) return literal(joined({"${", at.text(), "}"}));
    std::string escaped;
    text::append_template_escaped(escaped, at.text());
    return literal(escaped);
  }

  [[nodiscard]] CodeScope& scope() const noexcept { return *scope_; }
  [[nodiscard]] bool keeps_spelling() const noexcept { return keeps_spelling_; }

 private:
  /// A `braced` value may be an object in bare braces.
  enum class Part : std::uint8_t { key, value, braced };

  [[nodiscard]] ItemComments comments_on(ValueRef item) const {
    return comments_ == nullptr ? ItemComments() : comments_->on(item);
  }

  /// Translates a string or an expression.
  [[nodiscard]] std::string scalar(ValueRef at, grammar::Reading reading) const {
    const std::string_view text = at.text();
    const bool is_raw = at.is_verbatim() && text::has_template_markers(text);
    if (is_native(reading)) return traversal(text, reading);
    if (at.is_text()) return is_raw ? called("raw", {literal(text)}) : literal(text);
    const bool is_template_text = at.is_template();
    const ParsedSyntax parsed = is_template_text ? parse_template(text) : parse_expression(text);
    if (!parsed.ok() ||
        (keeps_spelling_ && to_expr(parsed.tree(), is_template_text).view().text != text))
      return called("raw", {json(at, reading)});
    // The builder would take this text for a placeholder of a loop variable.
    const bool is_kept = text.contains(loop_mark);
    const InnerComments comments(
        text, is_template_text ? Lexer::Start::template_text : Lexer::Start::expression);
    const std::size_t mark = scope_->mark();
    std::optional<std::string> code =
        is_kept ? std::nullopt : ExpressionTranslator(*scope_, parsed.tree(), comments).whole();
    if (code && comments.are_in(keeps_spelling_ ? "" : *code)) return std::move(*code);
    scope_->forget(mark);
    // Of the functions that take source text, only `raw` keeps its comments.
    if (!comments.are_in(""))
      return called("raw",
                    {is_template_text ? literal(text) : source_literal(joined({"${", text, "}"}))});
    return is_template_text ? called("template_expr", {literal(text)})
                            : called("expr", {source_literal(text)});
  }

  /// Translates anything but a string or expression.
  template <class Translate>
  [[nodiscard]] std::string structure(ValueRef at, bool is_braced,
                                      const Translate& translate) const {
    if (at.is_null()) return "nullptr";
    if (at.tag() == Tag::boolean) return at.is_true() ? "true" : "false";
    if (at.tag() == Tag::number) return number_literal(at.text());
    Pieces parts;
    for (const ValueRef element : at.elements())
      parts.push_back(comments_on(element).around(translate(element, Part::value)));
    for (const MemberRef member : at.members()) {
      const std::string name = translate(member.key, Part::key);
      const ItemComments own = comments_on(member.value);
      parts.push_back(entry_of(
          name, own.around(translate(member.value, own.empty() ? Part::braced : Part::value))));
    }
    const std::string end = comments_ == nullptr ? "" : call_for_end(comments_->at_end_of(at));
    if (at.is_list()) return bracketed("List{", parts, "}") + end;
    return bracketed(is_braced && !parts.empty() && end.empty() ? "{" : "Object{", parts, "}") +
           end;
  }

  [[nodiscard]] std::string key(ValueRef at, grammar::Reading reading) const {
    if (at.is_text()) return literal(at.text());
    // A key is text or an `Expr`, never a block.
    const std::optional<CodeObject> object = scope_->object(at.text());
    if (object && object->is_block && !at.is_template()) return object->code + ".ref()";
    return ValueTranslator(*scope_, /*keeps_spelling=*/false).value(at, reading);
  }

  [[nodiscard]] std::string traversal(std::string_view text, grammar::Reading reading) const {
    if (const std::optional<CodeObject> object = scope_->object(text)) return object->code;
    if (has_line_break(text) && reading == grammar::Reading::type_expression)
      return source_literal(text);
    if (reading == grammar::Reading::traversal || reading == grammar::Reading::traversal_list)
      return literal(text);
    const ParsedSyntax parsed = parse_expression(text);
    if (!parsed.ok() || parsed.tree().root().kind() != SyntaxKind::reference ||
        to_expr(parsed.tree(), /*is_template=*/false).view().text != text)
      return literal(text);
    return ExpressionTranslator(*scope_, parsed.tree()).whole().value_or(literal(text));
  }

  CodeScope* scope_;
  bool keeps_spelling_;
  const CommentCalls* comments_ = nullptr;
};

}  // namespace tfpp::detail::cpp
