// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/compare/change.hpp>
#include <tfpp/impl/meaning/compare/secret_nodes.hpp>
#include <tfpp/impl/meaning/compare/value_comparison.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Turns the differences that a comparison reports into `Change` records.
namespace tfpp {
inline namespace v1 {

namespace detail {

/// Formats parts of a document as compact JSON.
class CompactText {
 public:
  static std::string of(const Fragment& fragment);

  static std::string of(const PlainArray<std::string_view>& strings);
  static std::string quoted(std::string_view text);
};

/// A comparison listener that records each difference with its address and path.
class DifferenceRecorder {
 public:
  static constexpr bool listens = true;

  /// @param secret What the changes must not show. Must outlive this object.
  explicit DifferenceRecorder(const SecretNodes& secret) noexcept : secret_(secret) {}

  /// Returns whether a value changes only as a whole, because even its keys are secret.
  [[nodiscard]] bool is_opaque(ValueRef value) const { return secret_.nodes.contains(value); }

  [[nodiscard]] std::vector<Change> take() noexcept { return std::move(changes_); }

  /// Sets the address of the changes that follow.
  void begin(std::string_view address);

  std::size_t enter(std::string_view name);
  std::size_t enter_key(ValueRef key);
  std::size_t enter_index(std::size_t index);
  void leave(std::size_t mark) { path_.resize(mark); }

  void added(const Fragment& fragment) { record_screened(ChangeKind::added, nullptr, &fragment); }
  void removed(const Fragment& fragment) {
    record_screened(ChangeKind::removed, &fragment, nullptr);
  }
  void changed(const Fragment& before, const Fragment& after) {
    record_screened(ChangeKind::changed, &before, &after);
  }
  /// Records that the documents have different file kinds.
  void changed_kind(std::string_view before, std::string_view after);
  /// Records that an argument became nested blocks with the same contents, or the reverse.
  void changed_spelling(bool was_argument) {
    record(ChangeKind::changed, was_argument ? "argument" : "block",
           was_argument ? "block" : "argument");
  }
  void reordered(const PlainArray<std::string_view>& before,
                 const PlainArray<std::string_view>& after) {
    record(ChangeKind::changed, CompactText::of(before), CompactText::of(after));
  }

 private:
  /// Records two versions, of which one may be null. A secret in either hides both, or their lines.
  void record_screened(ChangeKind kind, const Fragment* before, const Fragment* after);
  void record(ChangeKind kind, std::string before, std::string after);

  const SecretNodes& secret_;
  std::vector<Change> changes_{};
  std::string address_{};
  std::string path_{};
  /// The first name in `path_`, and the length of its spelling there.
  std::string first_name_{};
  std::size_t first_step_ = 0;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/meaning/compare/difference_recorder.ipp>
#endif
