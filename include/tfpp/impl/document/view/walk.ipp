// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/tape/tape_encoder.hpp>
#include <tfpp/impl/document/view/walk.hpp>

#include <optional>
#include <string_view>

namespace tfpp::detail {

TFPP_INLINE TextRole role_at(const ValuePosition& position) noexcept {
  const ValueRef value = node_of(position.value);
  if (!value.is_text() && !value.is_expression()) return TextRole::data;
  return role_of(value, place_of(position.value).reading, position.is_key);
}

TFPP_INLINE std::optional<Expr> expression_at(const ValuePosition& position) {
  const TextRole role = role_at(position);
  if (role == TextRole::data || role == TextRole::provider) return std::nullopt;
  const ValueRef value = node_of(position.value);
  if (value.is_expression()) return Expr(expression_of(value));
  const bool is_template_text = role == TextRole::template_text;
  const ParsedSyntax parsed =
      is_template_text ? parse_template(value.text()) : parse_expression(value.text());
  if (!parsed.ok()) return std::nullopt;
  if (is_template_text && parsed.tree().root().kind() == SyntaxKind::text) return std::nullopt;
  return to_expr(parsed.tree(), is_template_text);
}

}  // namespace tfpp::detail
