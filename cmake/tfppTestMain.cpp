// SPDX-License-Identifier: BSL-1.0
// Starts a program of tfpp_add_test. BOOST_TEST_MODULE cannot do that after a precompiled header.
#include <boost/test/unit_test.hpp>

#ifdef BOOST_TEST_DYN_LINK
int main(int argc, char** argv) {
  return boost::unit_test::unit_test_main([] { return true; }, argc, argv);
}
#else
// The static library has `main`, which calls this.
boost::unit_test::test_suite* init_unit_test_suite(int /*argc*/, char** /*argv*/) {
  return nullptr;
}
#endif
