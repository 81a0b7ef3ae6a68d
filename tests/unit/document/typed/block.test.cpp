// SPDX-License-Identifier: BSL-1.0
#include "support/terraform.hpp"
#include "unit/document/typed/bodies.hpp"
#include <tfpp/edit.hpp>
#include <tfpp/query_file.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/testing.hpp>

#include <network/module.hpp>

#include <optional>
#include <utility>

namespace typed_block_tests {

using namespace tfpp_test::typed;

BOOST_AUTO_TEST_SUITE(typed_block)

static_assert(sizeof(Server) == sizeof(Resource) && sizeof(Server::Disk) == sizeof(Body));

BOOST_AUTO_TEST_CASE(meta_arguments_keep_the_generated_class) {
  const auto west = shapes::Provider({.region = "w"}).alias("west").token("t");
  const auto meta = [&](auto block) {
    return block.comment("c")
        .count(2)
        .provider(west)
        .depends_on(Gateway("g"))
        .lifecycle(Lifecycle().ignore_changes({Server::names::public_}))
        .connection(Connection().host("h"))
        .provisioner(Provisioner("local-exec").set("command", "c"))
        .set("x", 1)
        .block("y", Body())
        .erase("x");
  };
  BOOST_TEST(written(meta(server()).size(1)) ==
             written(meta(Resource("shapes_server", "a").set("name", "n")).set("size", 1)));
  BOOST_TEST(written(west) ==
             R"({"provider":{"shapes":{"region":"w","alias":"west","token":"t"}}})");
}

BOOST_AUTO_TEST_CASE(a_splat_takes_an_attribute_by_name_too) {
  const Server web = server().for_each(var("m"));
  BOOST_TEST(to_native(web.splat("id")) == to_native(web.splat().id()));
}

BOOST_AUTO_TEST_CASE(classes_with_required_arguments_fit_into_containers) {
  const std::pair<Server::Disk, std::optional<Server>> both{Server::Disk({.size = 1}), server()};
  BOOST_TEST(body_of(Server(*both.second).disk(both.first)) == R"("name":"n","disk":{"size":1})");
}

BOOST_AUTO_TEST_CASE(actions_and_queries_put_their_arguments_in_config) {
  BOOST_TEST(
      written(shapes::action::Restart("a", {.server = "s"}).count(1).wait([](auto& it) {
        it.seconds(5);
      })) ==
      R"({"action":{"shapes_restart":{"a":{"config":{"server":"s","wait":{"seconds":5}},"count":1}}}})");
  BOOST_TEST(
      to_json(QueryFile().add(odd::list::Rule("a").limit(1).limit_(2).config_(3)),
              {.layout = Layout::compact}) ==
      R"({"list":{"odd_rule":{"a":{"provider":"odd","limit":1,"config":{"limit":2,"config":3}}}}})");
}

BOOST_AUTO_TEST_CASE(a_type_that_implies_another_provider_names_its_own) {
  BOOST_TEST(body_of(odd::Thing("a")) == R"("provider":"odd")");
}

BOOST_AUTO_TEST_CASE(documents_are_edited_and_tested_through_the_class) {
  using namespace tfpp::testing;
  Document doc;
  doc.add(server(), shapes::data::Image("a", {.owner = "o"}), shapes::Provider({.region = "r"}));
  doc.edit<Server>("shapes_server.a", [](Server& web) { web.size(4); });
  doc.edit<shapes::Provider>("provider.shapes", [](shapes::Provider& it) { it.region("s"); });
  BOOST_TEST(
      has_resource<Server>(doc, "a", with(Server::names::size, 4), with(Server::names::name, "n")));
  BOOST_TEST(has_data_source<shapes::data::Image>(doc, "*"));
  BOOST_TEST(has_provider(doc, "shapes", with("region", "s")));
  BOOST_TEST(!has_resource<Gateway>(doc, "a"));
  BOOST_TEST(rejects([&] { doc.edit<Gateway>("shapes_server.a", [](Gateway&) {}); },
                     {"shapes_server", "requested block type", "shapes_gateway"}));
}

// A generated class without required attributes is an aggregate.
struct OnlyOptional : detail::TypedObject {};
static_assert(std::is_aggregate_v<OnlyOptional> && !detail::PlainStruct<OnlyOptional>);

BOOST_AUTO_TEST_CASE(for_each_with_a_module_class_visits_the_calls_of_that_module) {
  Document doc;
  doc.add(Module("a").source("./network"), Module("b").source("../network/"),
          Module("other").source("./other"));
  const auto resize = [](network::Module& call) { call.max_size(2); };
  BOOST_TEST(doc.for_each<network::Module>("*", resize) == 2U);
  BOOST_TEST(!doc.at("module.other").get("maxSize"));
  BOOST_TEST(doc.for_each<network::Module>("other", resize) == 1U);
}

BOOST_AUTO_TEST_CASE(terraform_applies_a_typed_module_call, *tfpp_test::needs_terraform()) {
  using Network = network::Module;
  const auto net =
      Network("net", {.cidr = "10.0.0.0/8", .owner = nullptr})
          .comment("x")
          .max_size(2)
          .dns_name_2("d")
          .subnets("a", Network::Subnets({.bits = 4}).routes([](auto& route) { route.to("b"); }));
  static_assert(std::same_as<decltype(net.ids()), Ref<types::list(types::string)>>);
  static_assert(std::same_as<decltype(net.anything()), Ref<types::any>>);
  const auto subnet = net.subnets()["a"];
  const auto all = Output("all").value(tmpl("{} {} {} {}", net.summary().name(), subnet.public_(),
                                            subnet.routes()[0].to(), net.version_()));
  const auto outputs = tfpp_test::TerraformJudge::init_and_outputs(
      {{"main.tf.json", written(net, all)},
       {"network/main.tf.json",
        tfpp_test::read_file(TFPP_TESTS "/unit/document/typed/network/main.tf.json")}});
  BOOST_TEST(outputs.at("all").as_string() == "net-x false b 1");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace typed_block_tests
