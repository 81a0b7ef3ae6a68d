// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/testing/diagnostics.hpp>
#include <tfpp/check.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/check/testing/held_subject.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {

namespace detail {

inline Diagnostics check_subject(const testing::Subject& subject, const CheckOptions& options) {
  if (Access::held(subject) != nullptr) return Access::held(subject)->files().check(options);
  return subject.visit([&](const auto& what) { return check(what, options); });
}

/// Returns whether the subject is a directory in which the target reads no file.
inline bool lacks_files(const testing::Subject& subject, const CheckOptions& options) {
  if (Access::directory(subject) == nullptr || !Access::directory(subject)->files().empty())
    return false;
  const std::optional<LoadedDirectory> again =
      reloaded_for(*Access::directory(subject), options.target);
  return !again || again->files().empty();
}

/// Returns a failed verdict that shows `message`, followed by the diagnostics.
inline testing::Verdict failed_check(std::string_view message, const Diagnostics& found) {
  std::string text = joined({message, ":\n", found.text()});
  text.pop_back();
  return {false, std::move(text)};
}

inline testing::Verdict is_clean(const Diagnostics& found) {
  if (!found.empty()) return failed_check("expected no diagnostics, found", found);
  if (found.notes().empty()) return {true, "no diagnostics"};
  return {true,
          failed_check("no errors or warnings, but not everything was checked", found).message()};
}

/// Returns how many diagnostics say that a lone root or module needs its project.
inline std::size_t unchecked_folders(const Diagnostics& found) {
  return static_cast<std::size_t>(
      std::count_if(found.begin(), found.end(),
                    [](const Diagnostic& one) { return one.violates(rules::unchecked_folder); }));
}

}  // namespace detail

namespace testing {

TFPP_INLINE Verdict checks_clean(const Subject& subject, const CheckOptions& options) {
  if (detail::Access::held(subject) != nullptr && detail::Access::held(subject)->reached().empty())
    return testing::Verdict::cannot_tell(subject.problem());
  const Diagnostics found = detail::check_subject(subject, options);
  if (found.empty() && detail::lacks_files(subject, options))
    return testing::Verdict::cannot_tell(subject.problem());
  if (found.empty() || detail::unchecked_folders(found) != found.size())
    return detail::is_clean(found);
  return testing::Verdict::cannot_tell(
      detail::failed_check("cannot tell without the project", found).message());
}
TFPP_INLINE Verdict checks_clean(const ModuleFiles& files, const CheckOptions& options) {
  return detail::is_clean(check(files, options));
}

TFPP_INLINE Verdict has_diagnostic(const Subject& subject, std::string_view rule,
                                   std::string_view address, const CheckOptions& options) {
  if (detail::Access::held(subject) != nullptr && detail::Access::held(subject)->reached().empty())
    return testing::Verdict::cannot_tell(subject.problem());
  const Diagnostics found = detail::check_subject(subject, options);
  Verdict verdict = has_diagnostic(found, rule, address);
  if (verdict || (subject.problem().empty() && detail::unchecked_folders(found) == 0))
    return verdict;
  return testing::Verdict::cannot_tell(verdict.message());
}
TFPP_INLINE Verdict has_diagnostic(const ModuleFiles& files, std::string_view rule,
                                   std::string_view address, const CheckOptions& options) {
  return has_diagnostic(check(files, options), rule, address);
}

}  // namespace testing
}  // namespace tfpp
