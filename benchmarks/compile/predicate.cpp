// SPDX-License-Identifier: BSL-1.0
// Only compiled, to count the functions that one predicate on a document needs.
#include <tfpp/predicates.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>
using namespace tfpp;
using namespace tfpp::testing;

BOOST_AUTO_TEST_CASE(the_server_is_small) {
  Document doc;
  doc.add(Variable("env"), Resource("aws_instance", "web")
                               .set("instance_type", "t3.micro")
                               .set("tags", {{"Env", var("env")}}));
  BOOST_TEST(has_resource(doc, "aws_instance.web", with("instance_type", "t3.micro")));
}
