// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/functions.hpp>
#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/api/document/view/value_reader.hpp>
#include <tfpp/impl/base/text/replaced_spans.hpp>
#include <tfpp/impl/features/edit/marked_keys.hpp>
#include <tfpp/impl/language/hcl/text.hpp>
#include <tfpp/impl/language/syntax/printer.hpp>
#include <tfpp/value.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Takes apart a call of Terraform's `merge`.
namespace tfpp::detail {

/// The arguments of an expression that calls `merge`. Any other expression has none.
class MergeCall {
 public:
  /// The variable in `[for _base in [BASE] : BODY][0]`, which lets BODY read BASE several times.
  static constexpr std::string_view base_name = "_base";

  explicit MergeCall(Expr call)
      : call_(std::move(call)), text_(call_.view().text), parsed_(parse_expression(text_)) {
    const SyntaxNode root = parsed_.tree().root();
    if (!parsed_.ok() || root.kind() != SyntaxKind::call || root.text() != "merge" ||
        root.expands())
      return;
    for (const SyntaxNode argument : root) arguments_.push_back(argument);
  }
  MergeCall(const MergeCall&) = delete;
  MergeCall& operator=(const MergeCall&) = delete;
  ~MergeCall() = default;

  /// Returns the last of several arguments, if it is an object that is written out. The result is
  /// empty if no key of `added` can be among its own, because converting them all is slow.
  [[nodiscard]] std::optional<Value> members_to_merge_with(const ValueReader& added) const {
    if (!has_last_object()) return std::nullopt;
    const SyntaxNode object = arguments_.back();
    // An object on one line in another style is printed anew, so that its spacing stays even.
    const std::string_view own = span_of(object).in(text_);
    if (!has_layout(own) && !own.starts_with("{ ")) return value_of(object);
    for (const ObjectMember& member : added.members())
      if (!constant_name(member)) return value_of(object);
    for (SyntaxNode::Iterator key = object.begin(); key != object.end(); ++ ++key)
      if ((*key).kind() != SyntaxKind::text || find_member(added, (*key).text()).key.exists())
        return value_of(object);
    return Object();
  }

  /// Returns what the arguments before the last yield. There must be some.
  [[nodiscard]] Expr without_last() const {
    if (arguments_.size() == 2) return printed(arguments_[0]);
    text::ShortText out;
    for (std::size_t i = 0; i + 1 < arguments_.size(); ++i) {
      out += std::string_view(i == 0 ? "merge(" : ", ");
      out += printed(arguments_[i]).view().text;
    }
    out += ')';
    return from_native(std::move(out), Precedence::primary);
  }

  /// Returns the call with other members in its last argument, unless that would lose line breaks
  /// or comments.
  /// @param old the result of `members_to_merge_with`; if it is empty, all members are appended
  /// @param members those of `old`, changed or not, and then the new ones
  [[nodiscard]] std::optional<Expr> with_last(const ValueReader& old,
                                              const ValueReader& members) const {
    const SyntaxNode object = arguments_.back();
    if (const std::string_view own = span_of(object).in(text_); !has_layout(own)) {
      if (!old.empty() || object.empty()) return replaced(span_of(object), members.as_expr());
      const std::string_view start = without_outer_space(own.substr(0, own.size() - 1));
      return replaced(span_of(object),
                      from_text(joined({start, start.ends_with(',') ? " " : ", ",
                                        without_outer_space(to_native(members).substr(1))})));
    }
    std::vector<SyntaxNode> parts;
    for (const SyntaxNode part : object) parts.push_back(part);
    if ((!old.empty() && parts.size() != 2 * old.size()) || !starts_line(object.end_offset() - 1))
      return std::nullopt;

    detail::text::ReplacedSpans edits(text_);
    std::string added;
    const auto earlier = old.members();
    std::size_t index = 0;
    for (const ObjectMember& member : members.members()) {
      if (index == old.size()) {
        added += line_for(member, object, parts);
        continue;
      }
      const SyntaxNode value = parts[2 * index + 1];
      const TextSpan span = span_of(value);
      const std::string text = to_native(member.value);
      if (text == to_native(earlier[index++].value)) continue;
      if (has_layout(span.in(text_)) || Access::has(value, enclosed)) return std::nullopt;
      edits.replace(span.begin, span.end, text);
    }
    const std::size_t closing = line_begin(object.end_offset() - 1);
    edits.replace(closing, closing, added);
    return from_text(std::move(edits).result().value_or(std::string(text_)));
  }

  /// Returns a call that merges one more argument. On one line, an earlier copy of that is dropped,
  /// because it has no effect any more.
  /// @param single a call of `merge` with that argument alone
  [[nodiscard]] Expr followed_by(const Expr& single) const {
    const MergeCall added(single);
    const std::string_view rest = added.text_.substr(std::string_view("merge(").size());
    const bool are_calls = !arguments_.empty() && !added.arguments_.empty();
    if (are_calls && has_layout(text_) && text_.starts_with("merge") && text_.ends_with(')'))
      return with_added_line(without_outer_space(rest.substr(0, rest.size() - 1)));
    text::ShortText out;
    if (!are_calls || has_layout(text_)) {
      const Expr nested = fn::merge(call_);
      out += nested.view().text.substr(0, nested.view().text.size() - 1);
      out += std::string_view(", ");
    } else {
      const Expr repeated = added.printed(added.arguments_[0]);
      out += std::string_view("merge(");
      for (const SyntaxNode& argument : arguments_) {
        const Expr own = printed(argument);
        if (own.view().text == repeated.view().text) continue;
        out += own.view().text;
        out += std::string_view(", ");
      }
    }
    out += rest;
    return from_native(std::move(out), Precedence::primary);
  }

  /// Returns `body`, in which `base_name` stands for `base`.
  [[nodiscard]] static Expr naming(const Expr& base, const Expr& body) {
    const Value list = List{base};
    const Expr bases = ValueReader(node_of(list), {}).as_expr();
    return from_text(
        joined({"[for ", base_name, " in ", bases.view().text, " : ", body.view().text, "][0]"}));
  }

  /// Returns the body, if this is a result of `naming`.
  [[nodiscard]] std::optional<Expr> named_body() const {
    const std::optional<TextSpan> span = body_span();
    if (!span) return std::nullopt;
    return from_text(span->in(text_));
  }

  /// Returns a result of `naming` with another body.
  [[nodiscard]] Expr with_named_body(const Expr& body) const {
    const std::optional<TextSpan> span = body_span();
    return span ? replaced(*span, body) : call_;
  }

  /// Returns whether `added` is the last argument, or is followed only by the object that restores
  /// the nested members of the first argument.
  [[nodiscard]] bool ends_with(const Expr& added) const {
    const ParsedSyntax parsed = parse_expression(added.view().text);
    if (arguments_.empty() || added.view().is_template || !parsed.ok()) return false;
    const Expr sought = to_expr(parsed.tree(), false);
    if (printed(arguments_.back()).view().text == sought.view().text) return true;
    if (arguments_.size() != 3 || !has_last_object() ||
        printed(arguments_[1]).view().text != sought.view().text)
      return false;
    const SyntaxNode nested = arguments_.back();
    for (SyntaxNode::Iterator child = nested.begin(); child != nested.end(); ++child) {
      const Expr value = printed(*++child);
      if (!value.view().text.starts_with("merge(") ||
          !value.view().text.contains(joined({"try(", sought.view().text})))
        return false;
    }
    return true;
  }

 private:
  static TextSpan span_of(const SyntaxNode& node) {
    return {node.begin_offset(), node.end_offset()};
  }

  static Expr from_text(std::string_view source) {
    return from_native(text::ShortText(source), Precedence::primary);
  }

  [[nodiscard]] std::size_t line_begin(std::size_t at) const noexcept {
    return text_.substr(0, at).rfind('\n') + 1;
  }
  [[nodiscard]] std::string_view indentation(std::size_t at) const noexcept {
    const std::string_view line = text_.substr(line_begin(at));
    return line.substr(0, line.find_first_not_of(" \t"));
  }
  [[nodiscard]] bool starts_line(std::size_t at) const noexcept {
    return line_begin(at) != 0 && line_begin(at) + indentation(at).size() == at;
  }

  /// Spells a new member for an object of several lines, whose keys and values are `parts`.
  [[nodiscard]] std::string line_for(const ObjectMember& member, const SyntaxNode& object,
                                     const std::vector<SyntaxNode>& parts) const {
    Object single;
    set_member(single, member, member.value.to_value());
    const std::string text = to_native(single);
    const std::size_t sample = parts.empty() ? object.end_offset() - 1 : parts[0].begin_offset();
    return joined({indentation(sample),
                   without_outer_space(std::string_view(text).substr(1, text.size() - 2)), "\n"});
  }

  /// Returns the call with one more argument, and with all its lines and comments.
  [[nodiscard]] Expr with_added_line(std::string_view argument) const {
    const std::size_t closing = text_.size() - 1;
    Token last;
    for (Lexer lexer(text_, Lexer::Start::expression); lexer.next().begin < closing;) {
      const TokenType type = lexer.token().type;
      if (type != TokenType::line_break && type != TokenType::line_comment) last = lexer.token();
    }
    const bool has_comma = last.type == TokenType::comma;
    // The argument may end with a comment.
    const std::string_view end = is_self_contained(argument) ? "" : "\n";
    const std::string start = joined({text_.substr(0, last.end), has_comma ? "" : ","});
    if (!starts_line(closing))
      return from_text(
          joined({start, TextSpan{last.end, closing}.in(text_), " ", argument, end, ")"}));
    return from_text(
        joined({start, TextSpan{last.end, line_begin(closing)}.in(text_),
                indentation(arguments_.back().begin_offset()), argument,
                has_comma && end.empty() ? ",\n" : "\n", text_.substr(line_begin(closing))}));
  }

  [[nodiscard]] Expr replaced(TextSpan span, const Expr& part) const {
    return from_text(
        joined({text_.substr(0, span.begin), part.view().text, text_.substr(span.end)}));
  }

  [[nodiscard]] std::optional<TextSpan> body_span() const {
    constexpr std::string_view end = "][0]";
    if (!parsed_.ok() || !text_.starts_with(joined({"[for ", base_name, " in ["})) ||
        !text_.ends_with(end) || parsed_.tree().root().kind() != SyntaxKind::postfix)
      return std::nullopt;
    const SyntaxNode loop = *parsed_.tree().root().begin();
    if (loop.kind() != SyntaxKind::for_tuple) return std::nullopt;
    SyntaxNode::Iterator child = loop.begin();
    const SyntaxNode body = *++ ++child;
    const TextSpan span = span_of(body);
    const bool is_last = body.kind() == SyntaxKind::call && span.end + end.size() == text_.size();
    return is_last ? std::optional(span) : std::nullopt;
  }

  [[nodiscard]] bool has_last_object() const noexcept {
    return arguments_.size() > 1 && arguments_.back().kind() == SyntaxKind::object;
  }

  [[nodiscard]] Expr printed(const SyntaxNode& node) const {
    text::ShortText out;
    SyntaxPrinter(out, parsed_.tree()).print(node);
    return from_native(std::move(out), precedence_of(node));
  }

  [[nodiscard]] Value value_of(const SyntaxNode& node) const {
    if (node.kind() == SyntaxKind::null) return nullptr;
    if (node.kind() != SyntaxKind::object) return printed(node);
    Object object;
    for (SyntaxNode::Iterator child = node.begin(); child != node.end(); ++child) {
      const SyntaxNode key = *child;
      const Value value = value_of(*++child);
      if (key.kind() == SyntaxKind::text) {
        object.set(key.text(), value);
      } else {
        object.set(printed(key), value);
      }
    }
    return object;
  }

  Expr call_;
  std::string_view text_;
  ParsedSyntax parsed_;
  std::vector<SyntaxNode> arguments_{};
};

}  // namespace tfpp::detail
