// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/impl/document/view/place_text.hpp>
#include <tfpp/impl/meaning/fill/render/term.hpp>

#include <optional>
#include <string>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Gives the errors in one top-level block of a template their file and line.
class RenderErrors {
 public:
  RenderErrors(const Document& model, BlockRef block) : model_(model), block_(block) {}

  /// Notes the item that is being rendered.
  void visit(NodeRef node) {
    if (node && block_.contains(node)) current_ = node;
  }

  void reject_failure(const Term& term) {
    if (!term.failure) return;
    visit(term.failure->at);
    reject(term.failure->problem.finding());
  }

  static void reject(const std::optional<Finding>& finding) {
    if (finding) fail({finding->summary, ": ", finding->detail});
  }

  /// Runs `work`, and adds the place to what it throws.
  void locate(const std::string& address, FunctionRef<void()> work) const {
    try {
      work();
    } catch (const Error& error) {
      std::string place = place_text(model_, block_, current_);
      if (!place.empty()) place += ": ";
      fail({place, "cannot render ", address, ": ", error.what()});
    }
  }

 private:
  const Document& model_;
  BlockRef block_;
  NodeRef current_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
