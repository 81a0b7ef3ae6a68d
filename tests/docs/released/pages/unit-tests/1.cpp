#define BOOST_TEST_DYN_LINK
#define BOOST_TEST_MODULE network
#include "network.hpp"

#include <boost/test/unit_test.hpp>
#include <tfpp/testing.hpp>
using namespace tfpp::testing;

BOOST_AUTO_TEST_CASE(the_network_is_private) {
  const tfpp::Document doc = network("10.0.0.0/16");
  BOOST_TEST(checks_clean(doc, {.lint = true}));
  BOOST_TEST(has_resource(doc, "aws_vpc", with("cidr_block", "10.0.0.0/16")));
  BOOST_TEST(references(doc, "aws_subnet.a", "aws_vpc.main"));
  BOOST_TEST(none(doc, resources("aws_internet_gateway")));
}

BOOST_AUTO_TEST_CASE(hosts_get_names) {
  const tfpp::Document doc = network("10.0.0.0/16");
  BOOST_TEST(has_resource(doc, "aws_vpc", with("enable_dns_hostnames", true)));
}
