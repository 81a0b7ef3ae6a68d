// SPDX-License-Identifier: BSL-1.0
// Projects, plans, refactoring and source maps.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/files/places/source_map.ipp>
#include <tfpp/impl/project/folders.ipp>
#include <tfpp/impl/project/plan/aws_iam.ipp>
#include <tfpp/impl/project/plan/loading.ipp>
#include <tfpp/impl/project/plan/mocks.ipp>
#include <tfpp/impl/project/plan/offline.ipp>
#include <tfpp/impl/project/plan/reader.ipp>
#include <tfpp/impl/project/plan/values.ipp>
#include <tfpp/impl/project/project.ipp>
#include <tfpp/impl/project/refactor/comparison.ipp>
#include <tfpp/impl/project/refactor/suggestions.ipp>
#include <tfpp/impl/project/report.ipp>

// A build that compiles only the files of this folder gets the predicates from here.
#ifndef TFPP_SUBFOLDERS_ARE_COMPILED
#include "project/predicates.cpp"  // NOLINT(bugprone-suspicious-include)
#endif
