// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/base/path_text.hpp>
#include <tfpp/diagnostic.hpp>

#include <string>

namespace tfpp {

/// Returns `found` without the diagnostics that `file` lists. Each error and warning that remains
/// ends with the line that would accept it.
///
///     without_known_findings(check(project), "known_findings.txt")
///
/// A line is `FILE:BLOCK:ARGUMENT:RULE:NAME`, where `NAME` is the name or reference that the
/// finding is about, if any. Without a name, a line accepts all findings of that rule at that
/// place. `FOLDER/:::RULE` accepts the rule in all files of a folder. No line accepts
/// `too-many-problems`, because that would hide new errors.
///
/// @throws Error if the file cannot be read.
[[nodiscard]] Diagnostics without_known_findings(const Diagnostics& found, const PathText& file);

namespace detail {

/// Returns the line that accepts only `finding`.
std::string line_of_finding(const Diagnostic& finding);
/// Returns the line that accepts its rule in the whole folder of its file.
std::string line_for_folder(const Diagnostic& finding);

}  // namespace detail
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/check/known_findings.ipp>
#endif
