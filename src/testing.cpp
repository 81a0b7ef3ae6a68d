// SPDX-License-Identifier: BSL-1.0
// Compiles the test predicates once per program; see load.cpp.
#ifndef TFPP_SEPARATE_COMPILATION
#error "Compile this file and the rest of the program with -DTFPP_SEPARATE_COMPILATION"
#endif

#include <tfpp/compare.ipp>
#include <tfpp/diff.ipp>
#include <tfpp/testing/blocks.ipp>
#include <tfpp/testing/diagnostics.ipp>
#include <tfpp/testing/expectation.ipp>
#include <tfpp/testing/golden.ipp>
#include <tfpp/testing/matchers.ipp>
#include <tfpp/testing/references.ipp>
#include <tfpp/testing/round_trip.ipp>
#include <tfpp/verify.ipp>
