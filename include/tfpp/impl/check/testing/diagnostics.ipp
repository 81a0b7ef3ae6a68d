// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check.hpp>
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/testing/diagnostics.hpp>

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {

namespace detail {

inline Diagnostics check_subject(const testing::Subject& subject, const CheckOptions& options) {
  return subject.visit([&](const auto& what) { return check(what, options); });
}

/// Returns a failed verdict that shows `message`, followed by the diagnostics.
inline testing::Verdict failed_check(std::string_view message, const Diagnostics& found) {
  std::string text = joined({message, ":\n", found.text()});
  text.pop_back();
  return {false, std::move(text)};
}

inline testing::Verdict is_clean(const Diagnostics& found) {
  if (found.empty()) return {true, "no diagnostics"};
  return failed_check("expected no diagnostics, found", found);
}

inline testing::Verdict has_found(const Diagnostics& found, std::string_view rule,
                                  std::string_view address) {
  const bool is_found = std::any_of(found.begin(), found.end(), [&](const Diagnostic& one) {
    return matches_glob(rule, one.rule) && matches_glob(address, one.address);
  });
  const std::string wanted =
      joined({"[", rule, "]", address == "*" ? "" : " in ", address == "*" ? "" : address});
  if (is_found) return {true, joined({"found ", wanted})};
  if (found.empty()) return {false, joined({"expected ", wanted, ", found no diagnostics"})};
  return failed_check(joined({"expected ", wanted, ", found"}), found);
}

}  // namespace detail

namespace testing {

TFPP_INLINE Verdict checks_clean(const Subject& subject, const CheckOptions& options) {
  return detail::is_clean(detail::check_subject(subject, options));
}
TFPP_INLINE Verdict checks_clean(const ModuleFiles& files, const CheckOptions& options) {
  return detail::is_clean(check(files, options));
}

TFPP_INLINE Verdict has_diagnostic(const Subject& subject, std::string_view rule,
                                   std::string_view address, const CheckOptions& options) {
  Verdict verdict = detail::has_found(detail::check_subject(subject, options), rule, address);
  if (verdict || subject.problem().empty()) return verdict;
  return Verdict::cannot_tell(verdict.message());
}
TFPP_INLINE Verdict has_diagnostic(const ModuleFiles& files, std::string_view rule,
                                   std::string_view address, const CheckOptions& options) {
  return detail::has_found(check(files, options), rule, address);
}

}  // namespace testing
}  // namespace v1
}  // namespace tfpp
