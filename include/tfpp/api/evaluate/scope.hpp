// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/budget.hpp>
#include <tfpp/api/language/diagnostic/finding.hpp>
#include <tfpp/impl/evaluate/hooks.hpp>

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

namespace tfpp {

/// What is wrong with an expression, where Terraform reports it.
struct EvaluationProblem : Finding {
  /// Where in the text of the expression, in bytes. Terraform's place is the line and column of
  /// `begin`.
  std::size_t begin = 0;
  std::size_t end = 0;

  friend bool operator==(const EvaluationProblem&, const EvaluationProblem&) = default;
};

/// The result of evaluating an expression.
///
///     if (result.ok() && result.value.is_wholly_known()) use(result.value);
struct Evaluated {
  /// Unknown if there are errors.
  EvaluatedValue value{};
  /// In the order in which Terraform reports them.
  std::vector<EvaluationProblem> problems{};

  /// Returns true if there are no problems. The value may still be unknown.
  [[nodiscard]] bool ok() const noexcept { return problems.empty(); }
};

/// Resolves the references and files that an expression uses. Derive from it to provide
/// values. In the base class, all references are unknown and no file is read.
///
///     struct Production : EvaluationScope {
///       ReferencedValue value_of(const SyntaxNode& reference) override {
///         if (reference.text() != "var") return {};
///         return {EvaluatedValue::string("prod"), 1};  // every variable is "prod"
///       }
///     };
class EvaluationScope : detail::EvaluationHooks {
 public:
  /// Resolves a reference. `reference.text()` is its root name and its children are the steps. Not
  /// called for loop variables.
  ReferencedValue value_of([[maybe_unused]] const SyntaxNode& reference) override { return {}; }
  /// Returns the program and its version. Where versions differ and this is unknown, functions
  /// behave as in the newest Terraform.
  std::optional<grammar::Target> target() override { return std::nullopt; }
  /// Looks up a path for `file`, `fileexists` and `templatefile`. The path is relative to
  /// Terraform's working directory.
  ReferencedFile file_at([[maybe_unused]] std::string_view path) override { return {}; }
  /// Lists a directory for `fileset`, in any order. The path is relative to Terraform's working
  /// directory.
  /// @returns an empty list if there is no such directory, and nothing if the scope cannot tell.
  std::optional<std::vector<DirectoryEntry>> files_in(
      [[maybe_unused]] std::string_view path) override {
    return std::nullopt;
  }

 private:
  friend Evaluated evaluate(const SyntaxTree& tree, std::string_view source, EvaluationScope& scope,
                            EvaluationBudget& budget);
};

}  // namespace tfpp
