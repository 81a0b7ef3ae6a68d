// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/folder_subject.hpp>
#include <tfpp/api/features/testing/selector.hpp>
#include <tfpp/api/features/testing/verdict.hpp>

namespace tfpp::testing {

/// Passes if every selected resource instance of `before` still exists in `after`, at the same
/// address or by way of `moved` blocks. Resources in local modules are selected by their type and
/// name. Fails if `before` has no such resource, so that a misspelled selector cannot pass.
///
/// It also fails if an address has passed to another object, if Terraform would reject the `moved`
/// blocks, and if it cannot tell: a selected resource may be lost with other values, the backend
/// may name another state, or a module or a `.tofu` file was not read. The message names each of
/// these.
///
///     BOOST_TEST(keeps_addresses(std::filesystem::path("deployed"), doc, resources("aws_db_*")));
///     // aws_db_instance.main would be destroyed; it seems to have moved to aws_db_instance.primary
///
/// @throws Error if a document cannot be written.
Verdict keeps_addresses(const Subject& before, const Subject& after,
                        const Selector& selector = resources());

}  // namespace tfpp::testing

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/tools/predicates/moves.ipp>
#endif
