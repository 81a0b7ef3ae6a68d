// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/compare/secrets/secret_nodes.hpp>

#include <map>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// What the messages of a verdict must not show.
struct TestedSecrets : SecretNodes {
  /// Where a member of a `jsonencode` call is written.
  struct Origin {
    /// The argument's value, and the part of its tree. Their pieces are in `secret`.
    NodeRef value;
    SyntaxNode part;
    const SecretNodes* secret;
  };

  /// For the secret members of a call, which may be such calls again.
  std::map<NodeRef, Origin> origins{};
  /// The texts of the secrets. The filters must outlive this object.
  std::vector<const SecretFilter*> filters{};

  /// Returns whether any of the filters says yes to a question, such as `&SecretFilter::has_copy`.
  [[nodiscard]] bool any(bool (SecretFilter::*question)(std::string_view) const,
                         std::string_view text) const {
    for (const SecretFilter* const filter : filters)
      if ((filter->*question)(text)) return true;
    return false;
  }
};

}  // namespace tfpp::detail
