// SPDX-License-Identifier: BSL-1.0
// Compares two versions of provider schemas.
#pragma once

#include <tfpp/api/features/schemas/change.hpp>
#include <tfpp/format.hpp>
#include <tfpp/schema.hpp>

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

/// Compares two versions of provider schemas, to show what an upgrade changes or breaks.
namespace tfpp {

/// Options for comparing schemas.
struct SchemaDiffOptions {
  /// If set, only the changes that affect this module are returned: changes to what it sets, reads
  /// or calls, and new requirements that it does not meet. Where an expression hides what is set or
  /// read, a change is included if it might apply.
  const Document* used_by = nullptr;
};

/// The changes between two sets of schemas, grouped by provider and kind and sorted by name.
///
///     const SchemaDifference changes = diff(aws_5, aws_6);
///     if (!changes.empty()) std::cerr << changes;
class SchemaDifference {
 public:
  explicit SchemaDifference(std::vector<SchemaChange> changes) : changes_(std::move(changes)) {}

  /// Returns true if the comparison found no changes.
  [[nodiscard]] bool empty() const noexcept { return changes_.empty(); }
  /// Returns the number of changes, breaking or not.
  [[nodiscard]] std::size_t size() const noexcept { return changes_.size(); }
  [[nodiscard]] auto begin() const noexcept TFPP_LIFETIMEBOUND { return changes_.begin(); }
  [[nodiscard]] auto end() const noexcept TFPP_LIFETIMEBOUND { return changes_.end(); }
  /// Returns a change by its position.
  /// @pre `index < size()`
  [[nodiscard]] const SchemaChange& operator[](std::size_t index) const noexcept
      TFPP_LIFETIMEBOUND {
    return changes_[index];
  }

  /// Returns one line for each change, or `no changes`.
  [[nodiscard]] std::string text() const;

  /// Prints `text()`.
  template <detail::TextStream Stream>
  friend Stream& operator<<(Stream& stream, const SchemaDifference& difference) {
    return detail::write_text(stream, difference.text());
  }

 private:
  std::vector<SchemaChange> changes_;
};

/// Returns the changes from `before` to `after`. Descriptions are ignored. Takes time linear in the
/// size of the schemas, plus the size of the affected blocks for each change. Throws only
/// `std::bad_alloc`.
///
///     std::cout << diff(aws_5, aws_6, {.used_by = &doc});
///     // ! aws_eip.vpc: removed (used by aws_eip.nat)
[[nodiscard]] SchemaDifference diff(const Schemas& before, const Schemas& after,
                                    const SchemaDiffOptions& options = {});

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/schemas/schema_diff.ipp>
#endif
