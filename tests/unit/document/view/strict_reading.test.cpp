// SPDX-License-Identifier: BSL-1.0
// A reader gives the value, or throws.
#include "support/written.hpp"
#include <tfpp/access.hpp>
#include <tfpp/api/load/json_value.hpp>
#include <tfpp/json.hpp>

#include <boost/json/serialize.hpp>
#include <boost/test/unit_test.hpp>

#include <string>

namespace strict_reading_tests {

using namespace tfpp;
using tfpp_test::rejection;
using tfpp_test::rejects;

BOOST_AUTO_TEST_SUITE(strict_reading)

BOOST_AUTO_TEST_CASE(an_expression_has_no_elements_to_read) {
  const Resource block = Resource("t_r", "a").set("x", var("groups")).set("y", raw("${var.a}"));
  for (const ValueReader& value : {block.get("x"), block.get("y")}) {
    BOOST_TEST(rejects([&] { return value.begin(); }, {"t_r", "is_expr()"}));
    BOOST_TEST(rejects([&] { return value.size(); }, {"is_expr()"}));
    BOOST_TEST(rejects([&] { return value.empty(); }, {"is_expr()"}));
    BOOST_TEST(rejects([&] { return value.members(); }, {"is_expr()"}));
    BOOST_TEST(rejects([&] { return value[0]; }, {"is_expr()"}));
    BOOST_TEST(rejects([&] { return value["Name"]; }, {"is_expr()"}));
  }
  BOOST_TEST(block.get("missing")["Name"].empty());
}

BOOST_AUTO_TEST_CASE(false_is_no_condition) {
  const Resource block = Resource("t_r", "a").set("off", false).set("on", true);
  BOOST_TEST(rejects([&] { return !block.get("off"); }, {"off", "exists()", "as_bool()"}));
  BOOST_TEST((block.get("on") && !block.get("missing") && block.get("off").exists()));
}

BOOST_AUTO_TEST_CASE(value_from_keeps_a_json_value) {
  for (const Literal& value : {Literal("dev"), Literal(1), Literal({{"a", 1}})})
    BOOST_TEST(boost::json::value_from(JsonValue(value)) == to_boost_json(value));
}

BOOST_AUTO_TEST_CASE(an_error_does_not_quote_the_text_of_an_expression) {
  const Resource block = Resource("t_r", "a").set("password", tmpl("hunter22-{}", var("x")));
  for (const std::string& message :
       {rejection([&] { return boost::json::value_from(block.get("password")); }),
        rejection([&] { return block.get("password").as_string(); })})
    BOOST_TEST((message.contains("expression") && !message.contains("hunter22")), message);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace strict_reading_tests
