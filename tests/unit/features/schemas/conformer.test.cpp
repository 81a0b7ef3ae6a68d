// SPDX-License-Identifier: BSL-1.0
#include "support/mutated_case.hpp"
#include "support/sample.hpp"
#include "support/shapes.hpp"
#include <tfpp/rewrite.hpp>
#include <tfpp/stream_writer.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/verify.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>

namespace schema_conformer_tests {

using namespace tfpp;
using namespace tfpp_test;

Resource named() { return Resource("shapes_server", "a").set("name", "n"); }

std::string written(const Document& doc) {
  BOOST_TEST(!!verify(doc, {.schemas = &shapes()}), to_json(doc));
  return to_json(doc, {.layout = Layout::compact, .schemas = &shapes()});
}
std::string written(const Resource& resource) { return written(Document().add(resource)); }

BOOST_AUTO_TEST_SUITE(schema_conformer)

BOOST_AUTO_TEST_CASE(completes_attributes_that_are_written_like_blocks) {
  const std::string expected = server(R"("ingress":[{"port":80,"self":null}])");
  BOOST_TEST(written(named().block("ingress", {{"port", 80}})) == expected);
  BOOST_TEST(written(named().block_in_list("ingress", {{"port", 80}})) == expected);
  BOOST_TEST(written(named().set("ingress", {{"port", 80}})) == expected);
  BOOST_TEST(
      written(named().block("ingress", Body()).set("size", 1).block("ingress", {{"self", true}})) ==
      server(R"("ingress":[{"port":null,"self":null},{"self":true,"port":null}],"size":1)"));
}

BOOST_AUTO_TEST_CASE(such_a_block_becomes_dynamic_next_to_a_dynamic_block) {
  BOOST_TEST(
      written(named()
                  .block("ingress", {{"port", 80}})
                  .dynamic(Dynamic("ingress").for_each(List{}).content(Body()))) ==
      server(R"("dynamic":{"ingress":[{"for_each":[1],"iterator":"once","content":{"port":80}},)"
             R"({"for_each":[],"content":{}}]})"));
}

BOOST_AUTO_TEST_CASE(check_accepts_such_blocks_only_once_they_are_conformed) {
  const Document doc = Document().add(named().block("ingress", {{"port", 80}}));
  BOOST_TEST(check(doc, {.schemas = &shapes()})[0].detail.find("conform(") != std::string::npos);
  BOOST_TEST(check(conform(doc, shapes())).empty());
}

BOOST_AUTO_TEST_CASE(writes_single_blocks_as_objects_and_lists_as_arrays) {
  BOOST_TEST(written(named().block("disk", {{"size", 1}}).set("boot", List{Object{{"//", "c"}}})) ==
             server(R"("disk":[{"size":1}],"boot":{"//":"c"})"));
  BOOST_TEST(written(*load(server(R"("setting":[{"a":{"//":[1]}},{"b":{}}],"network":[])"))) ==
             server(R"("setting":{"a":{"//":[1]},"b":{}})"));
}

BOOST_AUTO_TEST_CASE(reaches_into_dynamic_blocks_and_escape_blocks) {
  BOOST_TEST(written(*load(server(
                 R"("_":{"disk":{"dynamic":{"backup":{"for_each":[],"content":[{}]}}}})"))) ==
             server(R"("_":{"disk":[{"dynamic":{"backup":{"for_each":[],"content":{}}}}]})"));
}

BOOST_AUTO_TEST_CASE(turns_blocks_into_nested_attributes_without_adding_nulls) {
  const Resource gateway = Resource("shapes_gateway", "a")
                               .block("listeners", {{"port", 1}})
                               .block("named", {"x"}, Body().block("checks", Body()))
                               .block("named", {"y"}, Body());
  BOOST_TEST(
      written(gateway) ==
      shapes_file("gateway", R"("listeners":[{"port":1}],"named":{"x":{"checks":[{}]},"y":{}})"));
}

BOOST_AUTO_TEST_CASE(a_comment_never_becomes_data) {
  BOOST_TEST(written(named().block("tags", Body().comment("why").set("a", "b"))) ==
             server(R"("//":"why","tags":{"a":"b"})"));
  BOOST_TEST(written(named().block("ingress", Body().comment("why"))) ==
             R"({"resource":{"shapes_server":{"a":{"//":"ingress[0]: why","name":"n",)"
             R"("ingress":[{"port":null,"self":null}]}}}})");
}

BOOST_AUTO_TEST_CASE(leaves_alone_what_does_not_fit) {
  const std::string text =
      server(R"("boot":"${var.x}","disk":{"${var.k}":1},"ingress":[{"${var.k}":1}],"other":[{}])");
  BOOST_TEST(to_json(conform(*load(text), shapes()), {.layout = Layout::compact}) == text);
}

BOOST_AUTO_TEST_CASE(leaves_alone_blocks_that_form_no_value) {
  const Loaded loaded = load(server(R"("tags":[[{"a":1},{"a":2}]],"tags":{})"));
  const Document conformed = conform(loaded.partial(), shapes());
  BOOST_TEST(conformed.at("shapes_server.a").blocks("tags").size() == 2U);
  BOOST_TEST(check(conformed, {.schemas = &shapes()}).has_errors());
}

BOOST_AUTO_TEST_CASE(comparisons_see_blocks_and_their_comments) {
  const Document a = *load(server(R"("boot":{"//":"one","size":1})"));
  const Document b = *load(server(R"("boot":[{"//":"two","size":1}],"disk":[])"));
  BOOST_TEST(!equal(a, b, {.comments = false}));
  BOOST_TEST(equal(a, b, {.comments = false, .schemas = &shapes()}));
  BOOST_TEST(diff(a, b, {.schemas = &shapes()}).size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_stream_is_written_like_a_document) {
  const auto settings = Terraform().required_provider("x", {.source = "hashicorp/shapes"});
  const Resource resource = named().provider(Provider("x")).block("ingress", Body());
  std::string text;
  StreamWriter stream([&](const char* data, std::size_t size) { text.append(data, size); },
                      {.layout = Layout::compact, .schemas = &shapes()});
  stream.add(settings).add(resource).finish();
  BOOST_TEST(text == written(Document().add(settings, resource)));
  BOOST_TEST(text.find("null") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(agrees_with_the_loader_on_mutated_cases, *random_test()) {
  const Schemas stub = load_schemas(TFPP_TESTS "/unit/features/schemas/stub.json").partial();
  std::vector<RecordedCase> cases = recorded_cases();
  std::erase_if(cases, [](const RecordedCase& one) {
    return print(one.root).text.find("stub_") == std::string::npos;
  });
  Random random(98);
  CaseMutator mutator(random, cases);
  for (std::size_t round = 0; round < tfpp_test::sampled(1000) * test_rounds(); ++round) {
    const std::string text = print(mutator.next().root).text;
    const Loaded settled = load(text, {.schemas = &stub});
    const Document conformed = conform(load(text).partial(), stub);
    if (!check(settled).empty()) continue;
    BOOST_TEST(to_json(settled.partial(), {.layout = Layout::as_loaded}) == text);
    BOOST_TEST(diff(conformed, settled.partial()).empty(),
               text << diff(conformed, settled.partial()));
    BOOST_TEST(check(load(to_json(conformed)), {.schemas = &stub}).empty(), text);
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace schema_conformer_tests
