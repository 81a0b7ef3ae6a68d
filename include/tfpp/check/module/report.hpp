// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/places/document_places.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// A fault that a rule has found. Where its part stands is found later.
struct CheckProblem : Finding {
  /// A part of one of the documents that are checked.
  DocumentPart part{};
  /// Another part that matters, and what to call it.
  DocumentPart related{};
  std::string related_note{};
};

inline bool is_one_of(const std::vector<std::string>& list, std::string_view text) noexcept {
  return std::find(list.begin(), list.end(), text) != list.end();
}

/// What the rules have found so far.
class CheckProblems {
 public:
  /// @param disabled rules that are not told
  explicit CheckProblems(std::vector<std::string> disabled = {}) : disabled_(std::move(disabled)) {}

  void add(CheckProblem problem) {
    if (is_full() || is_one_of(disabled_, problem.rule->id)) return;
    list_.push_back(std::move(problem));
  }
  void add(Finding finding, const DocumentPart& part, Severity severity = Severity::error) {
    finding.severity = severity;
    add({std::move(finding), part});
  }
  /// There are so many that no one reads them; no more are taken. More are taken than are reported,
  /// since the rules look at a module one after the other, and the first in the text count.
  [[nodiscard]] bool is_full() const noexcept { return list_.size() >= most; }
  [[nodiscard]] std::vector<CheckProblem>& list() noexcept { return list_; }

 private:
  static constexpr std::size_t most = 10000;

  std::vector<std::string> disabled_;
  std::vector<CheckProblem> list_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
