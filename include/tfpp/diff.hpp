// SPDX-License-Identifier: BSL-1.0
#pragma once

/// Lists the differences between two documents. It is meant for tests and tools, so it is not part
/// of <tfpp/tfpp.hpp>.
///
/// @see <tfpp/compare.hpp> for what counts as a difference

#include <tfpp/api/compare/change.hpp>
#include <tfpp/api/document/expr/compare.hpp>
#include <tfpp/api/language/syntax/address.hpp>
#include <tfpp/compare.hpp>
#include <tfpp/format.hpp>
#include <tfpp/impl/language/grammar/built_ins.hpp>
#include <tfpp/type.hpp>

#include <concepts>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {

/// Options for `diff`, which are the same as those for `equal`.
using DiffOptions = CompareOptions;

/// Compares equal to an empty `Difference`, so that a failing test prints the changes.
///
///     BOOST_TEST(diff(doc, *loaded) == no_changes);
struct NoChanges {
  /// Prints `no changes`.
  template <detail::TextStream Stream>
  friend Stream& operator<<(Stream& stream, const NoChanges& /*none*/) {
    return detail::write_text(stream, "no changes");
  }
};
inline constexpr NoChanges no_changes{};

class Difference;

namespace detail {
struct ReportedChanges;
Difference difference_of(ReportedChanges found);
Difference difference_between(const Document& before, const Document& after, bool with_comments);
}  // namespace detail

/// The changes between two documents, grouped by address.
///
///     for (const Change& change : diff(before, after)) std::cout << change.address << '\n';
class Difference {
 public:
  explicit Difference(std::vector<Change> changes);

  [[nodiscard]] std::vector<Change>::const_iterator begin() const noexcept TFPP_LIFETIMEBOUND {
    return changes_.begin();
  }
  [[nodiscard]] std::vector<Change>::const_iterator end() const noexcept TFPP_LIFETIMEBOUND {
    return changes_.end();
  }
  /// Returns a change by its position.
  /// @pre `i < size()`
  [[nodiscard]] const Change& operator[](std::size_t i) const noexcept TFPP_LIFETIMEBOUND {
    return changes_[i];
  }
  /// Returns whether the documents are equal.
  [[nodiscard]] bool empty() const noexcept { return changes_.empty(); }
  /// Returns the number of changes.
  [[nodiscard]] std::size_t size() const noexcept { return changes_.size(); }

  /// Returns a report for people, or `no changes`. Every line ends with a newline, and control
  /// characters are escaped. The report shows the arguments of an added block, the old name of a
  /// renamed one, and only the changed parts of a long value. It prints a change that many blocks
  /// share only once (docs/reference/reports.md).
  ///
  ///     ~ aws_instance.web
  ///         ~ instance_type: "t3.micro" -> "m5.large"
  ///         + tags.Owner: "ops"
  ///     - output.ip
  ///
  /// If you have built this object from `Change`s, an added block shows only its address.
  [[nodiscard]] std::string text() const;

  /// Compares the changes, and not the reports.
  friend bool operator==(const Difference& a, const Difference& b) {
    return a.changes_ == b.changes_;
  }
  friend bool operator==(const Difference& a, NoChanges /*none*/) noexcept { return a.empty(); }

  /// Prints `text()`.
  template <detail::TextStream Stream>
  friend Stream& operator<<(Stream& stream, const Difference& difference) {
    return detail::write_text(stream, difference.text());
  }

 private:
  friend Difference detail::difference_of(detail::ReportedChanges found);

  std::vector<Change> changes_;
  /// What `diff` wrote while it had both documents. It is empty if a program supplied the changes.
  std::string report_{};
};

/// Returns the changes that turn `before` into `after`. The result is empty exactly when `equal`
/// returns true with the same options.
///
///     std::cerr << diff(before, after);  // + var.env
///
/// Blocks are paired by address. In the `Change`s, list elements and nested blocks are paired by
/// position, after skipping any common prefix and suffix; the report pairs them by content. Changes
/// are sorted by address and then by name; a change in the order of `run` blocks comes last. The
/// default of a variable that is sensitive or ephemeral in either document is given as `(sensitive
/// value)`, and so is a whole variable with such a default, and any other secret that the documents
/// show to be one (docs/reference/reports.md).
///
/// Takes O(n log n) time. Throws only `std::bad_alloc`.
template <std::derived_from<Document> T>
[[nodiscard]] Difference diff(const T& before, const Document& after,
                              const DiffOptions& options = {}) {
  return detail::with_conformed(before, after, options, detail::difference_between);
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/compare/diff.ipp>
#endif
