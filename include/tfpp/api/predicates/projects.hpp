// SPDX-License-Identifier: BSL-1.0
#pragma once

// Completes `Project::is_current`, the predicate about a saved project.

#include <tfpp/api/project/project.hpp>
#include <tfpp/api/testing/verdict.hpp>

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/project/predicates/projects.ipp>
#endif
