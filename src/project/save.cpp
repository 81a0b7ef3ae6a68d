// SPDX-License-Identifier: BSL-1.0
// Finds moves, and saves projects.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/tools/moves/comparison.ipp>
#include <tfpp/impl/tools/moves/suggestions.ipp>
#include <tfpp/impl/tools/projects/save/project.ipp>
