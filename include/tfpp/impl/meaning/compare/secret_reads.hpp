// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/expr/visit.hpp>
#include <tfpp/impl/language/syntax/parser.hpp>
#include <tfpp/impl/meaning/secrets/secret_nodes.hpp>

#include <cstdint>

/// Counts the references that yield a secret. If one version of a value has fewer of them, it may
/// have the secret written out, as in `"hunter22" -> var.password`.
namespace tfpp::detail {

inline std::uint32_t secret_reads_in(const SyntaxNode& expression, const SecretNodes& secret) {
  std::uint32_t count = 0;
  if (!secret.reads_secret) return count;
  visit(expression, [&](const SyntaxNode& part) {
    if (part.kind() == SyntaxKind::reference && secret.reads_secret(part)) ++count;
  });
  return count;
}

inline std::uint32_t secret_reads_in(ValueRef value, const SecretNodes& secret) {
  std::uint32_t count = 0;
  for (const ValueRef part : value.parts()) count += secret_reads_in(part, secret);
  if (!value.is_expression() || !secret.reads_secret) return count;
  const ParsedSyntax parsed =
      value.is_template() ? parse_template(value.text()) : parse_expression(value.text());
  return parsed.ok() ? secret_reads_in(parsed.tree().root(), secret) : 0;
}

}  // namespace tfpp::detail
