// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/language/grammar/provisioner_types.hpp>

#include <boost/test/unit_test.hpp>

namespace grammar_provisioner_types_tests {

using namespace tfpp::detail;
using namespace tfpp::grammar;

BOOST_AUTO_TEST_SUITE(grammar_provisioner_types)

BOOST_AUTO_TEST_CASE(only_connections_and_provisioners_have_argument_types) {
  BOOST_TEST(provisioner_argument_type(connection_block, "host") == "string");
  BOOST_TEST(provisioner_argument_type(connection_block, "port") == "number");
  BOOST_TEST(provisioner_argument_type(local_exec_block, "quiet") == "bool");
  BOOST_TEST(provisioner_argument_type(local_exec_block, "environment") == "map(string)");
  BOOST_TEST(provisioner_argument_type(remote_exec_block, "inline") == "list(string)");
  BOOST_TEST(provisioner_argument_type(output_block, "value").empty());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace grammar_provisioner_types_tests
