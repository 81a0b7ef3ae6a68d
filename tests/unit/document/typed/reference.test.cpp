// SPDX-License-Identifier: BSL-1.0
#include "unit/document/typed/bodies.hpp"

#include <concepts>

namespace typed_reference_tests {

using namespace tfpp_test::typed;

BOOST_AUTO_TEST_SUITE(typed_reference)

/// Returns `NATIVE: TYPE`.
std::string shown(const auto& reference) {
  return to_native(reference) + ": " + std::string(reference.known_type.text());
}

static_assert(std::same_as<decltype(server().id()), Ref<types::string>>);

BOOST_AUTO_TEST_CASE(attributes_have_their_types) {
  BOOST_TEST(shown(server().size()) == "shapes_server.a.size: number");
  BOOST_TEST(shown(server().tags()["x"]) == "shapes_server.a.tags[\"x\"]: string");
  BOOST_TEST(shown(shapes::data::Image("a", {.owner = "o"}).id()) ==
             "data.shapes_image.a.id: string");
  BOOST_TEST(shown(shapes::ephemeral::Token("a").value()) ==
             "ephemeral.shapes_token.a.value: string");
  BOOST_TEST(shown(odd::Provider_("a").n2fa()) == "lookup(odd_provider.a, \"2fa\"): bool");
  BOOST_TEST(shown(odd::Meta("a")[0].count_()) == "lookup(odd_meta.a[0], \"count\"): string");
}

BOOST_AUTO_TEST_CASE(types_follow_every_nesting_mode) {
  BOOST_TEST(shown(server().disk()[0].backup()[1].days()) ==
             "shapes_server.a.disk[0].backup[1].days: number");
  BOOST_TEST(shown(server().network()[0].subnet()) ==
             "tolist(shapes_server.a.network)[0].subnet: string");
  BOOST_TEST(shown(server().setting()["x"].value()) ==
             "shapes_server.a.setting[\"x\"].value: string");
  BOOST_TEST(shown(server().limits().cpu()) == "shapes_server.a.limits.cpu: number");
  BOOST_TEST(shown(odd::Deep("a").grid()[0][1].view_()) == "odd_deep.a.grid[0][1].view: bool");
}

BOOST_AUTO_TEST_CASE(splats_give_lists) {
  BOOST_TEST(shown(server().network().splat().subnet()) ==
             "shapes_server.a.network[*].subnet: splat(string)");
  BOOST_TEST(shown(Gateway("a").named().splat().port()) ==
             "values(shapes_gateway.a.named)[*].port: splat(number)");
  BOOST_TEST(shown(server().disk().splat().backup().splat().days()) ==
             "shapes_server.a.disk[*].backup[*].days: splat(splat(number))");
}

BOOST_AUTO_TEST_CASE(instances_have_the_attributes_of_their_block) {
  BOOST_TEST(shown(server().count(2)[1].id()) == "shapes_server.a[1].id: string");
  BOOST_TEST(shown(server().count(2).splat().boot()[0].size()) ==
             "shapes_server.a[*].boot[0].size: splat(number)");
  BOOST_TEST(shown(server().for_each(var("m")).splat().id()) ==
             "values(shapes_server.a)[*].id: splat(string)");
  BOOST_TEST(shown(Server::Reference(each::value).public_()) == "each.value.public: bool");
}

BOOST_AUTO_TEST_CASE(provider_functions_have_typed_results) {
  BOOST_TEST(shown(shapes::fn::parse("a:1").port()) ==
             "provider::shapes::parse(\"a:1\").port: number");
  BOOST_TEST(shown(shapes::fn::upper(true, 1, nullptr, expand(var("n")))) ==
             "provider::shapes::upper(true, 1, null, var.n...): list(string)");
  BOOST_TEST(shown(odd::fn::delete_(var("o"), nullptr)) ==
             "provider::odd::delete(var.o, null): any");
}

BOOST_AUTO_TEST_CASE(a_block_of_another_file_is_referred_to_by_its_name) {
  const auto web = declared<Server>("web");
  BOOST_TEST(to_native(web.id()) == "shapes_server.web.id");
  BOOST_TEST(to_native(web[0].disk()[1].size()) == "shapes_server.web[0].disk[1].size");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace typed_reference_tests
