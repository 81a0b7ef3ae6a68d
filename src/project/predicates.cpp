// SPDX-License-Identifier: BSL-1.0
// The predicates about plans, moves and projects.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/tools/predicates/moves.ipp>
#include <tfpp/impl/tools/predicates/plans.ipp>
#include <tfpp/impl/tools/predicates/projects.ipp>
#include <tfpp/impl/tools/predicates/refactor.ipp>
