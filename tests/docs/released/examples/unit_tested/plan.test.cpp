// SPDX-License-Identifier: BSL-1.0
// Tests the function in network.hpp with an offline plan, which is one of the tools. Link
// `tfpp::compiled` and `Boost::unit_test_framework`.
#define BOOST_TEST_MODULE network_plan
#include "network.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/testing.hpp>

#include <boost/test/unit_test.hpp>

using namespace tfpp;
using namespace tfpp::testing;

// An offline plan follows references and runs functions, so it tests the resulting values.
BOOST_AUTO_TEST_CASE(the_subnets_divide_the_address_range) {
  const Plan plan =
      plan_offline(network({.name = "lab", .zones = {"a", "b"}, .cidr = "172.16.0.0/16"}));
  BOOST_TEST(count_is(plan, creates("aws_subnet"), 2));
  BOOST_TEST(creates(plan, "aws_subnet.a", with("cidr_block", "172.16.0.0/24")));
  BOOST_TEST(creates(plan, "aws_subnet.b", with("cidr_block", "172.16.1.0/24")));
}
