// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/module/module.hpp>
#include <tfpp/impl/check/module/report.hpp>
#include <tfpp/impl/language/diagnostic/secrets.hpp>

#include <string_view>
#include <unordered_set>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The module calls that may pass a literal to a secret variable of some documents.
class SecretCalls {
 public:
  explicit SecretCalls(const std::vector<const Document*>& documents) {
    for (const Document* document : documents) {
      for (const BlockView& variable : document->blocks(grammar::variable_block.name))
        if (is_secret_variable(variable)) names_.insert(variable.label(0));
    }
    if (names_.empty()) return;
    for (const Document* document : documents)
      for (const BlockView& call : document->blocks(grammar::module_block.name)) add(call);
  }

  /// Returns whether the line of `problem`, which is in `block`, may show such a literal.
  [[nodiscard]] bool include(const CheckProblem& problem, NodeRef block) const {
    // An unknown argument may be a secret whose name is misspelled.
    return calls_.contains(block) ||
           (!names_.empty() && problem.violates(rules::unknown_module_argument));
  }

 private:
  void add(const BlockView& call) {
    for (const ArgumentView& argument : call.arguments()) {
      if (names_.contains(argument.name) && has_literal(argument.value.json()))
        calls_.insert(part_of(call).node);
    }
  }

  std::unordered_set<std::string_view> names_{};
  std::unordered_set<NodeRef, NodeHash> calls_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
