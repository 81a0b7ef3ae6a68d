// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/compare/change.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/compare/change_listener.hpp>
#include <tfpp/impl/compare/secrets/secret_nodes.hpp>

#include <utility>
#include <vector>

namespace tfpp::detail {

/// A comparison listener that records each difference as a `Change`.
class DifferenceRecorder final : public ChangeListener {
 public:
  /// @param secret What the changes must not show. Must outlive this object.
  explicit DifferenceRecorder(const SecretNodes& secret) noexcept : secret_(secret) {}

  /// A secret object changes only as a whole, because even its keys are secret.
  [[nodiscard]] bool is_opaque(ValueRef value) const override {
    return secret_.nodes.contains(value);
  }

  [[nodiscard]] std::vector<Change> take() noexcept { return std::move(changes_); }

 private:
  /// A secret in either version hides both, or their lines.
  TFPP_INLINE void found(Change change, const Fragment* before, const Fragment* after) override;
  void found_complete(Change change) override { changes_.push_back(std::move(change)); }

  const SecretNodes& secret_;
  std::vector<Change> changes_{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/compare/difference_recorder.ipp>
#endif
