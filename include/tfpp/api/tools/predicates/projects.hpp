// SPDX-License-Identifier: BSL-1.0
#pragma once

// Completes `Project::is_current`, the predicate about a saved project.

#include <tfpp/api/features/testing/verdict.hpp>
#include <tfpp/api/tools/projects/project.hpp>

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/tools/predicates/projects.ipp>
#endif
