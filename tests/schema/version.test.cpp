// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/files/schema/version.hpp>

#include <boost/test/unit_test.hpp>

namespace schema_version_tests {

using namespace tfpp;

BOOST_AUTO_TEST_SUITE(schema_version)

BOOST_AUTO_TEST_CASE(applies_each_operator) {
  for (const char* constraint : {"5.300.1", ">= 5", "> 5.300", "< 6", "<= 5.300.1", "!= 5", "~> 5",
                                 "~> 5.1", "~> 5.300.0", ">= 4, < 6"})
    BOOST_TEST(detail::satisfies("5.300.1", constraint), constraint);
  for (const char* constraint : {"5.300", ">= 6", "> 5.300.1", "< 5.300.1", "!= 5.300.1", "~> 4",
                                 "~> 5.301", "~> 5.1.0", ">= 4, < 5"})
    BOOST_TEST(!detail::satisfies("5.300.1", constraint), constraint);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace schema_version_tests
