// SPDX-License-Identifier: BSL-1.0
// Names, labels and bodies that arrive at run time.
#include "support/greedy_json.hpp"
#include "support/written.hpp"
#include <tfpp/backend_config.hpp>
#include <tfpp/built_in.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/json.hpp>
#include <tfpp/load.hpp>
#include <tfpp/project.hpp>
#include <tfpp/query_file.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/test_file.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/json/parse.hpp>
#include <boost/test/unit_test.hpp>

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace from_data_tests {

using namespace tfpp;
using namespace tfpp_test;
using boost::json::parse;
using Strings = std::vector<std::string>;

Resource web() { return {"t", "web"}; }

std::string in_tests(const Run& step) { return to_json(TestFile().add(step)); }

/// Checks that `set_arguments` rejects each of the `names`, and then sets no other member.
template <class B>
void expect_meta(B block, const Strings& names) {
  for (const std::string& name : names) {
    const Object request{{"command", "x"}, {name, "x"}};
    BOOST_TEST(rejects([&] { block.set_arguments(request); }, {name, "is a meta-argument"}));
    BOOST_TEST(rejects([&] { block.set_arguments(raw(request)); }, {name, "is a meta-argument"}));
    BOOST_TEST(block.arguments().empty());
  }
}

/// Checks the setters of nested blocks with a `body` that stands for `{{"name", "x"}}`.
template <class X>
void expect_like_braces(const X& body) {
  const Body braces{{"name", "x"}};
  BOOST_TEST(written(Terraform().backend("b", body).provider_meta("p", body)) ==
             R"({"terraform":{"backend":{"b":{"name":"x"}},"provider_meta":{"p":{"name":"x"}}}})");
  BOOST_TEST(written(Terraform().cloud(Cloud().workspaces(body))) ==
             R"({"terraform":{"cloud":{"workspaces":{"name":"x"}}}})");
  BOOST_TEST(written(Action("t", "a").config(body)) == written(Action("t", "a").config(braces)));
  BOOST_TEST(ListResource("t", "a").config(body).blocks().at(0).get("name").as_string() == "x");
  BOOST_TEST(written(web().escape(body).block_in_list("rule", body)) ==
             written(web().escape(braces).block_in_list("rule", braces)));
  BOOST_TEST(Dynamic("d").content(body).blocks().at(0).get("name").as_string() == "x");
  BOOST_TEST(in_tests(Run("r").variables(body).backend("b", body)) ==
             in_tests(Run("r").variables({{"name", "x"}}).backend("b", {{"name", "x"}})));
  BOOST_TEST(written(built_in::Data("d").block("b", body).input(1)) ==
             written(built_in::Data("d").block("b", braces).input(1)));
  BOOST_TEST(written(web().block("b", Strings{"l"}, body)) ==
             written(web().block("b", {"l"}, braces)));
  BOOST_TEST(
      rejects([&] { static_cast<void>(Terraform().encryption(body)); }, {"no argument \"name\""}));
  BOOST_TEST(rejects([&] { static_cast<void>(Root("r").backend("b", body).backend("c", body)); },
                     {"backend"}));
}

template <class B>
concept ShowsPlumbing =
    requires(B block) { block.tape(); } || requires(B block) { block.add_items(block); };

BOOST_AUTO_TEST_SUITE(from_data)

BOOST_AUTO_TEST_CASE(takes_the_keys_and_strings_of_json_as_names) {
  const boost::json::object object{{"a", "b"}};
  Resource block = web();
  for (const auto& [key, value] : object)
    block.set(key, value).block(value.as_string(), {{key, 1}});
  BOOST_TEST(written(block) == written(web().set("a", "b").block("b", {{"a", 1}})));
  for (const auto& [key, value] : object) block.erase(key).erase(value.as_string());
  BOOST_TEST(written(block) == written(web()));
  BOOST_TEST(rejects([&] { block.set(boost::json::string("a b"), 1); }, {"not an identifier"}));
}

BOOST_AUTO_TEST_CASE(erases_a_loaded_key_that_is_no_identifier) {
  const Loaded loaded = load(R"({"resource": {"t": {"web": {"@scope": 1, "a b": 2, "c": 3}}}})");
  auto block = loaded->at("t.web").copy<Resource>();
  BOOST_TEST(block.arguments().size() == 3U);
  BOOST_TEST(written(block.erase("@scope").erase("a b").erase(Name("c"))) == written(web()));
}

BOOST_AUTO_TEST_CASE(sets_members_as_set_does) {
  BOOST_TEST(written(web().set("a", 1).set_arguments(parse(R"({"source": "${x}", "a": null})"))) ==
             R"({"resource":{"t":{"web":{"a":null,"source":"$${x}"}}}})");
  BOOST_TEST(written(web().set_arguments({{"a", comment_next_to("why", var("v"))}})) ==
             written(web().set("a", comment_next_to("why", var("v")))));
  BOOST_TEST(written(web().set_arguments(std::nullopt)) == written(web()));
  BOOST_TEST(written(built_in::Data("d").set_arguments({{"a", 1}}).input(2)) ==
             written(built_in::Data("d").set("a", 1).input(2)));
}

BOOST_AUTO_TEST_CASE(sets_a_name_that_is_a_meta_argument_only_elsewhere) {
  const std::map<std::string, std::string> data{{"source", "x"}};
  BOOST_TEST(Locals().set_arguments(data).get("source").as_string() == "x");
  BOOST_TEST(Provisioner("file").set_arguments(data).get("source").as_string() == "x");
  BOOST_TEST(BackendConfig().set_arguments(data).get("source").as_string() == "x");
  BOOST_TEST(Variable("v").set_arguments({{"default", 1}}).get("default").as_int() == 1);
}

BOOST_AUTO_TEST_CASE(rejects_meta_arguments_from_data) {
  expect_meta(Module("m"),
              {"source", "version", "count", "for_each", "providers", "depends_on", "_"});
  expect_meta(web(), {"count", "provider", "lifecycle", "provisioner", "connection", "dynamic"});
  expect_meta(built_in::Data("d"), {"for_each"});
  expect_meta(Provider("p"), {"alias", "version", "for_each"});
  expect_meta(Provisioner("local-exec"), {"when", "on_failure", "connection"});
  expect_meta(Provisioner("file"), {"when"});
  expect_meta(Output("o"), {"depends_on"});
  expect_meta(Action("t", "a"), {"count", "provider"});
  expect_meta(Dynamic("d"), {"iterator"});
  expect_meta(Body(), {"source", "count", "alias", "when", "provisioner", "dynamic"});
}

BOOST_AUTO_TEST_CASE(sets_no_member_if_one_is_invalid) {
  Resource block = web().set("a", comment_next_to("why", 1)).block("disk", {});
  const std::string before = written(block);
  for (const char* text :
       {R"({"a": 2, "b": 2, "//": 2})", R"({"a": 2, "disk": 2})", "[]", "null"}) {
    BOOST_TEST(rejects([&] { block.set_arguments(parse(text)); }, {R"(resource "t" "web")"}));
    BOOST_TEST(written(block) == before);
  }
  BOOST_TEST(rejects([&] { block.set_arguments({{var("k"), 1}}); }, {"must be a string"}));
}

BOOST_AUTO_TEST_CASE(takes_every_kind_of_body_in_named_setters) {
  expect_like_braces(parse(R"({"name": "x"})"));
  expect_like_braces(std::vector{Body{{"name", "x"}}});
  expect_like_braces([](Body& body) { body.set("name", "x"); });
}

BOOST_AUTO_TEST_CASE(takes_labels_from_a_range) {
  BOOST_TEST(written(Block("resource", Strings{"t", "web"})) == written(web()));
  BOOST_TEST(
      written(
          web().block("b", boost::json::array{"x", "y"}, {{"a", 1}}).block("c", Strings(), {})) ==
      written(web().block("b", {"x", "y"}, {{"a", 1}}).block("c", {})));
  BOOST_TEST(
      rejects([] { return Block("b", boost::json::array{1, 2}); }, {"a label must be a string"}));
}

BOOST_AUTO_TEST_CASE(copies_the_elements_of_a_json_array) {
  BOOST_TEST(to_native(List(boost::json::array{1, 2}).add(3)) == "[1, 2, 3]");
}

BOOST_AUTO_TEST_CASE(takes_provider_aliases_from_a_range) {
  Terraform settings = Terraform().required_provider("p", {.source = "a/p"});
  BOOST_TEST(written(settings.configuration_aliases("p", Strings{"p.a", "p.b"})) ==
             written(Terraform().required_provider(
                 "p", {.source = "a/p", .configuration_aliases = {"p.a", "p.b"}})));
  BOOST_TEST(rejects([&] { settings.configuration_aliases("p", 1); }, {"expected a list"}));
}

BOOST_AUTO_TEST_CASE(passes_providers_to_a_run_one_by_one) {
  const Provider given("p");
  BOOST_TEST(in_tests(Run("r").provider("p.a", given).provider("p.b", given)) ==
             in_tests(Run("r").providers({{"p.a", given}, {"p.b", given}})));
}

BOOST_AUTO_TEST_CASE(builds_types_from_vectors) {
  const std::vector<types::NamedAttribute> attributes{
      {"a", types::tuple_from(std::vector<Type>(2, types::string))}};
  BOOST_TEST(types::object_from(attributes).text() == "object({ a = tuple([string, string]) })");
}

BOOST_AUTO_TEST_CASE(an_attribute_outlives_the_string_of_its_name) {
  std::vector<types::NamedAttribute> attributes;
  for (const int i : {1, 2, 3}) attributes.push_back({"zone_" + std::to_string(i), types::string});
  attributes.back().name = "last";
  attributes.back().attribute = types::number;
  BOOST_TEST(types::object_from(attributes).text() ==
             "object({ zone_1 = string, zone_2 = string, last = number })");
}

BOOST_AUTO_TEST_CASE(takes_a_json_type_with_a_greedy_conversion) {
  const boost::json::value plain = parse(R"({"name": "x"})");
  const auto uses = [](const auto& json) {
    return written(web()
                       .set("a", Value(json))
                       .set("b", List{json, Literal(json), Object(json)})
                       .set("c", comment_next_to("why", json))
                       .block("d", json)
                       .set_arguments(json),
                   built_in::Data("d").input(json));
  };
  BOOST_TEST(uses(greedy::Json(plain)) == uses(plain));
  expect_like_braces(greedy::Json(plain));
}

BOOST_AUTO_TEST_CASE(reads_a_container_of_readers) {
  const ValueReader list = web().set("a", List{1, "x"}).get("a");
  BOOST_TEST(list.as<std::vector<ValueReader>>().at(1).as_string() == "x");
  BOOST_TEST(
      list.as<std::vector<std::optional<ValueReader>>>().at(0).value_or(ValueReader()).as_int() ==
      1);
}

BOOST_AUTO_TEST_CASE(hides_the_plumbing_of_blocks) {
  BOOST_TEST(ShowsPlumbing<detail::BodyStore>);
  BOOST_TEST(!ShowsPlumbing<Resource>);
  BOOST_TEST(!ShowsPlumbing<built_in::Data>);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace from_data_tests
