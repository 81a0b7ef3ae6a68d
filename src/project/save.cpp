// SPDX-License-Identifier: BSL-1.0
// Finds moves, and saves projects.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/project/refactor/comparison.ipp>
#include <tfpp/impl/project/refactor/suggestions.ipp>
#include <tfpp/impl/project/save/project.ipp>
