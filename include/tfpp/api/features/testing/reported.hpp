// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/verdict.hpp>
#include <tfpp/diagnostic.hpp>

#include <string_view>

/// The predicate about diagnostics that a call has returned.
namespace tfpp::testing {

/// Passes if `found` has an error, a warning or a note of `rule`, at `address`. In both patterns,
/// `*` matches any string and `?` matches one byte.
///
///     BOOST_TEST(has_diagnostic(check(doc), "undeclared-variable", "aws_instance.web"));
Verdict has_diagnostic(const Diagnostics& found, std::string_view rule,
                       std::string_view address = "*");

}  // namespace tfpp::testing

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/testing/reported.ipp>
#endif
