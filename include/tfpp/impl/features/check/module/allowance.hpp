// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/budget.hpp>
#include <tfpp/impl/features/check/module/report.hpp>

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// A part of a budget, so that one expression cannot use up all of it.
class BudgetShare {
 public:
  BudgetShare(EvaluationBudget& whole, std::size_t most) noexcept
      : whole_(whole), size_((std::min)(Access::left(whole), most)), own_(size_) {}
  BudgetShare(const BudgetShare&) = delete;
  BudgetShare& operator=(const BudgetShare&) = delete;
  ~BudgetShare() { whole_.spend(size_ - Access::left(own_)); }

  [[nodiscard]] EvaluationBudget& budget() noexcept { return own_; }

 private:
  EvaluationBudget& whole_;
  std::size_t size_;
  EvaluationBudget own_;
};

/// Returns the note for the place at which `check` has run out of steps.
inline CheckProblem out_of_steps(const DocumentPart& part, std::string_view what) {
  Finding finding(
      rules::evaluation_limit,
      joined({what,
              " takes more steps or stack than check allows, so errors that depend on it are "
              "not found. An offline plan allows more."}));
  finding.severity = Severity::note;
  return {std::move(finding), part, {}, {}, /*hides_source=*/true};
}

/// Returns the note for a value that needs a file with an absolute path. The path may be secret.
inline CheckProblem unread_path(const DocumentPart& part) {
  Finding finding(rules::unread_path,
                  "This value needs a file or directory with an absolute path. It was not read, "
                  "because it depends on the machine where Terraform runs. If it belongs to the "
                  "configuration, start its path with ${path.module}/.");
  finding.severity = Severity::note;
  return {std::move(finding), part};
}

}  // namespace tfpp::detail
