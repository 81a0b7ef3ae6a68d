// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/document/model/declarations.hpp>
#include <tfpp/impl/load/reporter.hpp>
#include <tfpp/impl/load/state.hpp>
#include <tfpp/impl/load/summaries.hpp>

#include <algorithm>
#include <cstddef>

namespace tfpp::detail {

/// Reports conflicting declarations within one file, at the tokens that Terraform points at.
class DeclarationCheck {
 public:
  DeclarationCheck(const LoadState& state, LoadReporter& reporter) noexcept
      : state_(state), reporter_(reporter) {}

  /// Records a completed top-level block, so that a later conflict can point back at it.
  void remember(const OpenBody& body) {
    if (body.begin != body.token) array_elements_.push_back({body.begin, body.token});
  }

  /// Reports a conflict between the top-level block `body` and an earlier declaration.
  TFPP_COLD void report(const Collision& collision, const OpenBody& body) {
    // In an override file, the last duplicate wins.
    if (state_.context().is_override) return;
    const BlockTree& tree = tree_of(state_.document());
    LoadProblem& finding = reporter_.add(collision_finding(state_.tape().cursor<BlockRef>(body.at),
                                                           collision, state_.document().kind()),
                                         token_of_item(collision, body));
    if (collision.earlier < tree.entries().size())
      finding.earlier = token_of_block(tree.entry(collision.earlier).origin);
  }

 private:
  /// A block inside an array. Terraform points at the array.
  struct ArrayElement {
    TokenIndex begin = no_token;
    TokenIndex array = no_token;
  };

  [[nodiscard]] TokenIndex token_of_block(TokenIndex begin) const noexcept {
    const ArrayElement* found = std::lower_bound(
        array_elements_.begin(), array_elements_.end(), begin,
        [](const ArrayElement& element, TokenIndex token) { return element.begin < token; });
    return found != array_elements_.end() && found->begin == begin ? found->array : begin;
  }

  [[nodiscard]] TokenIndex token_of_item(const Collision& collision, const OpenBody& body) const {
    if (!collision.item) return body.token;
    const std::size_t at = state_.tape().offset_of(collision.item);
    if (collision.item.as_argument()) {
      const SeenNames::Seen* seen = body.names.find(at);
      return seen == nullptr ? body.token : seen->token;
    }
    for (const OpenBody::NestedPlace& block : body.blocks) {
      if (body.at + block.at == at)
        return collision.is_within_block && block.label != no_token ? block.label : block.token;
    }
    return body.token;
  }

  const LoadState& state_;
  LoadReporter& reporter_;
  /// Sorted by `begin`.
  PlainArray<ArrayElement> array_elements_{};
};

}  // namespace tfpp::detail
