// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/impl/load/places/document_places.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// A finding located at a node. Its line and column are computed only if it is reported.
struct CheckProblem : Finding {
  /// The offending part of one of the checked documents.
  DocumentPart part{};
  /// An optional second location, and its caption.
  DocumentPart related{};
  std::string related_note{};
  /// Whether the source line contains a secret, and so is not shown.
  bool hides_source = false;
  /// The `error_message` whose result the detail quotes, if any.
  NodeRef error_message{};
};

/// Collects the problems that the rules find.
class CheckProblems {
 public:
  /// @param disabled the ids of rules whose findings are dropped
  explicit CheckProblems(std::vector<std::string> disabled = {}) : disabled_(std::move(disabled)) {}

  void add(CheckProblem problem) {
    if (is_full() || is_disabled(*problem.rule)) return;
    if (problem.severity == Severity::note) ++notes_;
    list_.push_back(std::move(problem));
  }
  void add(Finding finding, const DocumentPart& part, Severity severity = Severity::error) {
    finding.severity = severity;
    add({std::move(finding), part});
  }
  /// Adds a finding at a value.
  /// @param is_secret whether the source line must not be shown
  void add_at_value(Finding finding, const DocumentPart& part, bool is_secret) {
    add({std::move(finding), part, {}, {}, is_secret});
  }

  [[nodiscard]] bool is_disabled(const Rule& rule) const noexcept {
    return std::ranges::contains(disabled_, rule.id);
  }
  /// Returns whether further problems are dropped. The limit is higher than the number reported,
  /// because rules do not run in source order and the earliest problems must be kept.
  [[nodiscard]] bool is_full() const noexcept { return list_.size() >= most + notes_; }
  [[nodiscard]] std::vector<CheckProblem>& list() noexcept { return list_; }

 private:
  static constexpr std::size_t most = 10000;

  std::vector<std::string> disabled_;
  std::vector<CheckProblem> list_{};
  /// Notes must not displace errors, and so do not count against the limit.
  std::size_t notes_ = 0;
};

}  // namespace tfpp::detail
