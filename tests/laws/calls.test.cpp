// SPDX-License-Identifier: BSL-1.0
// The law of calls. The judge is a plain tree that gets the same random calls.
#include "laws/random_calls.hpp"

#include <boost/test/unit_test.hpp>

#include <cstddef>

namespace law_of_calls_tests {

using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(law_of_calls)

BOOST_AUTO_TEST_CASE(every_call_takes_effect_or_throws_and_changes_nothing, *random_test()) {
  Random random(711);
  int conflicts = 0;
  for (std::size_t round = 0; round < 30 * test_rounds(); ++round) {
    RandomCalls calls(random, [](const tfpp::BlockView&) {});
    for (int step = 0; step < 30; ++step) calls.step();
    conflicts += calls.conflicts();
  }
  BOOST_TEST(conflicts > 0);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace law_of_calls_tests
