// SPDX-License-Identifier: BSL-1.0
#include "support/shapes.hpp"

#include <boost/test/unit_test.hpp>

#include <utility>

namespace schema_item_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(schema_item)

BOOST_AUTO_TEST_CASE(describes_attributes) {
  const SchemaItem type = shapes().resource("shapes_server");
  BOOST_TEST(type.version() == 2U);
  BOOST_TEST(type.description() == "A server.");
  BOOST_TEST(type["name"].is_required());
  BOOST_TEST(
      (type["size"].is_optional() && type["size"].is_computed() && !type["size"].is_read_only()));
  BOOST_TEST(type["id"].is_read_only());
  BOOST_TEST(type["password"].is_sensitive());
  BOOST_TEST(type["password_wo"].is_write_only());
  BOOST_TEST(type["flavor"].deprecation_message() == "Use size.");
  BOOST_TEST(type["ingress"].is_attribute_as_blocks());
  BOOST_TEST(type["ingress"].type().text() == "set(object({port = number, self = bool}))");
  BOOST_TEST(type["ingress"].type().brief_text() == "set(object)");
}

BOOST_AUTO_TEST_CASE(describes_every_nesting_mode) {
  const SchemaItem type = shapes().resource("shapes_server");
  for (const auto& [name, mode] : {std::pair{"timeouts", NestingMode::single},
                                   {"limits", NestingMode::group},
                                   {"disk", NestingMode::list},
                                   {"network", NestingMode::set},
                                   {"setting", NestingMode::map}})
    BOOST_TEST((type[name].is_block() && type[name].nesting() == mode), name);
  BOOST_TEST(type["disk"]["backup"].max_items() == 2U);
  BOOST_TEST(type["timeouts"].max_items() == 1U);
  BOOST_TEST(shapes().resource("shapes_cluster")["node"].min_items() == 2U);
  const SchemaItem gateway = shapes().resource("shapes_gateway");
  BOOST_TEST(gateway["named"]["checks"].is_nested_attribute());
  BOOST_TEST(gateway["mirrors"].type().text() ==
             "set(object({label = optional(string), port = number}))");
  BOOST_TEST(gateway["pair"].type().text() == "tuple([string, number])");
  BOOST_TEST(gateway["anything"].type().text() == "any");
}

BOOST_AUTO_TEST_CASE(describes_functions_and_identities) {
  const SchemaItem function = shapes().find(SchemaKind::function, "upper");
  BOOST_TEST(function.return_type().text() == "list(string)");
  BOOST_REQUIRE(function.parameters().size() == 2U);
  BOOST_TEST(function.parameters()[0].name() == "first");
  BOOST_TEST((function.parameters()[1].is_variadic() && function.parameters()[1].is_nullable()));
  BOOST_TEST(shapes().find(SchemaKind::function, "parse").summary() == "Parses an address");
  BOOST_TEST(shapes().find(SchemaKind::identity, "shapes_server")["name"].is_required());
  for (const SchemaKind kind : schema_kinds) BOOST_TEST(!shapes().providers()[0].all(kind).empty());
}

BOOST_AUTO_TEST_CASE(an_absent_item_is_empty) {
  static_assert(std::forward_iterator<SchemaRange<SchemaItem>::Iterator>);
  const SchemaItem absent = shapes().resource("no")["such"]["item"];
  BOOST_TEST(!absent);
  BOOST_TEST((absent.name().empty() && absent.items().empty() && absent.parameters().empty()));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace schema_item_tests
