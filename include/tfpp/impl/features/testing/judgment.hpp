// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/verdict.hpp>
#include <tfpp/error.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>

#include <cstdio>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The result of a search, before its user sees it.
struct Judgment {
  testing::Verdict verdict;
  /// Why the guard may never fail.
  std::vector<std::string> warnings{};
  /// The lines that end the message, such as what was not searched.
  std::string remarks{};

  static Judgment cannot_tell(std::string message) {
    return {testing::Verdict::cannot_tell(std::move(message))};
  }

  /// Returns the whole verdict. Prints one that passes with a warning, because test frameworks
  /// show only those that fail.
  [[nodiscard]] testing::Verdict announced() const {
    // The key of an instance may be a URL.
    std::string message = without_passwords(verdict.message());
    if (verdict.undecided()) return testing::Verdict::cannot_tell(std::move(message));
    for (const std::string& warning : warnings) message += "\nwarning: " + text::printable(warning);
    testing::Verdict whole(verdict.passed(), message + remarks);
    if (whole.passed() && !warnings.empty())
      static_cast<void>(std::fputs(joined({"tfpp: ", whole.message(), "\n"}).c_str(), stderr));
    return whole;
  }
};

}  // namespace tfpp::detail
