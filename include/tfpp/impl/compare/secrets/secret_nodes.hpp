// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/syntax/tree.hpp>
#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/document/model/comment_lines.hpp>
#include <tfpp/impl/document/tape/cursor.hpp>
#include <tfpp/impl/language/credentials/secret_filter.hpp>

#include <functional>
#include <memory>
#include <string>
#include <utility>

namespace tfpp::detail {

/// The nodes of some documents that no message may show.
struct SecretNodes {
  /// Strings, numbers, expressions that hold such a literal, objects with secret keys, and
  /// comments.
  LeanSet<NodeRef> nodes{};
  /// Those of `nodes` that are secret only because a password or a copy is written in their text.
  LeanSet<NodeRef> with_password{};
  /// The secret literals and objects inside expressions. `no_node` stands for a whole node.
  LeanSet<std::pair<NodeRef, SyntaxIndex>> pieces{};
  /// The secrets that are written in each of `nodes`, as far as a `SecretFilter` reads them.
  LeanMultimap<NodeRef, std::string> texts{};
  /// For those of `with_password` that have a copy of a secret, what finds the lines with it.
  LeanMap<NodeRef, std::shared_ptr<const SecretFilter>> copies{};
  /// In a comparison, returns whether a reference yields a secret. It is empty elsewhere.
  std::function<bool(const SyntaxNode&)> reads_secret{};

  [[nodiscard]] bool is_wholly_secret(NodeRef node) const {
    return nodes.contains(node) && !with_password.contains(node);
  }
  /// @param piece The only part of the node that a report has to hide.
  void hide_wholly(NodeRef node, SyntaxIndex piece = no_node) {
    nodes.insert(node);
    with_password.erase(node);
    pieces.insert({node, piece});
  }
  /// Returns the entry in `copies`, or null.
  [[nodiscard]] const SecretFilter* copies_in(NodeRef node) const {
    const auto found = copies.find(node);
    return found == copies.end() ? nullptr : found->second.get();
  }

  [[nodiscard]] bool hides(const CommentLines::Line& line) const {
    return nodes.contains(line.source) || are_in(line.value);
  }

  [[nodiscard]] bool has_pieces_in(NodeRef node) const {
    const auto next = pieces.lower_bound({node, no_node});
    return next != pieces.end() && next->first == node;
  }
  /// Returns whether `node` is one of `nodes`, or has one inside it. Logarithmic.
  [[nodiscard]] bool are_in(NodeRef node) const {
    const auto next = nodes.lower_bound(node);
    return node && next != nodes.end() && node.contains(*next);
  }
};

}  // namespace tfpp::detail
