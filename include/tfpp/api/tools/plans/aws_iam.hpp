// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/plans/mocks.hpp>

#include <source_location>

namespace tfpp {

/// Returns `mocks` with one more, which computes `json` and `minified_json` of every
/// `aws_iam_policy_document` from its arguments. The configuration need not have such a data
/// source.
///
///     const Plan plan = plan_offline(doc, {.mocks = with_iam_policy_documents()});
///
/// If an argument is unknown, or the read waits for a new resource, the text stays unknown, and
/// `json_text` sees its known parts. The plan fails for a repeated `sid`, and for a source or
/// override document that the provider cannot read. It warns if the provider drops a condition.
/// @see docs/policies.md
[[nodiscard]] Mocks with_iam_policy_documents(
    Mocks mocks = {}, std::source_location where = std::source_location::current());

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/tools/plans/aws_iam.ipp>
#endif
