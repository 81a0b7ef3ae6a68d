// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check/module_files.hpp>
#include <tfpp/check/options.hpp>
#include <tfpp/testing/subject.hpp>

#include <string_view>

namespace tfpp {
inline namespace v1 {

namespace testing {

/// That nothing is wrong with a configuration, and nothing looks wrong: see `check`. The message
/// has all errors and warnings.
///
///     BOOST_TEST(checks_clean(doc));
///     BOOST_TEST(checks_clean(doc, {.target = Target{Product::terraform, {1, 5}}}));
Verdict checks_clean(const Subject& subject, const CheckOptions& options = {});
/// The same for documents that are the files of one module together.
///
///     BOOST_TEST(checks_clean({&network, &services}));
Verdict checks_clean(const ModuleFiles& files, const CheckOptions& options = {});

/// That something is wrong, or looks wrong: that a rule is broken in a block at an address. In
/// both,
/// `*` stands for any text and `?` for one byte; what belongs to no block has an empty address.
///
///     BOOST_TEST(has_diagnostic(doc, "undeclared-variable", "aws_instance.web"));
///     BOOST_TEST(has_diagnostic(load(text), "json-syntax"));
Verdict has_diagnostic(const Subject& subject, std::string_view rule,
                       std::string_view address = "*", const CheckOptions& options = {});
/// The same for documents that are the files of one module together.
Verdict has_diagnostic(const ModuleFiles& files, std::string_view rule,
                       std::string_view address = "*", const CheckOptions& options = {});

}  // namespace testing
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/testing/diagnostics.ipp>
#endif
