// SPDX-License-Identifier: BSL-1.0
#include "all_headers_backwards.hpp"

std::size_t tests_written_by_the_other_file();

std::size_t tests_written_by_the_other_file() {
  tfpp::TestFile tests;
  tests.add(tfpp::Run("plans").plan_options(tfpp::RunPlanOptions().refresh(true)));
  return tfpp::to_json(tests).size();
}
