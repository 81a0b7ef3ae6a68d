// SPDX-License-Identifier: BSL-1.0
#include "all_headers_forwards.hpp"

std::size_t tests_written_by_the_other_file();

// A class with two different definitions would still link, so compare its sizes.
int main() {
  tfpp::TestFile tests;
  tests.add(tfpp::Run("plans").plan_options(tfpp::RunPlanOptions().refresh(true)));
  const bool same = tfpp::to_json(tests).size() == tests_written_by_the_other_file() &&
                    tfpp::PlanOptions().refresh && tfpp::TestFileResult().runs.empty();
  return same ? 0 : 1;
}
