// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/check/testing/place.hpp>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// A path at which the actual value differs from the expected value.
struct Mismatch {
  std::string path{};
  std::string expected{};
  std::string found{};
  /// False if the values may turn out equal.
  bool is_certain = true;

  /// `tags.Name: expected "web", found "app"`
  [[nodiscard]] std::string text() const {
    return text::printable(
        joined({path, path.empty() ? "" : ": ", "expected ", expected, ", found ", found}));
  }
};

/// Collects the mismatches and pending captures of one match. There are three outcomes: `matches`,
/// `differs`, and neither, which means that the result depends on something unknown.
class MatchRecord {
 public:
  explicit MatchRecord(std::string path = {}) : path_(std::move(path)) {}

  /// Returns a scratch record for a tentative match. Pass it to `take` to keep its results.
  [[nodiscard]] MatchRecord attempt() const {
    MatchRecord out(path_);
    out.allows_more = allows_more;
    return out;
  }
  void take(MatchRecord attempt) {
    for (Mismatch& mismatch : attempt.mismatches_) mismatches_.push_back(std::move(mismatch));
    for (auto& capture : attempt.captures_) captures_.push_back(std::move(capture));
  }

  /// Appends a name or an index to the current path while `f()` runs.
  template <class F>
  void in(std::string_view name, const F& f) {
    const std::size_t length = path_.size();
    append_step(path_, name);
    f();
    path_.resize(length);
  }
  template <class F>
  void in(std::size_t index, const F& f) {
    const std::size_t length = path_.size();
    path_.append("[").append(std::to_string(index)) += ']';
    f();
    path_.resize(length);
  }

  void fail(std::string expected, std::string found) {
    mismatches_.push_back({path_, std::move(expected), std::move(found)});
  }
  /// Records a difference that may disappear when Terraform evaluates the configuration.
  void doubt(std::string expected, std::string found) {
    mismatches_.push_back({path_, std::move(expected), std::move(found), false});
  }
  /// Records that `place` is not as expected, which is certain only if it is known.
  void reject(std::string expected, const Place& place) {
    std::string found = place.text();
    if (!place.doubt().empty()) found += joined({" (", place.doubt(), ")"});
    mismatches_.push_back({path_, std::move(expected), std::move(found),
                           !place.is_unknown() && place.doubt().empty()});
  }
  /// Calls `compare(record)` for the existing `place`. Mismatches in a sensitive value are merged
  /// into one that shows nothing of it, and those in a doubtful place are not certain.
  template <class Describe, class Compare>
  void examine(const Place& place, const Describe& describe, const Compare& compare) {
    if (!place.is_sensitive() && place.doubt().empty()) return compare(*this);
    MatchRecord own = attempt();
    compare(own);
    if (place.is_sensitive() && !own.matches())
      own.mismatches_ = {{path_, describe(), place.text(), own.differs()}};
    if (!place.doubt().empty()) {
      for (Mismatch& mismatch : own.mismatches_) mismatch.is_certain = false;
    }
    take(std::move(own));
  }
  /// @param path relative to the current path
  void fail(std::string_view path, std::string expected, std::string found) {
    const bool omits_dot = path.empty() || path_.empty() || path.front() == '[';
    mismatches_.push_back(
        {joined({path_, omits_dot ? "" : ".", path}), std::move(expected), std::move(found)});
  }
  /// Appends `hint` to every mismatch about a missing value.
  void add_hint(std::string_view hint) {
    for (Mismatch& mismatch : mismatches_)
      if (mismatch.found == "nothing") mismatch.found += hint;
  }
  /// Defers `action` until `commit`, which is called only if the whole match succeeds.
  void capture(std::function<void()> action) { captures_.push_back(std::move(action)); }

  [[nodiscard]] bool matches() const noexcept { return mismatches_.empty(); }
  [[nodiscard]] bool differs() const noexcept {
    return std::any_of(mismatches_.begin(), mismatches_.end(),
                       [](const Mismatch& mismatch) { return mismatch.is_certain; });
  }
  [[nodiscard]] const std::vector<Mismatch>& mismatches() const noexcept { return mismatches_; }
  [[nodiscard]] const std::string& path() const noexcept { return path_; }
  void commit() const {
    for (const auto& capture : captures_) capture();
  }

  /// Whether objects may have extra members.
  bool allows_more = false;  // NOLINT(misc-non-private-member-variables-in-classes)

 private:
  std::string path_;
  std::vector<Mismatch> mismatches_{};
  std::vector<std::function<void()>> captures_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
