// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/view/walk.hpp>

#include <optional>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE std::string_view iterator_of(const char* dynamic) noexcept {
  const char* named = argument_item_of(dynamic, "iterator");
  return named != nullptr ? text_of(value_of_argument(named))
                          : text_of(after_value(type_of_block(dynamic)));
}

TFPP_INLINE TextRole role_at(const ValuePosition& position) noexcept {
  const Node node = read_node(position.value.node());
  if (node.tag != Tag::text && node.tag != Tag::expression) return TextRole::data;
  return role_of(node, position.value.place().reading, position.is_key);
}

TFPP_INLINE std::optional<Expr> expression_at(const ValuePosition& position) {
  const TextRole role = role_at(position);
  if (role == TextRole::data || role == TextRole::provider) return std::nullopt;
  const char* at = position.value.node();
  const Node node = read_node(at);
  if (node.tag == Tag::expression) {
    return Expr(ExprView{text_of(at, node), static_cast<Precedence>(node.aux),
                         (node.flags & is_template) != 0});
  }
  const bool is_template_text = role == TextRole::template_text;
  const ParsedSyntax parsed =
      is_template_text ? parse_template(text_of(at, node)) : parse_expression(text_of(at, node));
  if (!parsed.ok()) return std::nullopt;
  if (is_template_text && parsed.tree().root().kind() == SyntaxKind::text) return std::nullopt;
  return to_expr(parsed.tree(), is_template_text);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
