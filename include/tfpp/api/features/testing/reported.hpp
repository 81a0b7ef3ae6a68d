// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/verdict.hpp>
#include <tfpp/diagnostic.hpp>

#include <cstdint>
#include <string_view>

/// The predicate about diagnostics that a call has returned.
namespace tfpp {

namespace detail {
/// Whether the rule in a call of `has_diagnostic` can be one of the user's.
enum class UserRule : std::uint8_t { none, possible, named };
testing::Verdict judge_diagnostics(const Diagnostics& found, std::string_view rule,
                                   std::string_view address, UserRule custom);
}  // namespace detail

namespace testing {

/// Passes if `found` has an error, a warning or a note of `rule`, at `address`. In both patterns,
/// `*` matches any string and `?` matches one byte.
///
///     BOOST_TEST(has_diagnostic(check(doc), "undeclared-variable", "aws_instance.web"));
///
/// @throws Error if `found` lacks the rule, and its id looks like a misspelled built-in one.
inline Verdict has_diagnostic(const Diagnostics& found, std::string_view rule,
                              std::string_view address = "*") {
  return detail::judge_diagnostics(found, rule, address, detail::UserRule::possible);
}

}  // namespace testing
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/testing/reported.ipp>
#endif
