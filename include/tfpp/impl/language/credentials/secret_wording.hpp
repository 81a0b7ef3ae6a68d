// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/diagnostic/finding.hpp>

#include <cstddef>
#include <string>
#include <utility>

namespace tfpp::detail {

/// Words of a message that show a value, and the words that take their place for a secret. Whether
/// a value is secret may turn out only after its finding is made, because the search is expensive.
///
///     SecretWording{"There is no key \"a\".", "There is no such element."}
struct SecretWording {
  std::string shown{};
  std::string hidden{};

  /// Replaces each `shown` in `text`.
  void hide_in(std::string& text) const {
    if (shown.empty()) return;
    for (std::size_t at = 0; (at = text.find(shown, at)) != std::string::npos; at += hidden.size())
      text.replace(at, shown.size(), hidden);
  }

  /// Stores the wording in a finding, from which `of` reads it.
  /// @pre The finding's detail contains `shown`.
  void attach_to(Finding& finding) && {
    finding.shown_ = std::move(shown);
    finding.hidden_ = std::move(hidden);
  }
  static SecretWording of(const Finding& finding) { return {finding.shown_, finding.hidden_}; }
};

}  // namespace tfpp::detail
