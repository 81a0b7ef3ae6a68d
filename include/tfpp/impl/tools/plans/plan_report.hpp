// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/budget.hpp>
#include <tfpp/impl/features/check/diagnostics.hpp>
#include <tfpp/impl/features/check/instances/module_instance.hpp>
#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/impl/features/check/presentation.hpp>
#include <tfpp/impl/language/diagnostic/cause.hpp>

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Collects the diagnostics of an offline plan, and holds its budget.
class PlanReport {
 public:
  static constexpr std::size_t most_steps = 50'000'000;
  /// Bounds the memory that one value takes.
  static constexpr std::size_t most_expression_steps = 8'000'000;
  static constexpr std::string_view too_deep = "The nesting needs more than this thread's stack";

  [[nodiscard]] EvaluationBudget& budget() noexcept { return budget_; }

  /// Returns false once the budget is exhausted.
  bool spend(std::size_t steps, const Site& site) {
    if (budget_.spend(steps) && !budget_.is_exhausted()) return true;
    refuse(Access::has_stopped_for_stack(budget_) ? too_deep
                                                  : "Planning takes more than 50,000,000 steps",
           site);
    return false;
  }

  /// Returns whether a recursion may go on. Otherwise ends the plan.
  bool has_stack(std::size_t depth, const Site& site) {
    if (lacks_stack(depth, StackRoom::for_parser)) refuse(too_deep, site);
    return !refusal_;
  }

  static Finding too_large(std::string_view reason) {
    return {rules::unplanned, "Configuration is too large to plan offline",
            joined({reason,
                    ", which is the limit of plan_offline. Use fewer instances, less nesting or "
                    "smaller loops, or plan with Terraform."})};
  }

  /// Ends the plan.
  void refuse(std::string_view reason, const Site& site) {
    if (refusal_) return;
    budget_.spend(most_steps);
    refusal_ = to_diagnostic(too_large(reason));
    refusal_->address = text::printable(site.address());
  }

  /// Returns the error for an exhausted budget.
  [[nodiscard]] const std::optional<Diagnostic>& refusal() const noexcept { return refusal_; }

  /// @param part a part of the site's block
  /// @param is_secret whether the source line must not be shown
  void add(Finding finding, const Site& site, const DocumentPart& part, bool is_secret = false) {
    // Errors have room of their own, so that warnings cannot crowd them out.
    std::size_t& count = counts_[finding.severity == Severity::error ? 1 : 0];
    if (count == most_of_a_severity || budget_.is_exhausted()) return;
    const std::string address = site.address();
    if (!seen_.insert(joined({address, "\n", finding.summary, "\n", finding.detail})).second)
      return;
    ++count;
    found_.push_back(
        {{std::move(finding), site.in_file(part), {}, {}, is_secret}, text::printable(address)});
  }

  /// Adds a warning about something that the plan lacks.
  void warn(std::string_view summary, std::string detail, const Site& site,
            const DocumentPart& part, Cause cause = Cause::none) {
    Finding finding(rules::unplanned, summary, std::move(detail));
    finding.cause = cause;
    finding.severity = Severity::warning;
    add(std::move(finding), site, part, /*is_secret=*/true);
  }

  /// Returns whether this is the first call for `topic`.
  bool is_new(std::string_view topic) { return topics_.emplace(topic).second; }

  /// Returns the diagnostics in the order in which they were found.
  [[nodiscard]] Diagnostics finish(const CheckedModule& root, const ModuleFolders& called) {
    if (found_.empty()) return {};
    std::vector<const Document*> documents;
    for (const CheckedFile& file : root.files()) documents.push_back(file.document);
    for (std::size_t i = 0; i < called.size(); ++i)
      for (const LoadedFile& file : called[i].directory().files())
        documents.push_back(&file.document);
    CheckDiagnostics places(documents, &root.schemas());
    Diagnostics out;
    for (Found& found : found_) {
      std::vector<CheckProblem> one{std::move(found.problem)};
      for (Diagnostic diagnostic : places.report(one)) {
        diagnostic.address = found.address;
        out.add(std::move(diagnostic));
      }
    }
    return presented(out, root.target());
  }

 private:
  static constexpr std::size_t most_of_a_severity = 1000;

  struct Found {
    CheckProblem problem;
    std::string address{};
  };

  EvaluationBudget budget_{most_steps};
  std::optional<Diagnostic> refusal_{};
  std::vector<Found> found_{};
  std::size_t counts_[2]{};
  std::set<std::string> seen_{};
  std::set<std::string> topics_{};
};

}  // namespace tfpp::detail
