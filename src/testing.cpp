// SPDX-License-Identifier: BSL-1.0
// Part of what load.cpp is about.
#ifndef TFPP_SEPARATE_COMPILATION
#error "This file is for programs that are compiled with -DTFPP_SEPARATE_COMPILATION"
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
