// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/expr/native.hpp>
#include <tfpp/hcl/text.hpp>
#include <tfpp/value.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Takes apart a call of Terraform's `merge`.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// The arguments of an expression that calls `merge`. Any other expression has none.
class MergeCall {
 public:
  explicit MergeCall(const Expr& call) : text_(call.view().text), parsed_(parse_expression(text_)) {
    const SyntaxNode root = parsed_.tree().root();
    if (!parsed_.ok() || root.kind() != SyntaxKind::call || root.text() != "merge" ||
        root.expands())
      return;
    for (const SyntaxNode argument : root) arguments_.push_back(argument);
  }
  MergeCall(const MergeCall&) = delete;
  MergeCall& operator=(const MergeCall&) = delete;
  ~MergeCall() = default;

  /// Returns the last of several arguments, if it is an object that is written out.
  [[nodiscard]] std::optional<Value> last_object() const {
    if (!has_last_object()) return std::nullopt;
    return value_of(arguments_.back());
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
    return Expr::from_native(std::move(out), Precedence::primary);
  }

  /// Returns the call with another last argument, unless that would lose line breaks or comments.
  [[nodiscard]] std::optional<Expr> with_last(const Expr& argument) const {
    const TextSpan span{arguments_.back().begin_offset(), arguments_.back().end_offset()};
    if (has_layout(span.in(text_))) return std::nullopt;
    text::ShortText out;
    out += TextSpan{0, span.begin}.in(text_);
    out += argument.view().text;
    out += TextSpan{span.end, text_.size()}.in(text_);
    return Expr::from_native(std::move(out), Precedence::primary);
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
          value.view().text.find(joined({"try(", sought.view().text})) == std::string_view::npos)
        return false;
    }
    return true;
  }

 private:
  [[nodiscard]] bool has_last_object() const noexcept {
    return arguments_.size() > 1 && arguments_.back().kind() == SyntaxKind::object;
  }

  [[nodiscard]] Expr printed(const SyntaxNode& node) const {
    text::ShortText out;
    SyntaxPrinter(out, parsed_.tree()).print(node);
    return Expr::from_native(std::move(out), precedence_of(node));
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

  std::string text_;
  ParsedSyntax parsed_;
  std::vector<SyntaxNode> arguments_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
