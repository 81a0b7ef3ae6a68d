// SPDX-License-Identifier: BSL-1.0
// The test predicates.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/base/temporary_directory.ipp>
#include <tfpp/impl/features/testing/block_search.ipp>
#include <tfpp/impl/features/testing/blocks.ipp>
#include <tfpp/impl/features/testing/diagnostics.ipp>
#include <tfpp/impl/features/testing/expectation.ipp>
#include <tfpp/impl/features/testing/folder_subject.ipp>
#include <tfpp/impl/features/testing/golden.ipp>
#include <tfpp/impl/features/testing/matcher.ipp>
#include <tfpp/impl/features/testing/matchers.ipp>
#include <tfpp/impl/features/testing/parsing_matchers.ipp>
#include <tfpp/impl/features/testing/references.ipp>
#include <tfpp/impl/features/testing/reported.ipp>
#include <tfpp/impl/features/testing/round_trip.ipp>
#include <tfpp/impl/features/testing/selector.ipp>
#include <tfpp/impl/features/testing/subject.ipp>
#include <tfpp/impl/features/testing/tested_value.ipp>
#include <tfpp/impl/features/testing/verdict.ipp>
