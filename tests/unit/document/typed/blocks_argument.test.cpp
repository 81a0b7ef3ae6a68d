// SPDX-License-Identifier: BSL-1.0
#include "unit/document/typed/bodies.hpp"
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>

#include <map>
#include <string>
#include <type_traits>
#include <vector>

namespace typed_blocks_argument_tests {

using namespace tfpp_test::typed;
using fixtures::needs::Many;
using fixtures::needs::Probe;
using fixtures::needs::Site;

BOOST_AUTO_TEST_SUITE(typed_blocks_argument)

BOOST_AUTO_TEST_CASE(a_single_block_is_replaced_in_place) {
  Server web = server().boot(Server::Boot().size(1)).size(1);
  BOOST_TEST(body_of(web.boot(Server::Boot().size(2))) ==
             R"("name":"n","boot":{"size":2},"size":1)");
  BOOST_TEST(rejects([&] { web.boot(Server::Boot().key("k")); }, {"drop", "boot"}));
  BOOST_TEST(body_of(web.boot(std::nullopt)) == R"("name":"n","size":1)");
  web = server().boot({}).size(1);
  web.boot(dynamic_blocks(var("b"), [](auto&, const Iterator&) {}));
  BOOST_TEST(body_of(web) ==
             R"("name":"n","dynamic":{"boot":{"for_each":"${var.b}","content":{}}},"size":1)");
  BOOST_TEST(body_of(web.boot(std::nullopt)) == R"("name":"n","size":1)");
}

BOOST_AUTO_TEST_CASE(other_blocks_are_added) {
  const Server::Disk one({.size = 1});
  BOOST_TEST(body_of(server()
                         .disk(one)
                         .disk([](auto& disk) { disk.size(2).comment("logs"); })
                         .disk(std::vector{one})) ==
             R"("name":"n","disk":[{"size":1},{"//":"logs","size":2},{"size":1}])");
}

BOOST_AUTO_TEST_CASE(typed_values_and_blocks_take_comments) {
  BOOST_TEST(
      body_of(Server("a", {.name = comment_next_to("short", "n")})
                  .zones({"x", comment_next_to("spare", "y")})
                  .tags({{"k", comment_above("Key.", "v")}})
                  .ingress([](auto& rule) { rule.port(comment_next_to("HTTP", 80)); })
                  .comment_here("Alone.")
                  .disk([](auto& disk) { disk.size(comment_next_to("GB", 2)); })) ==
      R"("//":["name: short","zones[1]: spare","tags.k: Key.","ingress[0].port: HTTP","Alone."],)"
      R"("name":"n","zones":["x","y"],"tags":{"k":"v"},"ingress":[{"port":80,"self":null}],)"
      R"("disk":{"//":"size: GB","size":2})");
}

BOOST_AUTO_TEST_CASE(a_map_of_blocks_has_one_block_per_key) {
  const auto with = [](int value) { return Server::Setting().value(value); };
  BOOST_TEST(body_of(server()
                         .setting(std::map<std::string, Server::Setting>{{"x", with(1)}})
                         .setting("y", with(2))
                         .setting("x", with(3))) ==
             body_of(Resource(server())
                         .block("setting", {"x"}, {{"value", 3}})
                         .block("setting", {"y"}, {{"value", 2}})));
}

BOOST_AUTO_TEST_CASE(dynamic_blocks_in_a_map_get_the_keys_as_labels) {
  BOOST_TEST(
      body_of(server().setting(dynamic_blocks(
          var("s"), [](auto& one, const Iterator& it) { one.value(it.value); }, "it"))) ==
      R"("name":"n","dynamic":{"setting":{"for_each":"${var.s}","iterator":"it","labels":["${it.key}"],"content":{"value":"${it.value}"}}})");
}

BOOST_AUTO_TEST_CASE(required_blocks_go_to_the_constructor) {
  BOOST_TEST(body_of(Cluster("a", {.leader = [](auto& it) { it.size(1); },
                                   .node = {Cluster::Node(), Cluster::Node()}})) ==
             R"("leader":{"size":1},"node":[{},{}])");
  BOOST_TEST(rejects(
      [] {
        return Cluster("a", {.leader = Cluster::Leader(), .node = std::vector<Cluster::Node>()});
      },
      {"node (", "at least one block is required"}));
  BOOST_TEST(rejects([] { return server().disk([](auto&) {}); },
                     {"disk (", "the required argument size is missing"}));
}

BOOST_AUTO_TEST_CASE(setters_work_on_blocks_that_were_loaded_without_schemas) {
  Document doc = *load(
      R"({"resource":{"shapes_server":{"a":{"boot":[{"key":"k"}],"disk":{"size":1},"setting":{"x":{},"y":{}}}}}})");
  doc.edit<Server>("shapes_server.a", [](Server& web) {
    web.boot(Server::Boot().size(1))
        .disk(Server::Disk({.size = 2}))
        .setting("x", Server::Setting().value(3));
  });
  BOOST_TEST(
      body_of(doc.at("shapes_server.a").copy<Server>()) ==
      R"("boot":{"size":1},"disk":[{"size":1},{"size":2}],"setting":{"x":{"value":3},"y":{}})");
}

BOOST_AUTO_TEST_CASE(a_setter_takes_the_required_arguments_in_braces) {
  BOOST_TEST(body_of(server().disk({.size = 1}).disk({.size = var("n")})) ==
             R"("name":"n","disk":[{"size":1},{"size":"${var.n}"}])");
}

BOOST_AUTO_TEST_CASE(braces_without_designators_are_a_list_of_blocks) {
  const Server::Disk one({.size = 1});
  BOOST_TEST(body_of(server().disk({one}).disk({one, Server::Disk({2})})) ==
             R"("name":"n","disk":[{"size":1},{"size":1},{"size":2}])");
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

BOOST_AUTO_TEST_CASE(a_list_of_designators_adds_blocks) {
  BOOST_TEST(body_of(server().disk({{.size = 1}}).disk({{.size = 2}, {.size = 3}})) ==
             R"("name":"n","disk":[{"size":1},{"size":2},{"size":3}])");
  BOOST_TEST(
      body_of(Site("a", {.limits = Site::Limits({.region = {.mode = "m"}}),
                         .methods = {"GET"},
                         .origin = {{.host = "a"}, {.host = "b"}}})) ==
      R"("limits":{"region":{"mode":"m"}},"methods":["GET"],"origin":[{"host":"a"},{"host":"b"}])");
}

// The errors are in constraints/generated.fail.cpp.
BOOST_AUTO_TEST_CASE(the_forms_that_errors_advise_for_blocks_compile) {
  BOOST_TEST(body_of(server().boot([](auto& it) { it.key("k").size(1).tags({}); })) ==
             body_of(server().boot(Server::Boot().key("k").size(1).tags({}))));
  BOOST_TEST(body_of(server().disk([](auto& it) { it.size(1).backup([](auto&) {}); })) ==
             body_of(server().disk(Server::Disk({.size = 1}).backup(Server::Disk::Backup()))));
  BOOST_TEST(body_of(server().setting("k", [](auto& it) { it.value(1); })) ==
             body_of(server().setting("k", Server::Setting().value(1))));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace typed_blocks_argument_tests
