// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>

#include <cstdint>

namespace tfpp::detail {

/// What a document held when it was loaded. Comparing with it finds any change, so edits need not
/// report theirs.
///
/// It shares the document's buffers instead of copying them, because a tape never overwrites shared
/// nodes.
class LoadRecord {
 public:
  /// The circumstances of the load that `Source` does not keep.
  struct Conditions {
    bool is_override = false;
    bool has_schemas = false;
    bool has_diagnostics = false;
  };

  LoadRecord(const Document& document, Conditions conditions) noexcept
      : shares_{tape_of(document).share(), header_of(document).share()},
        blocks_(tape_of(document).items()),
        header_(header_of(document).items()),
        entries_(hash_entries(document)),
        kind_(document.kind()),
        conditions_(conditions) {}

  /// Returns the record of a document that was loaded without errors and has not changed since.
  /// Otherwise returns null. Takes linear time.
  [[nodiscard]] static const LoadRecord* if_unchanged(const Document& document) {
    const Source& source = DocumentAccess::source(document);
    const auto* const record = source.record.get<LoadRecord>();
    if (record == nullptr || source.has_errors || !source.loss.empty()) return nullptr;
    return record->matches(document) ? record : nullptr;
  }

  /// Returns whether a document is as it was loaded, with errors or without.
  [[nodiscard]] static bool is_as_loaded(const Document& document) {
    const auto* const record = DocumentAccess::source(document).record.get<LoadRecord>();
    return record != nullptr && record->matches(document);
  }

  [[nodiscard]] const Conditions& conditions() const noexcept { return conditions_; }

 private:
  [[nodiscard]] bool matches(const Document& document) const noexcept {
    return document.kind() == kind_ && header_of(document).items().is_copy_of(header_) &&
           tape_of(document).items().is_copy_of(blocks_) && hash_entries(document) == entries_;
  }

  /// Only the entries say where in the text each block is.
  static std::uint64_t hash_entries(const Document& document) noexcept {
    constexpr std::uint64_t factor = 0x9E3779B97F4A7C15U;
    std::uint64_t hash = document.size();
    for (const BlockTree::Entry& entry : tree_of(document).entries())
      hash = (hash * factor + entry.block) * factor + entry.origin;
    return hash;
  }

  TapeShare shares_[2];  // NOLINT(modernize-use-default-member-init)
  Items blocks_;
  Items header_;
  std::uint64_t entries_;
  FileKind kind_;
  Conditions conditions_;
};

}  // namespace tfpp::detail
