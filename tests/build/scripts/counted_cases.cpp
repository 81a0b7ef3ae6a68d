// SPDX-License-Identifier: BSL-1.0
// The input of counted_ctest.test.sh: one case passes, one fails, and three are skipped.
#include "support/preconditions.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

using tfpp_test::run_if;

BOOST_AUTO_TEST_CASE(passes) { BOOST_TEST(std::string("a").size() == 1U); }
BOOST_AUTO_TEST_CASE(fails) { BOOST_FAIL("on purpose"); }
BOOST_AUTO_TEST_CASE(is_skipped, *run_if(false, false, "install a case")) { BOOST_FAIL("ran"); }

BOOST_AUTO_TEST_SUITE(skipped_suite, *run_if(false, false, "install a suite"))
BOOST_AUTO_TEST_CASE(first) { BOOST_FAIL("ran"); }
BOOST_AUTO_TEST_CASE(second) { BOOST_FAIL("ran"); }
BOOST_AUTO_TEST_SUITE_END()
