// SPDX-License-Identifier: BSL-1.0
// Compiles projects, plans, refactoring and source maps once per program; see load.cpp.
#ifndef TFPP_SEPARATE_COMPILATION
#error "Compile this file and the rest of the program with -DTFPP_SEPARATE_COMPILATION"
#endif

#include <tfpp/plan.ipp>
#include <tfpp/project.ipp>
#include <tfpp/refactor.ipp>
#include <tfpp/source_map.ipp>
