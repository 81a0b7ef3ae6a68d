// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/cursor.hpp>

#include <set>
#include <string>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The nodes of some documents that no message may show.
struct SecretNodes {
  /// Strings, numbers, expressions that hold such a literal, objects with secret keys, and
  /// comments.
  std::set<NodeRef> nodes{};
  /// Those of `nodes` that are secret only because a password is written in their text.
  std::set<NodeRef> with_password{};
  /// The addresses of the blocks that have such a comment. The empty one stands for the file.
  std::set<std::string> commented{};

  [[nodiscard]] bool is_wholly_secret(NodeRef node) const {
    return nodes.contains(node) && !with_password.contains(node);
  }
  void hide_wholly(NodeRef node) {
    nodes.insert(node);
    with_password.erase(node);
  }
  /// Returns whether `node` is one of `nodes`, or has one inside it. Logarithmic.
  [[nodiscard]] bool are_in(NodeRef node) const {
    const auto next = nodes.lower_bound(node);
    return node && next != nodes.end() && node.contains(*next);
  }
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
