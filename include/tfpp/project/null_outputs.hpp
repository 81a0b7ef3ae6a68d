// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/check/module/reference_steps.hpp>
#include <tfpp/check/module/value_references.hpp>

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Finds the outputs of a module whose configuration shows that they can be null. Terraform leaves
/// a null output out of the state, so reading it fails. Linear; does not recurse.
class NullOutputs {
 public:
  explicit NullOutputs(const Document& module) {
    for (const BlockView& block : module.blocks()) {
      if (block.type() == grammar::output_block.name) {
        note(joined({"output.", block.label(0)}), block.get("value"));
      } else if (block.type() == grammar::locals_block.name) {
        for (const ArgumentView& each : block.arguments())
          note(joined({"local.", each.name}), each.value);
      } else if (const ValueReader fallback = block.get("default");
                 block.type() == grammar::variable_block.name && fallback && fallback.is_null()) {
        pending_.push_back(joined({"var.", block.label(0)}));
      }
    }
    while (!pending_.empty()) {
      const auto [name, is_new] = nullable_.insert(std::move(pending_.back()));
      pending_.pop_back();
      if (is_new) pending_.insert(pending_.end(), users_[*name].begin(), users_[*name].end());
    }
  }

  [[nodiscard]] bool contains(std::string_view output) const {
    return nullable_.contains(joined({"output.", output}));
  }

 private:
  void note(const std::string& name, const ValueReader& value) {
    if (value && value.is_null()) pending_.push_back(name);
    with_syntax_of(value, false, [&](const SyntaxTree& tree) {
      std::vector<SyntaxNode> results = {tree.root()};
      while (!results.empty()) {
        const SyntaxNode node = results.back();
        results.pop_back();
        note_result(name, node, results);
      }
    });
  }

  /// @param node An expression whose value `name` may have.
  void note_result(const std::string& name, const SyntaxNode& node,
                   std::vector<SyntaxNode>& results) {
    const auto calls = [&](std::string_view function) {
      return node.kind() == SyntaxKind::call && node.text() == function;
    };
    if (node.kind() == SyntaxKind::null || calls("one")) pending_.push_back(name);
    if (node.kind() == SyntaxKind::reference) {
      const ReferenceSteps steps(node);
      if (steps.size() == 2 && steps.is_whole())
        users_[joined({steps[0], ".", steps[1]})].push_back(name);
    }
    // The number of leading operands that cannot be the result.
    int skipped = 0;
    if (node.kind() == SyntaxKind::conditional) {
      skipped = 1;
    } else if (calls("lookup")) {
      skipped = 2;
    } else if (!calls("try") && !calls("sensitive") && !calls("nonsensitive") &&
               !calls("tostring")) {
      return;
    }
    for (const SyntaxNode child : node) {
      // A reference in a branch is usually what the condition tests.
      const bool is_guarded = node.kind() == SyntaxKind::conditional &&
                              child.kind() == SyntaxKind::reference &&
                              tests_for_null(*node.begin());
      if (skipped-- <= 0 && !is_guarded) results.push_back(child);
    }
  }

  static bool tests_for_null(const SyntaxNode& condition) {
    for (const SyntaxNode operand : condition)
      if (operand.kind() == SyntaxKind::null) return true;
    return false;
  }

  /// For each local value or variable, the names that pass its value on.
  std::map<std::string, std::vector<std::string>> users_{};
  std::vector<std::string> pending_{};
  std::set<std::string, std::less<>> nullable_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
