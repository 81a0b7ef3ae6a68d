// SPDX-License-Identifier: BSL-1.0
#include "support/shapes.hpp"
#include "unit/document/typed/bodies.hpp"

#include <network/module.hpp>

#include <limits>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace typed_argument_tests {

using namespace tfpp_test::typed;

using Network = network::Module;

Network net() { return Network("a", {.cidr = "c", .owner = "o"}); }

/// Returns the optional arguments of a module call as compact JSON.
std::string options_of(const Network& call) {
  const std::string text = written(call);
  const std::size_t begin = text.find(R"("owner":"o",)") + 12;
  return text.substr(begin, text.rfind("}}}") - begin);
}

BOOST_AUTO_TEST_SUITE(typed_argument)

BOOST_AUTO_TEST_CASE(takes_what_terraform_converts) {
  BOOST_TEST(
      body_of(server()
                  .size("8")
                  .public_(var("p"))
                  .password(7)
                  .zones(std::vector{1, 2})
                  .tags({{"a", "${b}"}})) ==
      R"("name":"n","size":"8","public":"${var.p}","password":7,"zones":[1,2],"tags":{"a":"$${b}"})");
  BOOST_TEST(body_of(server().name(Variable("v")).tags({}).size(nullptr)) ==
             R"("name":"${var.v}","tags":{},"size":null)");
  BOOST_TEST(body_of(server().name(raw("${x}"))) == R"("name":"${x}")");
}

BOOST_AUTO_TEST_CASE(an_empty_optional_removes_the_argument) {
  BOOST_TEST(body_of(server().size(1).size(std::optional<int>())) == R"("name":"n")");
  BOOST_TEST(body_of(server().size(std::optional(2))) == R"("name":"n","size":2)");
}

BOOST_AUTO_TEST_CASE(required_arguments_own_their_values) {
  const Server::Required required{.name = std::string(30, 'x')};
  BOOST_TEST(body_of(Server("a", required)) == R"("name":")" + std::string(30, 'x') + '"');
}

BOOST_AUTO_TEST_CASE(an_invalid_value_names_the_argument_and_its_line) {
  BOOST_TEST(rejects([] { return server().size(std::numeric_limits<double>::infinity()); },
                     {"size (argument.test.cpp:"}));
}

BOOST_AUTO_TEST_CASE(check_reports_the_line_of_the_setter) {
  Server web = server();
  const auto line = std::source_location::current().line() + 1;
  web.size("large");
  const Diagnostics found = tfpp::check(Document().add(web), {.schemas = &tfpp_test::shapes()});
  BOOST_TEST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found[0].built_at.value().start.line == line);
}

BOOST_AUTO_TEST_CASE(a_single_object_is_replaced) {
  Gateway gateway = Gateway("a").main(Gateway::Main({.port = 1}));
  BOOST_TEST(body_of(gateway.main([](auto& main) { main.port(2).label("x"); })) ==
             R"("main":{"port":2,"label":"x"})");
  BOOST_TEST(rejects([&] { gateway.main(Gateway::Main({.port = 3})); }, {"drop", "main"}));
}

BOOST_AUTO_TEST_CASE(an_object_is_appended_but_a_collection_replaces) {
  const Gateway::Listeners one({.port = 1});
  Gateway gateway = Gateway("a").listeners(one).listeners([](auto& it) { it.port(2); });
  BOOST_TEST(body_of(gateway) == R"("listeners":[{"port":1},{"port":2}])");
  BOOST_TEST(rejects([&] { gateway.listeners(std::vector{one}); }, {"drop", "listeners"}));
  gateway.erase("listeners");
  BOOST_TEST(body_of(gateway.listeners(std::vector{one})) == R"("listeners":[{"port":1}])");
  gateway.erase("listeners");
  gateway.listeners(var("all"));
  BOOST_TEST(rejects([&] { gateway.listeners(one); }, {"listeners (", "not a literal collection"}));
  BOOST_TEST(body_of(gateway) == R"("listeners":"${var.all}")");
}

BOOST_AUTO_TEST_CASE(a_map_of_objects_is_set_by_key) {
  using Named = Gateway::Named;
  Gateway gateway = Gateway("a")
                        .named("x", Named({.port = 1}))
                        .named("y", Named({.port = 2}).checks(Named::Checks({.path = "/"})));
  BOOST_TEST(body_of(gateway.named("x", Named({.port = 3}))) ==
             R"("named":{"x":{"port":3},"y":{"port":2,"checks":[{"path":"/"}]}})");
  BOOST_TEST(body_of(gateway.named("y", std::nullopt)) == R"("named":{"x":{"port":3}})");
}

BOOST_AUTO_TEST_CASE(attributes_as_blocks_get_their_null_members) {
  BOOST_TEST(body_of(server().ingress(Server::Ingress().self(true))) ==
             R"("name":"n","ingress":[{"self":true,"port":null}])");
}

BOOST_AUTO_TEST_CASE(a_function_must_set_the_required_attributes) {
  BOOST_TEST(rejects([] { return Gateway("a").main([](auto& main) { main.label("x"); }); },
                     {"main (argument.test.cpp:", "the required argument port is missing"}));
}

BOOST_AUTO_TEST_CASE(dynamic_objects_are_for_expressions) {
  const auto ports =
      dynamic_blocks(var("p"), [](auto& one, const Iterator& it) { one.port(it.value); });
  BOOST_TEST(body_of(Gateway("a").listeners(ports)) ==
             R"("listeners":"${[for k, v in var.p : { port = v }]}")");
  BOOST_TEST(body_of(Gateway("a").named(ports)) ==
             R"("named":"${{ for k, v in var.p : k => { port = v } }}")");
  BOOST_TEST(body_of(Gateway("a").main(ports)) ==
             R"("main":"${one([for k, v in var.p : { port = v }])}")");
}

BOOST_AUTO_TEST_CASE(a_setter_takes_the_required_attributes_in_braces) {
  BOOST_TEST(body_of(Gateway("a")
                         .main({.port = 1})
                         .listeners({.port = 2})
                         .listeners({.port = 3})
                         .named("x", {.port = 4})) ==
             R"("main":{"port":1},"listeners":[{"port":2},{"port":3}],"named":{"x":{"port":4}})");
}

BOOST_AUTO_TEST_CASE(braces_without_designators_are_an_object) {
  BOOST_TEST(body_of(Gateway("a").main({{"port", 1}}).named({}).named("x", {{"port", 2}})) ==
             R"("main":{"port":1},"named":{"x":{"port":2}})");
}

BOOST_AUTO_TEST_CASE(fixed_and_dynamic_objects_are_both_kept_in_either_order) {
  const auto ssh = [](auto& one) { one.port(22); };
  const auto ports =
      dynamic_blocks(var("p"), [](auto& one, const Iterator& it) { one.port(it.value); });
  BOOST_TEST(body_of(Gateway("a").listeners(ssh).listeners(ports)) ==
             R"("listeners":"${concat([{ port = 22 }], [for k, v in var.p : { port = v }])}")");
  BOOST_TEST(body_of(Gateway("a").listeners(ports).listeners(ssh)) ==
             R"("listeners":"${concat([for k, v in var.p : { port = v }], [{ port = 22 }])}")");
  BOOST_TEST(
      body_of(Gateway("a").named(ports).named("s", ssh)) ==
      R"("named":"${merge({ for k, v in var.p : k => { port = v } }, { s = { port = 22 } })}")");
}

BOOST_AUTO_TEST_CASE(braces_hold_the_elements_of_a_list_or_set) {
  BOOST_TEST(body_of(server().zones({"a"})) == R"("name":"n","zones":["a"])");
  BOOST_TEST(body_of(server().zones({"a", "b"})) == R"("name":"n","zones":["a","b"])");
  BOOST_TEST(body_of(server().groups({std::string("${a}"), var("b"), server().id(), 1})) ==
             R"("name":"n","groups":["$${a}","${var.b}","${shapes_server.a.id}",1])");
  BOOST_TEST(body_of(server().zones({var("b")})) == R"("name":"n","zones":["${var.b}"])");
  BOOST_TEST(body_of(server().zones({})) == R"("name":"n","zones":[])");
}

BOOST_AUTO_TEST_CASE(an_invalid_element_names_the_argument) {
  BOOST_TEST(rejects([] { return server().zones({1, std::numeric_limits<double>::infinity()}); },
                     {"zones (argument.test.cpp:"}));
}

BOOST_AUTO_TEST_CASE(braces_nest_as_the_type_does) {
  BOOST_TEST(options_of(net().pairs({{{"url", "a"}}, {{"url", var("b")}}, var("c"), {}})) ==
             R"("pairs":[{"url":"a"},{"url":"${var.b}"},"${var.c}",{}])");
  BOOST_TEST(options_of(net().grid({{"a", "b"}})) == R"("grid":[["a","b"]])");
  BOOST_TEST(options_of(net().grid({{"a"}, List{"b"}, {}})) == R"("grid":[["a"],["b"],[]])");
  BOOST_TEST(options_of(net().groups({{"a", {"x", "y"}}, {"b", std::nullopt}, {var("c"), {}}})) ==
             R"("groups":{"a":["x","y"],"${var.c}":[]})");
  BOOST_TEST(options_of(net().hops({{"a", {{.to = "x"}, {.to = "y"}}}})) ==
             R"("hops":{"a":[{"to":"x"},{"to":"y"}]})");
}

BOOST_AUTO_TEST_CASE(inner_braces_around_several_expressions_form_a_list) {
  const std::vector<std::string> row{"a"};
  const std::map<std::string, std::string> pair{{"url", "a"}};
  BOOST_TEST(options_of(net().grid({row, var("b"), List{var("c")}, {var("d"), "e"}})) ==
             R"("grid":[["a"],"${var.b}",["${var.c}"],["${var.d}","e"]])");
  BOOST_TEST(options_of(net().pairs({pair})) == R"("pairs":[{"url":"a"}])");
}

BOOST_AUTO_TEST_CASE(a_nested_map_still_takes_members_and_rejects_a_repeated_key) {
  const List values{"x"};
  const MemberView member{"a", values};
  BOOST_TEST(options_of(net().groups({member})) == R"("groups":{"a":["x"]})");
  BOOST_TEST(rejects([] { return net().groups({{"a", {"x"}}, {"a", {"y"}}}); }, {"groups ("}));
}

BOOST_AUTO_TEST_CASE(a_list_of_designators_replaces_the_objects) {
  Network call = net().rules({{.cidrs = {"a"}, .port = 443}, {.cidrs = {"b"}, .port = 80}});
  BOOST_TEST(options_of(call) ==
             R"("rules":[{"cidrs":["a"],"port":443},{"cidrs":["b"],"port":80}])");
  BOOST_TEST(rejects([&] { call.rules({}); }, {"drop", "rules"}));
  call.erase("rules");
  BOOST_TEST(options_of(call.rules({})) == R"("rules":[])");
  BOOST_TEST(body_of(Gateway("a").mirrors({{.port = 1}})) == R"("mirrors":[{"port":1}])");
}

// The errors are in constraints/generated.fail.cpp.
BOOST_AUTO_TEST_CASE(the_forms_that_errors_advise_for_objects_compile) {
  BOOST_TEST(options_of(net().storage({.tier = "t", .zone = "z"})) ==
             R"("storage":{"tier":"t","zone":"z"})");
  BOOST_TEST(options_of(net().storage([](auto& it) { it.tier("t").zone("z").kind("k"); })) ==
             options_of(net().storage(Network::Storage({.tier = "t", .zone = "z"}).kind("k"))));
  BOOST_TEST(options_of(net().tuning([](auto& it) { it.labels({{"a", "b"}}).mtu(1); })) ==
             options_of(net().tuning(Network::Tuning().labels({{"a", "b"}}).mtu(1))));
  BOOST_TEST(options_of(net().probes({[](auto& it) { it.path("/"); }, Network::Probes()})) ==
             R"("probes":[{"path":"/"},{}])");
  BOOST_TEST(options_of(net().subnets(
                 {{"a", [](auto& it) { it.bits(1); }}, {"b", Network::Subnets({.bits = 2})}})) ==
             options_of(net().subnets("a", {.bits = 1}).subnets("b", {.bits = 2})));
  BOOST_TEST(options_of(net().extras({Object{{"a", 1}}})) == R"("extras":[{"a":1}])");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace typed_argument_tests
