// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/project/report.hpp>

namespace tfpp_test {

/// Returns `options` for a save that records every move that it proposes.
inline tfpp::ProjectOptions accepting_moves(tfpp::ProjectOptions options = {}) {
  options.accepted_moves.emplace_back("*");
  return options;
}

/// Like `accepting_moves`, but it also accepts every loss that a pattern can.
inline tfpp::ProjectOptions accepting_all(tfpp::ProjectOptions options = {}) {
  options.accepted_losses.emplace_back("*");
  return accepting_moves(options);
}

}  // namespace tfpp_test
