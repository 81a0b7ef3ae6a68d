// SPDX-License-Identifier: BSL-1.0
// Projects, plans, refactoring and source maps.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/files/places/source_map.ipp>
#include <tfpp/impl/project/folders.ipp>
#include <tfpp/impl/project/plan/plan.ipp>
#include <tfpp/impl/project/plan/predicates.ipp>
#include <tfpp/impl/project/plan/reader.ipp>
#include <tfpp/impl/project/plan/values.ipp>
#include <tfpp/impl/project/project.ipp>
#include <tfpp/impl/project/refactor/refactor.ipp>
#include <tfpp/impl/project/refactor/suggestions.ipp>
#include <tfpp/impl/project/report.ipp>
