// SPDX-License-Identifier: BSL-1.0
// The test predicates.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/base/temporary_directory.ipp>
#include <tfpp/impl/check/testing/block_search.ipp>
#include <tfpp/impl/check/testing/blocks.ipp>
#include <tfpp/impl/check/testing/diagnostics.ipp>
#include <tfpp/impl/check/testing/expectation.ipp>
#include <tfpp/impl/check/testing/folder_subject.ipp>
#include <tfpp/impl/check/testing/golden.ipp>
#include <tfpp/impl/check/testing/matcher.ipp>
#include <tfpp/impl/check/testing/matchers.ipp>
#include <tfpp/impl/check/testing/parsing_matchers.ipp>
#include <tfpp/impl/check/testing/references.ipp>
#include <tfpp/impl/check/testing/reported.ipp>
#include <tfpp/impl/check/testing/round_trip.ipp>
#include <tfpp/impl/check/testing/selector.ipp>
#include <tfpp/impl/check/testing/subject.ipp>
#include <tfpp/impl/check/testing/tested_value.ipp>
#include <tfpp/impl/check/testing/verdict.ipp>
