// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/locals.hpp>
#include <tfpp/impl/check/testing/subject_secrets.hpp>
#include <tfpp/impl/check/testing/tested_value.hpp>
#include <tfpp/impl/meaning/secrets/secret_expressions.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Finds the secret members of the JSON in a string or a `jsonencode` call, so that a message can
/// show the others. Each function returns nothing if no member may be shown, or no message is
/// built.
class JsonSecrets {
 public:
  /// @param content what the string at `place` encodes
  /// @param text that string, or what is known of it
  static std::optional<TestedSecrets> of_text(const TestedValue& place, const ValueReader& content,
                                              std::string_view text) {
    if (place.secrets() == nullptr || !content.node().is_compound()) return std::nullopt;
    if (place.is_sensitive() && !place.has_only_password()) return std::nullopt;
    JsonSecrets search;
    search.found_.is_copy = place.secrets()->is_copy;
    for (const std::string_view password : PasswordSettings::in(text))
      search.passwords_.insert(password);
    try {
      // The members are as secret as those of a plain value.
      Document plain;
      plain.add(Locals().set("content", content.to_value()));
      search.add_members(content.node(), plain.local("content").node(),
                         SubjectSecrets({{&plain, ""}}).nodes);
    } catch (const Error&) {
      // No document can hold it.
      search.found_.hide_wholly(content.node());
    }
    if (search.is_copy(text)) search.found_.hide_wholly(content.node());
    return std::move(search.found_);
  }

  /// @param call the `jsonencode` call at `place`
  /// @param content its argument as a value
  static std::optional<TestedSecrets> of_call(const TestedValue& place, const SyntaxNode& call,
                                              ValueRef content) {
    if (place.secret_literals() == nullptr) return std::nullopt;
    const Literals all = literals_in(call);
    const std::vector<bool>& flags = *place.secret_literals();
    // The flags of the passwords come before those of the literals.
    const std::size_t first = all.passwords;
    if (flags.size() != first + all.count) return std::nullopt;
    JsonSecrets search;
    search.next_ = flags.begin() + static_cast<std::ptrdiff_t>(first);
    search.add_argument(content, *call.begin());
    // If the whole call is secret, so is each literal that it encodes.
    if (!search.has_public_literal_) return std::nullopt;
    return std::move(search.found_);
  }

 private:
  struct Literals {
    std::size_t count = 0;
    std::size_t passwords = 0;
  };

  /// Counts the strings and numbers of an expression as `Secrets` does.
  static Literals literals_in(const SyntaxNode& node) {
    SecretGraph graph;
    SecretExpressions::Context context;
    SecretExpressions(graph).add(node, context);
    return {context.literals.size(), context.passwords.size()};
  }

  [[nodiscard]] bool is_copy(std::string_view text) const {
    return found_.is_copy && found_.is_copy(text);
  }

  /// Gives each part of `value` the secrecy that it has in `copy`.
  void add_members(ValueRef value, ValueRef copy, const SecretNodes& in_copy) {
    if (value.parts().size() != copy.parts().size() || in_copy.is_wholly_secret(copy))
      return found_.hide_wholly(value);
    if (in_copy.nodes.contains(copy)) {
      found_.nodes.insert(value);
      found_.with_password.insert(value);
    }
    if (value.is_text() || value.tag() == Tag::number) {
      if (passwords_.contains(value.text()) || is_copy(value.text())) found_.hide_wholly(value);
      return;
    }
    auto other = copy.parts().begin();
    for (const ValueRef part : value.parts()) {
      add_members(part, *other, in_copy);
      ++other;
    }
    for (const auto [key, member] : value.members())
      if (found_.nodes.contains(key)) found_.hide_wholly(value);
  }

  /// @param node the source of `value`
  void add_argument(ValueRef value, const SyntaxNode& node) {
    if (!value.is_compound()) return add_leaf(value, node);
    std::size_t children = 0;
    for (SyntaxNode::Iterator child = node.begin(); child != node.end(); ++child) ++children;
    // A repeated key may have replaced a member, so the flags would not line up.
    if (children != value.parts().size()) {
      next_ += static_cast<std::ptrdiff_t>(literals_in(node).count);
      return found_.hide_wholly(value);
    }
    SyntaxNode::Iterator at = node.begin();
    for (const ValueRef element : value.elements()) {
      add_argument(element, *at);
      ++at;
    }
    for (const auto [key, member] : value.members()) {
      add_argument(member, *++at);
      ++at;
      // Keys are not among the literals.
      if (member.is_compound() && names_credential(key.text())) found_.hide_wholly(member);
      if (has_password(key.text())) found_.hide_wholly(value);
    }
  }

  void add_leaf(ValueRef value, const SyntaxNode& node) {
    const Literals own = literals_in(node);
    std::vector<bool> flags(own.passwords, true);
    const auto first = std::exchange(next_, next_ + static_cast<std::ptrdiff_t>(own.count));
    flags.insert(flags.end(), first, next_);
    if (std::ranges::count(flags, true) != 0) {
      found_.hide_wholly(value);
      found_.literals[value] = std::move(flags);
    } else if (own.count != 0 && is_literal_or_has_text(node)) {
      has_public_literal_ = true;
    }
  }

  /// Any other literal may be in a condition, which a secret result does not make secret.
  static bool is_literal_or_has_text(const SyntaxNode& node) {
    if (node.kind() != SyntaxKind::template_text)
      return node.kind() == SyntaxKind::text || node.kind() == SyntaxKind::number;
    for (const SyntaxNode piece : node)
      if (piece.kind() == SyntaxKind::text && !piece.text().empty()) return true;
    return false;
  }

  TestedSecrets found_{};
  /// What the whole text assigns to credentials.
  std::set<std::string_view> passwords_{};
  /// The flag of the next literal in a call.
  std::vector<bool>::const_iterator next_{};
  bool has_public_literal_ = false;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
