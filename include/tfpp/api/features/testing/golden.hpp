// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/folder_subject.hpp>
#include <tfpp/write_options.hpp>

namespace tfpp::testing {
/// Passes if the text of `subject` equals the file at `path`, byte for byte. The file's extension
/// selects JSON or HCL. The failure message shows the `diff`, or the first differing line if only
/// the formatting differs. It hides the defaults of sensitive and ephemeral variables.
///
///     BOOST_TEST(matches_golden(doc, "tests/expected/network.tf.json"));
///
/// Set `TFPP_UPDATE_GOLDEN=1` in the environment to write the file and its parent directories
/// instead. Updating is disabled when `CI` is set. The values `0` and `false` count as unset.
///
/// A project, root or local module must consist of one document; see `Project::is_current`.
Verdict matches_golden(const Subject& subject, const PathText& path,
                       const WriteOptions& options = {});

}  // namespace tfpp::testing

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/testing/golden.ipp>
#endif
