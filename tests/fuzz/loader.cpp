// SPDX-License-Identifier: BSL-1.0
// The part of `tfpp::compiled` that the fuzzers of the loaders need.
#include <tfpp/compare.ipp>
#include <tfpp/diff.ipp>
#include <tfpp/load.ipp>
#include <tfpp/rewrite.ipp>
