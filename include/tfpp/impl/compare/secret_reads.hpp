// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/compare/secrets/secret_nodes.hpp>
#include <tfpp/impl/compare/secrets/secret_walk.hpp>

#include <cstdint>
#include <string_view>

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
  const ParsedSyntax parsed = parse_for_secrets(value);
  return parsed.ok() ? secret_reads_in(parsed.tree().root(), secret) : 0;
}

/// Hides the local values that `value` reads, directly or through others.
inline void hide_locals_in(ValueRef value, const LeanMap<std::string_view, ValueRef>& locals,
                           LeanSet<NodeRef>& seen, SecretNodes& secret) {
  for (LeanVector<ValueRef> open{value}; !open.empty();) {
    const ValueRef next = open.back();
    open.pop_back();
    for (const ValueRef part : next.parts()) open.push_back(part);
    if (!value.contains(next) && !next.is_compound()) secret.hide_wholly(next);
    if (!next.is_expression()) continue;
    const ParsedSyntax parsed = parse_for_secrets(next);
    if (!parsed.ok()) continue;
    visit(parsed.tree().root(), [&](const SyntaxNode& part) {
      if (part.kind() != SyntaxKind::reference || part.text() != "local" || part.empty()) return;
      const auto local = locals.find((*part.begin()).text());
      if (local != locals.end() && seen.insert(local->second).second) open.push_back(local->second);
    });
  }
}

/// Where an argument of `to` reads a secret and that of `from` does not, hides the local values
/// that the one in `from` reads, as in `local.pin -> var.pin`.
inline void hide_replaced_locals(const Document& from, const Document& to, SecretNodes& secret) {
  LeanMap<std::string_view, ValueRef> locals;
  for (const ArgumentView& local : from.locals()) locals.emplace(local.name, node_of(local.value));
  LeanSet<NodeRef> seen;
  const auto compare = [&](const auto& self, BlockRef own, BlockRef other) -> void {
    if (!other || own.items().is_copy_of(other.items())) return;
    for (const ArgumentRef argument : own.items().arguments()) {
      if (!argument.value().may_hold_text("local.")) continue;
      const ValueRef replacement = other.items().value(argument.name());
      if (replacement &&
          secret_reads_in(argument.value(), secret) < secret_reads_in(replacement, secret))
        hide_locals_in(argument.value(), locals, seen, secret);
    }
    for (const BlockRef nested : own.items().blocks())
      self(self, nested, other.items().block(nested.type()));
  };
  for (const BlockTree::Entry& entry : tree_of(from).entries()) {
    const BlockRef block = block_of(from, entry);
    if (locals.empty() || block.label_count() == 0) continue;
    const std::uint32_t other = tree_of(to).find_equal(tape_of(to), block);
    if (other != BlockTree::none) compare(compare, block, block_of(to, other));
  }
}

}  // namespace tfpp::detail
