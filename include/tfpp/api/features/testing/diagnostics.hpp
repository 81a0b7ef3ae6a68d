// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/check/module_files.hpp>
#include <tfpp/api/features/check/options.hpp>
#include <tfpp/api/features/testing/folder_subject.hpp>
#include <tfpp/api/features/testing/reported.hpp>

#include <string_view>

namespace tfpp::testing {

/// Passes if `check` reports no errors and no warnings. The failure message lists them all.
///
///     BOOST_TEST(checks_clean(doc));
///     BOOST_TEST(checks_clean(doc, {.target = target(terraform, "1.5")}));
///
/// It cannot tell for a path without Terraform files, or for a lone root or local module that calls
/// or reads another folder. Neither can it for a directory or a project with a note, which says
/// what was not checked. For a single document or file, the message only names the notes.
/// @throws Error if `options` names an unknown rule, or if a file of a project cannot be written.
Verdict checks_clean(const Subject& subject, const CheckOptions& options = {});
/// Checks several documents as the files of one module.
///
///     BOOST_TEST(checks_clean({&network, &services}));
Verdict checks_clean(const ModuleFiles& files, const CheckOptions& options = {});

/// Passes if `check` reports `rule` for the block of `subject` at `address`. In both patterns, `*`
/// matches any string and `?` matches one byte. A diagnostic outside any block has an empty
/// address.
///
///     BOOST_TEST(has_diagnostic(doc, "undeclared-variable", "aws_instance.web"));
///     BOOST_TEST(has_diagnostic(load(text), "json-syntax"));
///
/// @throws Error if `rule` or `options` names an unknown rule.
Verdict has_diagnostic(const Subject& subject, std::string_view rule,
                       std::string_view address = "*", const CheckOptions& options = {});
/// Checks `files` together as one module.
Verdict has_diagnostic(const ModuleFiles& files, std::string_view rule,
                       std::string_view address = "*", const CheckOptions& options = {});

}  // namespace tfpp::testing

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/testing/diagnostics.ipp>
#endif
