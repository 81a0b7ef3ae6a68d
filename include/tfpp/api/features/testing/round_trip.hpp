// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/folder_subject.hpp>
#include <tfpp/write_options.hpp>

namespace tfpp::testing {

/// Passes if writing and reloading the document produces an equal document and no errors; see
/// `verify`. The failure message shows the diagnostics and the differences.
///
///     BOOST_TEST(round_trips(doc));
Verdict round_trips(const Subject& subject, const WriteOptions& options = {});

}  // namespace tfpp::testing

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/testing/round_trip.ipp>
#endif
