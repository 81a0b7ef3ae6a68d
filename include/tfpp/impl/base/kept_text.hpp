// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <string>
#include <string_view>

namespace tfpp::detail {

/// A copy of the text of a view that may come to dangle, or be assigned another text.
class KeptText {
 public:
  explicit KeptText(std::string_view view) : original_(view), copy_(view) {}

  /// Returns the copy if `view` is still the original one, and otherwise `view`.
  [[nodiscard]] std::string_view text_of(std::string_view view) const noexcept {
    const bool is_original = view.data() == original_.data() && view.size() == original_.size();
    return is_original ? copy_ : view;
  }

 private:
  std::string_view original_;
  std::string copy_;
};

}  // namespace tfpp::detail
