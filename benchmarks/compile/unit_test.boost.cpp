// SPDX-License-Identifier: BSL-1.0
// The job of unit_test.cpp, with Boost.JSON.
#include <boost/json.hpp>
#include <boost/test/unit_test.hpp>
namespace json = boost::json;

BOOST_AUTO_TEST_CASE(the_server_is_small_and_valid) {
  json::value doc = {
      {"variable", {{"env", json::object{}}}},
      {"resource",
       {{"aws_instance",
         {{"web", {{"instance_type", "t3.micro"}, {"tags", {{"Env", "${var.env}"}}}}}}}}}};
  BOOST_TEST(doc.at_pointer("/resource/aws_instance/web/instance_type") == "t3.micro");
  BOOST_TEST(json::parse(json::serialize(doc)) == doc);
}
