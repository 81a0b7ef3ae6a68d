// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/tools/predicates/subject_versions.hpp>
#include <tfpp/refactor.hpp>

namespace tfpp {

TFPP_INLINE MoveSuggestions suggest_moves(const testing::Subject& before,
                                          const testing::Subject& after,
                                          const std::optional<Target>& target) {
  const std::optional<Target> chosen = target ? target : detail::loaded_target_of(before, after);
  const detail::ComparedVersion earlier = detail::version_of(before, chosen);
  return detail::find_moves(earlier, detail::version_of(after, chosen), chosen);
}

}  // namespace tfpp
