// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/diagnostics.hpp>
#include <tfpp/check.hpp>
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/directories/file_selection.hpp>
#include <tfpp/impl/features/testing/held_subject.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>

namespace tfpp {

namespace detail {

inline Diagnostics check_subject(const testing::Subject& subject, const CheckOptions& options) {
  if (Access::held(subject) != nullptr) return Access::held(subject)->files().check(options);
  return subject.visit([&](const auto& what) { return check(what, options); });
}

/// Returns whether the subject comes from a path at which the target reads no configuration file.
inline bool lacks_files(const testing::Subject& subject, const CheckOptions& options) {
  if (!DocumentAccess::source(subject.document()).lacks_file || !subject.document().empty())
    return false;
  if (Access::directory(subject) == nullptr) return true;
  const std::optional<LoadedDirectory> again =
      reloaded_for(*Access::directory(subject), options.target);
  return !again || !has_configuration_file(again->files());
}

/// Returns whether the subject includes the modules that it calls, unlike a document or a file.
inline bool covers_modules(const testing::Subject& subject) {
  return Access::directory(subject) != nullptr || Access::held(subject) != nullptr;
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

inline UserRule custom_rule(std::string_view rule, const CheckOptions& options) {
  const auto is_named = [&](const CheckRule& one) { return matches_glob(rule, one.id); };
  return std::ranges::any_of(options.rules, is_named) ? UserRule::named : UserRule::none;
}

/// Returns how many diagnostics say that a lone root or module needs its project.
inline std::size_t unchecked_folders(const Diagnostics& found) {
  return static_cast<std::size_t>(std::ranges::count_if(
      found, [](const Diagnostic& one) { return one.violates(rules::unchecked_folder); }));
}

}  // namespace detail

namespace testing {

TFPP_INLINE Verdict checks_clean(const Subject& subject, const CheckOptions& options) {
  if (detail::Access::held(subject) != nullptr && detail::Access::held(subject)->reached().empty())
    return testing::Verdict::cannot_tell(subject.problem());
  const Diagnostics found = detail::check_subject(subject, options);
  if (detail::lacks_files(subject, options))
    return testing::Verdict::cannot_tell(subject.problem());
  if (found.empty() && !found.notes().empty() && detail::covers_modules(subject))
    return testing::Verdict::cannot_tell(
        detail::failed_check("cannot tell, because not everything was checked. Do what the notes "
                             "say, or add their rule to CheckOptions::disabled",
                             found)
            .message());
  if (found.empty() || detail::unchecked_folders(found) != found.size())
    return detail::is_clean(found);
  return testing::Verdict::cannot_tell(
      detail::failed_check("cannot tell without the project", found).message());
}
TFPP_INLINE Verdict checks_clean(const ModuleFiles& files, const CheckOptions& options) {
  if (files.files().empty()) return Verdict::cannot_tell("cannot tell, because there are no files");
  return detail::is_clean(check(files, options));
}

TFPP_INLINE Verdict has_diagnostic(const Subject& subject, std::string_view rule,
                                   std::string_view address, const CheckOptions& options) {
  if (detail::Access::held(subject) != nullptr && detail::Access::held(subject)->reached().empty())
    return testing::Verdict::cannot_tell(subject.problem());
  const Diagnostics found = detail::check_subject(subject, options);
  Verdict verdict =
      detail::judge_diagnostics(found, rule, address, detail::custom_rule(rule, options));
  const bool has_gaps = detail::unchecked_folders(found) != 0 ||
                        (detail::covers_modules(subject) && !found.notes().empty());
  if (verdict.passed() || (subject.problem().empty() && !has_gaps)) return verdict;
  return testing::Verdict::cannot_tell(verdict.message());
}
TFPP_INLINE Verdict has_diagnostic(const ModuleFiles& files, std::string_view rule,
                                   std::string_view address, const CheckOptions& options) {
  if (files.files().empty()) return Verdict::cannot_tell("cannot tell, because there are no files");
  return detail::judge_diagnostics(check(files, options), rule, address,
                                   detail::custom_rule(rule, options));
}

}  // namespace testing
}  // namespace tfpp
