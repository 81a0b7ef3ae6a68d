// SPDX-License-Identifier: BSL-1.0
// Projects and their checks.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/project/folders.ipp>
#include <tfpp/impl/project/project.ipp>
#include <tfpp/impl/project/report.ipp>

// A build that compiles only the files of this folder gets the others from here.
#ifndef TFPP_SUBFOLDERS_ARE_COMPILED
// NOLINTBEGIN(bugprone-suspicious-include)
#include "project/plans.cpp"
#include "project/predicates.cpp"
#include "project/save.cpp"
// NOLINTEND(bugprone-suspicious-include)
#endif
