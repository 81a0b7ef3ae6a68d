// SPDX-License-Identifier: BSL-1.0
#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/impl/language/syntax/address/object_steps.hpp>

#include <boost/test/unit_test.hpp>

#include <string_view>

namespace syntax_object_steps_tests {

using namespace tfpp::detail;

BOOST_AUTO_TEST_SUITE(object_steps)

BOOST_AUTO_TEST_CASE(the_first_word_decides_where_an_address_ends) {
  const auto read = [](std::string_view text) {
    const auto parsed = tfpp::parse_expression(text);
    const ObjectSteps object = ObjectSteps::read(ReferenceSteps(parsed.tree().root()));
    return object.is_complete ? object.end : 0;
  };
  BOOST_TEST(read("self.id") == 1U);
  BOOST_TEST(read("var.x.y") == 2U);
  BOOST_TEST(read("t.a[0].id") == 2U);
  BOOST_TEST(read("data.t.a.id") == 3U);
  BOOST_TEST(read("data.t") == 0U);
  BOOST_TEST(read(R"(t["a"])") == 0U);
}

BOOST_AUTO_TEST_CASE(an_address_may_follow_module_calls) {
  const auto parsed = tfpp::parse_expression("module.a.module.b[0].data.t.x");
  const ReferenceSteps steps(parsed.tree().root());
  const ObjectSteps object = ObjectSteps::read(steps, 5, find_resource_mode("data"));
  BOOST_TEST((object.kind == tfpp::AddressKind::data && object.type == "t" && object.name == "x"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace syntax_object_steps_tests
