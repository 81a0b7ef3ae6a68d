// SPDX-License-Identifier: BSL-1.0
#include "support/checked.hpp"
#include "support/shapes.hpp"
#include "support/written.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

namespace dotted_map_keys_tests {

using namespace tfpp;
using namespace tfpp_test;

std::string ignoring(const std::string& entry) {
  return R"("lifecycle":{"ignore_changes":[")" + entry + R"("]})";
}
std::string without_schemas(const std::string& entry) {
  return broken_rules(server(ignoring(entry)), {.lint = true});
}
std::string with_schemas(const std::string& file) {
  return broken_rules(file, {.schemas = &shapes(), .lint = true});
}

BOOST_AUTO_TEST_SUITE(dotted_map_keys)

BOOST_AUTO_TEST_CASE(tags_and_labels_are_maps_without_schemas) {
  for (const char* entry : {"tags.Name", "labels.app", "metadata[0].labels.app"})
    BOOST_TEST(without_schemas(entry) == "dotted-map-key", entry);
  for (const char* entry : {"tags", R"(tags[\"Name\"])", "tags[0].key", "input.tags.a", "other.a"})
    BOOST_TEST(without_schemas(entry) == "", entry);
  BOOST_TEST(broken_rules(server(ignoring("tags.Name"))) == "");
}

BOOST_AUTO_TEST_CASE(schemas_say_what_is_a_map) {
  for (const char* entry : {"tags.Name", "boot[0].tags.Name", "setting.a"})
    BOOST_TEST(with_schemas(server(ignoring(entry))) == "dotted-map-key", entry);
  BOOST_TEST(with_schemas(server(ignoring("timeouts.create"))) == "");
  BOOST_TEST(with_schemas(shapes_file("gateway", ignoring("named.a.port"))) == "dotted-map-key");
  for (const char* entry : {"point.x", "anything.tags", R"(named[\"a\"].port)"})
    BOOST_TEST(with_schemas(shapes_file("gateway", ignoring(entry))) == "", entry);
}

BOOST_AUTO_TEST_CASE(the_message_shows_the_brackets) {
  BOOST_TEST(says(details(server(ignoring("boot[0].tags.Name")), {.lint = true}),
                  {R"(Write boot[0].tags["Name"].)"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace dotted_map_keys_tests
