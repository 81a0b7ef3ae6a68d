// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/matcher.hpp>

#include <string>

/// The matchers that need a parser of their own, which is slow to compile.
namespace tfpp::testing {

/// Matches a string that contains a match for `pattern` (Perl syntax; `^` and `$` anchor to the
/// whole string, or to lines after `(?m)`). A template such as `web-${var.env}` is decided only if
/// its known parts suffice, or if the pattern asks about the source, with `\$` or `var\.`.
///
///     with("tags.Name", regex("^web-"))
[[nodiscard]] Matcher regex(const std::string& pattern);

/// Matches the content of a JSON string or a `jsonencode` call, such as an IAM policy.
///
///     with("policy", json_text(superset({{"Version", "2012-10-17"}})))
[[nodiscard]] Matcher json_text(const Matcher& content);

}  // namespace tfpp::testing

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/testing/parsing_matchers.ipp>
#endif
