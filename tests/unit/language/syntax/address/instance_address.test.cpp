// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/language/syntax/address/instance_address.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace syntax_instance_address_tests {

using tfpp::detail::InstanceAddress;

std::string canonical(std::string_view text) {
  const auto address = InstanceAddress::parse(text);
  return address ? address->text() : "invalid";
}

BOOST_AUTO_TEST_SUITE(syntax_instance_address)

BOOST_AUTO_TEST_CASE(splits_modules_and_the_resource_whatever_their_keys_hold) {
  const InstanceAddress address = *InstanceAddress::parse(R"(module.a["x].\"y"].data.b.c[0])");
  BOOST_TEST_REQUIRE(address.steps.size() == 2U);
  BOOST_TEST(address.steps[0].key == R"(["x].\"y"])");
  BOOST_TEST(address.steps[0].is_module());
  BOOST_TEST(address.steps[1].name == "data.b.c");
  BOOST_TEST(!address.is_module());
  BOOST_TEST(address.without_keys().text() == "module.a.data.b.c");
  BOOST_TEST(InstanceAddress::parse("module.a.module.b[1]")->is_module());
}

BOOST_AUTO_TEST_CASE(has_one_text_for_all_spellings) {
  BOOST_TEST(canonical(R"(a.b[ "\u0041" ])") == R"(a.b["A"])");
  BOOST_TEST(canonical("resource.a.b[007]") == "a.b[7]");
  BOOST_TEST(canonical("a.b[10.0]") == "a.b[10]");
  BOOST_TEST(canonical("a.b.0") == "a.b[0]");
  BOOST_TEST(canonical("resource.module.b") == "resource.module.b");
  BOOST_TEST(canonical(R"(a.b["$${x}"])") == R"(a.b["$${x}"])");
  BOOST_TEST(canonical("module.m[each.key].a.b") == "module.m[?].a.b");
}

BOOST_AUTO_TEST_CASE(rejects_what_is_not_an_address) {
  for (const std::string_view text :
       {"", "a", "module", "data.a", "a[0].b", "a.b.c", "a.b[0][1]", "a.b[*]", "a.b[", "1 + 1"})
    BOOST_TEST(canonical(text) == "invalid", text);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace syntax_instance_address_tests
