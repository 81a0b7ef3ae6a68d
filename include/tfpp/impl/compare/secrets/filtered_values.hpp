// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/compare/secrets/secret_nodes.hpp>
#include <tfpp/impl/compare/secrets/secret_walk.hpp>
#include <tfpp/impl/language/credentials/secret_filter.hpp>

#include <memory>
#include <utility>

namespace tfpp::detail {

/// Shows each whole value of some blocks to a `SecretFilter`, and adds those that have a copy to
/// the secret nodes.
class FilteredValues {
 public:
  /// Hides what repeats a secret of these blocks or values in any of them. A password may have
  /// moved to a member with a harmless name, or be a part of a command next to it.
  static void hide_copies_within(const LeanVector<NodeRef>& items, SecretNodes& secret,
                                 bool with_weak_secrets = true) {
    const auto filter = std::make_shared<SecretFilter>();
    for (const NodeRef item : items) {
      for (auto at = secret.texts.lower_bound(item);
           at != secret.texts.end() && item.contains(at->first); ++at)
        if (with_weak_secrets || !SecretFilter::is_weak(at->second)) filter->add(at->second);
    }
    if (filter->empty()) return;
    FilteredValues values(filter, secret);
    for (const NodeRef item : items) values.add(item);
  }

  /// Hides the copies of `texts` in a block or a value. Takes linear time in its size.
  static void hide_copies_of(const SecretFilter& texts, NodeRef item, SecretNodes& secret) {
    SecretFilter found;
    for_each_value(item, [&](ValueRef value) {
      for (const auto [key, member] : value.members()) found.add_found(texts, key.text());
      if (value.is_text() || value.is_expression() || value.tag() == Tag::number)
        found.add_found(texts, value.text());
    });
    if (!found.empty()) FilteredValues(std::make_shared<SecretFilter>(found), secret).add(item);
  }

  /// Calls `found` with each value in a block or a value, the outer ones first.
  static void for_each_value(NodeRef node, FunctionRef<void(ValueRef)> found) {
    if (const BlockRef block = node.as_block()) {
      for (const ArgumentRef argument : block.items().arguments())
        for_each_value(argument.value(), found);
      for (const BlockRef nested : block.items().blocks()) for_each_value(nested, found);
      return;
    }
    found(node.as_value());
    for (const ValueRef element : node.as_value().elements()) for_each_value(element, found);
    for (const auto [key, member] : node.as_value().members()) for_each_value(member, found);
  }

 private:
  FilteredValues(std::shared_ptr<const SecretFilter> filter, SecretNodes& secret) noexcept
      : filter_(std::move(filter)), secret_(secret) {}

  void add(NodeRef item) {
    // All inputs of a missing module count as secrets, and its source may well repeat one.
    const BlockRef block = item.as_block();
    const bool is_call = block && block.row() == grammar::module_block;
    const ValueRef source = is_call ? block.items().value("source") : ValueRef();
    for_each_value(item, [&](ValueRef value) {
      if (value == source) return;
      for (const auto [key, member] : value.members())
        if (has_copy_in_key(key.text())) secret_.hide_wholly(value);
      if (value.tag() == Tag::number && filter_->has_copy(value.text())) secret_.hide_wholly(value);
      if (value.is_text() || value.is_expression()) add_source(value);
    });
  }

  /// A key such as `db_password` may contain a weak password by chance.
  [[nodiscard]] bool has_copy_in_key(std::string_view key) const {
    return !SecretFilter::is_like_name(key) && filter_->has_copy(key);
  }

  /// A string of JSON has its own strings in quotes, and escaped.
  [[nodiscard]] bool has_copy_in_text(std::string_view text) const {
    return filter_->has_copy(text) || (text.contains('"') && filter_->has_quoted_copy(text));
  }

  void add_source(ValueRef value) {
    const ParsedSyntax parsed = parse_for_secrets(value);
    if (value.is_text() && has_copy_in_text(value.text())) hide_lines(value);
    if (!parsed.ok()) {
      if (filter_->has_copy(value.text())) secret_.hide_wholly(value);
      return;
    }
    const SyntaxNode root = parsed.tree().root();
    if (root.kind() == SyntaxKind::text && has_copy_in_text(root.text())) hide_lines(value);
    if (root.kind() == SyntaxKind::text) return;
    if (root.kind() != SyntaxKind::template_text) return add_pieces(value, root);
    for (const SyntaxNode piece : root) {
      if (piece.kind() != SyntaxKind::text) {
        add_pieces(value, piece);
      } else if (has_copy_in_text(piece.text())) {
        hide_lines(value);
      }
    }
  }

  void add_pieces(ValueRef value, const SyntaxNode& expression) {
    const auto is_copy = [&](const SyntaxNode& node) {
      return (node.kind() == SyntaxKind::text || node.kind() == SyntaxKind::number) &&
             has_copy_in_text(node.text());
    };
    LeanSet<SyntaxIndex> keys;
    visit(expression, [&](const SyntaxNode& node) {
      if (is_copy(node) && !keys.contains(node.index())) secret_.hide_wholly(value, node.index());
      if (node.kind() != SyntaxKind::object) return;
      // A report prints a key as a step of a path, so only hiding the object hides it.
      for (SyntaxNode::Iterator key = node.begin(); key != node.end(); ++ ++key) {
        keys.insert((*key).index());
        visit(*key, [&](const SyntaxNode& part) {
          if (is_copy(part) && has_copy_in_key(part.text()))
            secret_.hide_wholly(value, node.index());
        });
      }
    });
  }

  const std::shared_ptr<const SecretFilter>& with_secrets_of(
      const std::shared_ptr<const SecretFilter>& earlier) {
    std::shared_ptr<const SecretFilter>& both = combined_[earlier];
    if (both == nullptr) both = std::make_shared<SecretFilter>(filter_->with(*earlier));
    return both;
  }

  void hide_lines(ValueRef text) {
    if (secret_.nodes.insert(text).second) secret_.with_password.insert(text);
    // The filter has to find all lines to hide, and an earlier one may know other secrets.
    const auto [known, is_new] = secret_.copies.emplace(text, filter_);
    if (!is_new && known->second != filter_) known->second = with_secrets_of(known->second);
  }

  std::shared_ptr<const SecretFilter> filter_;
  SecretNodes& secret_;
  LeanMap<std::shared_ptr<const SecretFilter>, std::shared_ptr<const SecretFilter>> combined_{};
};

}  // namespace tfpp::detail
