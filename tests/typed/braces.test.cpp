// SPDX-License-Identifier: BSL-1.0
#include "typed/bodies.hpp"

#include <fixtures/needs.hpp>

#include <limits>
#include <map>
#include <string>
#include <vector>

namespace typed_braces_tests {

using namespace tfpp_test::typed;
using fixtures::needs::Many;
using fixtures::needs::Probe;
using fixtures::needs::Site;

BOOST_AUTO_TEST_SUITE(typed_braces)

BOOST_AUTO_TEST_CASE(hold_the_elements_of_a_list_or_set) {
  BOOST_TEST(body_of(server().zones({"a"})) == R"("name":"n","zones":["a"])");
  BOOST_TEST(body_of(server().zones({"a", "b"})) == R"("name":"n","zones":["a","b"])");
  BOOST_TEST(body_of(server().groups({std::string("${a}"), var("b"), server().id(), 1})) ==
             R"("name":"n","groups":["$${a}","${var.b}","${shapes_server.a.id}",1])");
  BOOST_TEST(body_of(server().zones({var("b")})) == R"("name":"n","zones":["${var.b}"])");
  BOOST_TEST(body_of(server().zones({})) == R"("name":"n","zones":[])");
}

BOOST_AUTO_TEST_CASE(an_invalid_element_names_the_argument) {
  BOOST_TEST(rejects(
      [] {
        server().zones({1, std::numeric_limits<double>::infinity()});
      },
      {"zones (braces.test.cpp:"}));
}

BOOST_AUTO_TEST_CASE(a_required_block_takes_bare_designators) {
  const Site site(
      "a", {.limits = {.region = {.mode = "m"}}, .methods = {"GET"}, .origin = {.host = "h"}});
  BOOST_TEST(body_of(site) ==
             R"("limits":{"region":{"mode":"m"}},"methods":["GET"],"origin":{"host":"h"})");
  BOOST_TEST(body_of(Probe("a", {.target = {.port = 1}})) == R"("target":{"port":1})");
}

BOOST_AUTO_TEST_CASE(designators_mix_with_the_other_forms_of_a_block) {
  const auto region = [](auto& it) { it.mode("m").codes({"DE"}); };
  const auto origin = Site::Origin({.host = "h"}).path("/");
  const std::string limits =
      R"("limits":{"region":{"mode":"m","codes":["DE"]}},"methods":["GET"],)";
  BOOST_TEST(body_of(Site("a", {.limits = {.region = region},
                                .methods = {"GET"},
                                .origin = {.host = "h"}})) == limits + R"("origin":{"host":"h"})");
  BOOST_TEST(body_of(Site("a", {.limits = {.region = region},
                                .methods = {"GET"},
                                .origin = std::vector{origin}})) ==
             limits + R"("origin":{"host":"h","path":"/"})");
  BOOST_TEST(body_of(Site("a", {.limits = Site::Limits({.region = {.mode = "m"}}),
                                .methods = List{},
                                .origin = {origin, origin}})
                         .limits({.region = region})
                         .methods({"GET"})) ==
             limits + R"("origin":[{"host":"h","path":"/"},{"host":"h","path":"/"}])");
}

BOOST_AUTO_TEST_CASE(a_required_attribute_keeps_its_other_forms) {
  BOOST_TEST(body_of(Probe("a", {.target = {{"port", 1}}})) == R"("target":{"port":1})");
  BOOST_TEST(body_of(Probe("a", {.target = var("t")})) == R"("target":"${var.t}")");
}

BOOST_AUTO_TEST_CASE(many_required_blocks_are_all_designators_or_none) {
  const auto one = [](auto& it) { it.x(1); };
  BOOST_TEST(
      body_of(
          Many("a", {.a = {.x = 1}, .b = {.x = 1}, .c = {.x = 1}, .d = {.x = 1}, .e = {.x = 1}})) ==
      body_of(Many("a", {.a = one, .b = one, .c = one, .d = one, .e = one})));
}

BOOST_AUTO_TEST_CASE(a_stored_required_struct_still_fits_the_constructor_and_the_setters) {
  const Site::Required required{.limits = [](auto& it) { it.region({.mode = "m"}); },
                                .methods = {"GET"},
                                .origin = Site::Origin({.host = "h"})};
  const std::map<std::string, Site::Required> stored{{"a", required}};
  BOOST_TEST(body_of(Site("a", stored.at("a")).methods(required.methods).limits(required.limits)) ==
             R"("limits":{"region":{"mode":"m"}},"methods":["GET"],"origin":{"host":"h"})");
}

BOOST_AUTO_TEST_CASE(empty_braces_add_an_empty_block) {
  BOOST_TEST(body_of(server().boot({})) == R"("name":"n","boot":{})");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace typed_braces_tests
