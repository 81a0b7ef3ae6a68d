// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/view/place_text.hpp>
#include <tfpp/impl/features/templates/filled_variables.hpp>
#include <tfpp/impl/features/templates/render/term.hpp>

#include <memory>
#include <optional>
#include <string>

namespace tfpp::detail {

/// Gives the errors in one top-level block of a template their file and line, and hides their
/// secrets.
class RenderErrors {
 public:
  RenderErrors(const FilledVariables& variables, BlockRef block)
      : variables_(variables), block_(block) {}

  /// Notes the item that is being rendered.
  void visit(NodeRef node) {
    if (node && block_.contains(node)) current_ = node;
  }

  void reject_failure(const Term& term) {
    if (!term.failure) return;
    visit(term.failure->at);
    const std::unique_ptr<SecretIndex> index = variables_.secrets();
    MessageSecrets& secrets = index->messages();
    // The blocks that JSON writes as a value are rendered from a copy.
    NodeRef value = term.failure->at;
    if (!secrets.knows(value)) value = current_;
    fail({term.failure->problem.summary, ": ", secrets.detail_of(term.failure->problem, value)});
  }

  static void reject(const std::optional<Finding>& finding) {
    if (finding) fail({finding->summary, ": ", finding->detail});
  }

  /// Runs `work`, and adds the place to what it throws.
  void locate(const std::string& address, FunctionRef<void()> work) const {
    try {
      work();
    } catch (const Error& error) {
      std::string place = place_text(variables_.document(), block_, current_);
      if (!place.empty()) place += ": ";
      Diagnostic problem = diagnostics_of(error)[0];
      problem.address = address;
      fail_with(joined({place, "cannot render ", address, ": ", error.what()}), problem);
    }
  }

 private:
  const FilledVariables& variables_;
  BlockRef block_;
  NodeRef current_{};
};

}  // namespace tfpp::detail
