// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/blocks/locals.hpp>
#include <tfpp/impl/features/testing/subject_secrets.hpp>
#include <tfpp/impl/features/testing/tested_value.hpp>

#include <cstddef>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Finds the secret members of the JSON in a string or a `jsonencode` call, so that a message can
/// show the others. Each function returns nothing if no member may be shown, or no message is
/// built.
class JsonSecrets {
 public:
  /// @param content what the string at `place` encodes
  /// @param text that string, or what is known of it
  static std::optional<TestedSecrets> of_text(const TestedValue& place, const ValueReader& content,
                                              std::string_view text) {
    if (place.secrets() == nullptr || !node_of(content).is_compound()) return std::nullopt;
    if (place.is_sensitive() && !place.has_only_password()) return std::nullopt;
    JsonSecrets search;
    search.found_.filters = place.secrets()->filters;
    search.is_in_plan_ = place.is_in_plan();
    for (const std::string_view password : PasswordSettings::in(text))
      search.passwords_.insert(password);
    try {
      // The members are as secret as those of a plain value.
      Document plain;
      plain.add(Locals().set("content", content.to_value()));
      search.add_members(node_of(content), node_of(plain.local("content")),
                         SubjectSecrets({{&plain, ""}}).nodes);
    } catch (const Error&) {
      // No document can hold it.
      search.found_.hide_wholly(node_of(content));
    }
    if (search.is_copy(text)) search.found_.hide_wholly(node_of(content));
    return std::move(search.found_);
  }

  /// @param source the `jsonencode` call at `place`, from `parse_for_secrets`
  /// @param content its argument as a value
  static std::optional<TestedSecrets> of_call(const TestedValue& place, const ParsedSyntax& source,
                                              ValueRef content) {
    if (!place.has_only_secret_pieces() || !source.ok()) return std::nullopt;
    const TestedSecrets& outer = *place.secrets();
    const auto inner = outer.origins.find(node_of(place.reader()));
    const TestedSecrets::Origin call =
        inner != outer.origins.end()
            ? inner->second
            : TestedSecrets::Origin{node_of(place.reader()), source.tree().root(), &outer};
    if (call.part.kind() != SyntaxKind::call || call.part.empty()) return std::nullopt;
    JsonSecrets search;
    search.found_.filters = outer.filters;
    search.add_argument(content, {call.value, *call.part.begin(), call.secret});
    // If the whole call is secret, so is each literal that it encodes.
    if (!search.has_public_literal_) return std::nullopt;
    return std::move(search.found_);
  }

 private:
  using Origin = TestedSecrets::Origin;

  /// A plan has no secret nodes, so only the text of a value tells that it is secret.
  [[nodiscard]] bool is_copy(std::string_view text) const {
    return is_in_plan_ && found_.any(&SecretFilter::is_copy, text);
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

  void add_argument(ValueRef value, const Origin& origin) {
    if (!value.is_compound()) return add_leaf(value, origin);
    const SyntaxNode& node = origin.part;
    std::size_t children = 0;
    for (SyntaxNode::Iterator child = node.begin(); child != node.end(); ++child) ++children;
    // A repeated key may have replaced a member, so the parts would not line up.
    if (children != value.parts().size()) return found_.hide_wholly(value);
    SyntaxNode::Iterator at = node.begin();
    for (const ValueRef element : value.elements()) {
      add_argument(element, {origin.value, *at, origin.secret});
      ++at;
    }
    for (const auto [key, member] : value.members()) {
      add_argument(member, {origin.value, *++at, origin.secret});
      ++at;
      // Keys are not among the pieces.
      if (member.is_compound() && names_credential(key.text())) found_.hide_wholly(member);
      if (has_password(key.text())) found_.hide_wholly(value);
    }
  }

  void add_leaf(ValueRef value, const Origin& origin) {
    bool is_secret = false;
    visit(origin.part, [&](const SyntaxNode& node) {
      is_secret = is_secret || origin.secret->pieces.contains({origin.value, node.index()});
    });
    if (is_secret) {
      found_.hide_wholly(value, origin.part.index());
      found_.origins.emplace(value, origin);
    } else if (is_literal_or_has_text(origin.part)) {
      has_public_literal_ = true;
    }
  }

  /// Any other literal may be in a condition, which a secret result does not make secret.
  static bool is_literal_or_has_text(const SyntaxNode& node) {
    if (node.kind() != SyntaxKind::template_text)
      return (node.kind() == SyntaxKind::text || node.kind() == SyntaxKind::number) &&
             !node.text().empty();
    for (const SyntaxNode piece : node)
      if (piece.kind() == SyntaxKind::text && !piece.text().empty()) return true;
    return false;
  }

  TestedSecrets found_{};
  /// What the whole text assigns to credentials.
  std::set<std::string_view> passwords_{};
  bool is_in_plan_ = false;
  bool has_public_literal_ = false;
};

}  // namespace tfpp::detail
